/** The program of a worker thread: makes its space, and answers for its worker or takes walks. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { type Answer, answerOf, type PoolWorkerStart, type Question } from './worker-pool.js'
import { thisThread } from './memory.js'
import { makeSpace } from './make-space.js'
import { ExplorerWorker } from '../../check/engine/worker.js'
import { type BoundedWalksStart, takeWalks, type WalkStart } from './walk-space.js'

if (parentPort !== null) await main(parentPort, workerData as Start)

type Start = PoolWorkerStart | WalkStart | BoundedWalksStart

async function main(port: MessagePort, start: Start): Promise<void> {
  if (start.task === 'explore') return answerFor(port, start)
  if (start.task === 'walk each') return walkEach(port, start)
  const space = await makeSpace(start.source)
  port.postMessage(await takeWalks(space, start))
}

async function walkEach(port: MessagePort, { tries, options, shared }: BoundedWalksStart): Promise<void> {
  for (const { source, request } of tries) {
    const walks = { options: { ...options, request }, shared, first: 0, stride: 1, thread: 0 }
    port.postMessage(await takeWalks(await makeSpace(source), walks))
    shared.stop[0] = 0
  }
}

function answerFor(port: MessagePort, { source, table, options, shared, number }: PoolWorkerStart): void {
  const making = makeSpace(source).then(
    (space) => new ExplorerWorker(space, table, options, shared, number, thisThread),
  )
  // A failure is the answer to the first question.
  making.catch(() => {})
  port.on('message', (question: Question) => {
    void making
      .then((worker): Answer => ({ value: answerOf(worker, question) }))
      .catch((error: unknown): Answer => ({ error: plainError(error) }))
      .then((answer) => port.postMessage(answer))
  })
}

function plainError(error: unknown) {
  const { name, message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  return { name, message, stack }
}
