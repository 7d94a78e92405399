/** The entry point of the model checker's worker threads: builds the state space, then serves `worker-pool.ts` or runs random walks. */
import { Console } from 'node:console'
import { on } from 'node:events'
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { type CallResult, invoke, type ThreadMessage, type PoolWorkerStart } from './worker-pool.js'
import { thisThread } from './memory.js'
import { makeSpace } from './make-space.js'
import { ReusedSpaces } from './reused-spaces.js'
import { makeSharedCounters } from '../engine/shared-counters.js'
import { ExplorerWorker } from '../engine/worker.js'
import { takeWalks, type WalkRequest, type WalkStart } from './walk-space.js'

const spaces = new ReusedSpaces()

if (parentPort !== null) await main(parentPort, workerData as Start)

type Start = { readonly task: 'explore' } | { readonly task: 'walk each' } | WalkStart

async function main(port: MessagePort, start: Start): Promise<void> {
  // What a user's file logs must not land in the result.
  globalThis.console = new Console(process.stderr)
  if (start.task === 'explore') return serveCalls(port)
  if (start.task === 'walk each') return walkEach(port)
  const space = await makeSpace(start.source)
  port.postMessage(await takeWalks(space, start))
}

async function walkEach(port: MessagePort): Promise<void> {
  for await (const [{ source, options }] of on(port, 'message') as AsyncIterable<[WalkRequest]>) {
    const walks = { options, shared: makeSharedCounters(1), first: 0, stride: 1, thread: 0 }
    port.postMessage(await takeWalks(spaces.reuse(await makeSpace(source)), walks))
  }
}

/** Explores one run after the other. */
function serveCalls(port: MessagePort): void {
  let making: Promise<ExplorerWorker> | undefined
  port.on('message', (message: ThreadMessage) => {
    if ('begin' in message) {
      making = message.begin === null ? undefined : workerFor(message.begin)
      // A failure is reported as the result of the first call.
      making?.catch(() => {})
      return
    }
    void making!
      .then((worker): CallResult => ({ value: invoke(worker, message) }))
      .catch((error: unknown): CallResult => ({ error: plainError(error) }))
      .then((result) => port.postMessage(result))
  })
}

async function workerFor({
  source,
  table,
  options,
  shared,
  number,
}: PoolWorkerStart): Promise<ExplorerWorker> {
  const space = spaces.reuse(await makeSpace(source))
  return new ExplorerWorker(space, table, options, shared, number, thisThread)
}

function plainError(error: unknown) {
  const { name, message, stack = '' } = error instanceof Error ? error : new Error(String(error))
  return { name, message, stack }
}
