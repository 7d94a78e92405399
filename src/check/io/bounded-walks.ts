/** Runs the model checker's random walks for a list of bounds, in a worker thread that has a memory limit and a timeout. */
import { once } from 'node:events'
import type { Worker } from 'node:worker_threads'
import type { ModelRequest } from '../model/counterexample.js'
import { sourceOf } from './requested-space.js'
import { type ThreadWalks, usualDepth, type WalkRequest } from './walk-space.js'
import { startThread } from './worker-pool.js'

const heapMegabytes = 1500
/** The timeout for one request's walks. Only a model's function that never returns takes this long. */
const timeoutMs = 300_000

export interface BoundedWalkOptions {
  /** The number of walks at each bounds. They are the first that `--walk` takes. */
  readonly walks: readonly number[]
  readonly guided?: boolean
  /** The step limit for each request. */
  readonly maxSteps?: number
  readonly signal: AbortSignal
}

/** Threads are reused, because loading and compiling the checker takes longer than most of these walks. */
const idleThreads: Worker[] = []

/** Yields the result for each request in order. There are fewer if memory runs out, or a function never returns. */
export async function* boundedWalks(
  requests: readonly ModelRequest[],
  { walks, guided = false, maxSteps = Infinity, signal }: BoundedWalkOptions,
): AsyncGenerator<ThreadWalks> {
  for (const [at, request] of requests.entries()) {
    const options = { request, walks: walks[at]!, guided, maxSteps, seed: 1, depth: usualDepth }
    const walked = signal.aborted
      ? undefined
      : await walkInThread({ source: sourceOf(request), options }, signal)
    if (walked === undefined) return
    yield walked
  }
}

async function walkInThread(order: WalkRequest, signal: AbortSignal): Promise<ThreadWalks | undefined> {
  const thread = idleThreads.pop() ?? startThread({ task: 'walk each' }, heapMegabytes)
  const late = new AbortController()
  const timer = setTimeout(() => late.abort(), timeoutMs)
  try {
    thread.postMessage(order)
    const [walked] = await once(thread, 'message', { signal: AbortSignal.any([signal, late.signal]) })
    thread.unref()
    idleThreads.push(thread)
    return walked as ThreadWalks
  } catch (error) {
    await thread.terminate()
    const { code = '' } = error as { readonly code?: string }
    if (!['ABORT_ERR', 'ERR_WORKER_OUT_OF_MEMORY'].includes(code)) throw error
    return undefined
  } finally {
    clearTimeout(timer)
  }
}
