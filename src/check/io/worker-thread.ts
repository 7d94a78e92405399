/** The entry point of the model checker's worker threads: builds the state space, then serves `worker-pool.ts` or runs random walks. */
import { Console } from 'node:console'
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { type CallResult, invoke, type ThreadMessage, type PoolWorkerStart } from './worker-pool.js'
import { thisThread } from './memory.js'
import { makeSpace } from './make-space.js'
import { ReusedSpaces } from './reused-spaces.js'
import { ExplorerWorker } from '../engine/worker.js'
import { doJob } from './thread-job.js'
import { takeWalks, type WalkStart } from './walk-space.js'

const spaces = new ReusedSpaces()

if (parentPort !== null) await main(parentPort, workerData as Start)

type Start = { readonly task: 'explore' } | WalkStart

async function main(port: MessagePort, start: Start): Promise<void> {
  // What a user's file logs must not land in the result.
  globalThis.console = new Console(process.stderr)
  if (start.task === 'explore') return serveCalls(port)
  const space = await makeSpace(start.source)
  port.postMessage(await takeWalks(space, start))
}

/** Serves one exploration or job after the other. */
function serveCalls(port: MessagePort): void {
  let making: Promise<ExplorerWorker> | undefined
  port.on('message', (message: ThreadMessage) => {
    if ('begin' in message) {
      making = message.begin === null ? undefined : workerFor(message.begin)
      // A failure is reported as the result of the first call.
      making?.catch(() => {})
      return
    }
    const working =
      'job' in message
        ? doJob(message.job, message.shared, spaces)
        : making!.then((worker) => invoke(worker, message))
    void working
      .then((value): CallResult => ({ value }))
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
