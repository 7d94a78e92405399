/** The program of a worker thread: makes its space, and answers for its worker or takes walks. */
import { Console } from 'node:console'
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { type Answer, answerOf, type Order, type PoolWorkerStart } from './worker-pool.js'
import { thisThread } from './memory.js'
import { makeSpace } from './make-space.js'
import { ExplorerWorker } from '../engine/worker.js'
import { type BoundedWalksStart, takeWalks, type WalkStart } from './walk-space.js'

if (parentPort !== null) await main(parentPort, workerData as Start)

type Start = { readonly task: 'explore' } | WalkStart | BoundedWalksStart

async function main(port: MessagePort, start: Start): Promise<void> {
  // What a user's file logs must not land in the result.
  globalThis.console = new Console(process.stderr)
  if (start.task === 'explore') return answerOrders(port)
  if (start.task === 'walk each') return walkEach(port, start)
  const space = await makeSpace(start.source)
  port.postMessage(await takeWalks(space, start))
}

async function walkEach(port: MessagePort, { tries, options, shared }: BoundedWalksStart): Promise<void> {
  for (const { source, ...own } of tries) {
    const walks = { options: { ...options, ...own }, shared, first: 0, stride: 1, thread: 0 }
    port.postMessage(await takeWalks(await makeSpace(source), walks))
    shared.stop[0] = 0
  }
}

/** Explores one run after the other. */
function answerOrders(port: MessagePort): void {
  let making: Promise<ExplorerWorker> | undefined
  port.on('message', (order: Order) => {
    if ('begin' in order) {
      making = order.begin === null ? undefined : workerFor(order.begin)
      // A failure is the answer to the first question.
      making?.catch(() => {})
      return
    }
    void making!
      .then((worker): Answer => ({ value: answerOf(worker, order) }))
      .catch((error: unknown): Answer => ({ error: plainError(error) }))
      .then((answer) => port.postMessage(answer))
  })
}

async function workerFor({
  source,
  table,
  options,
  shared,
  number,
}: PoolWorkerStart): Promise<ExplorerWorker> {
  return new ExplorerWorker(await makeSpace(source), table, options, shared, number, thisThread)
}

function plainError(error: unknown) {
  const { name, message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  return { name, message, stack }
}
