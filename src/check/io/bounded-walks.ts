/** Takes random walks at several bounds within a memory limit, in a thread that can be terminated. */
import { once } from 'node:events'
import type { ModelRequest } from '../model/counterexample.js'
import { makeSharedCounters } from '../engine/shared-counters.js'
import { sourceOf } from './requested-space.js'
import type { BoundedWalksStart, ThreadWalks } from './walk-space.js'
import { startThread } from './worker-pool.js'

/** The heap limit in megabytes. */
const heap = 1500
/** Milliseconds for the walks at one of the bounds. Only a function that never returns takes as long. */
const patience = 300_000

export interface BoundedWalkOptions {
  /** The number and the length of walks at each bounds. */
  readonly walks: number
  readonly depth: number
  /** Whether to stop at bounds where a variant has made a difference. */
  readonly untilExercised?: boolean
  readonly signal: AbortSignal
}

/** Yields the result for each request in order. There are fewer if memory runs out, or a function never returns. */
export async function* boundedWalks(
  requests: readonly ModelRequest[],
  { walks, depth, untilExercised = false, signal }: BoundedWalkOptions,
): AsyncGenerator<ThreadWalks> {
  if (requests.length === 0) return
  const thread = startThread(
    {
      task: 'walk each',
      tries: requests.map((request) => ({ source: sourceOf(request), request })),
      options: { seed: 1, walks, depth, untilExercised },
      shared: makeSharedCounters(1),
    } satisfies BoundedWalksStart,
    heap,
  )
  const received: ThreadWalks[] = []
  thread.on('message', (walks: ThreadWalks) => received.push(walks))
  try {
    for (let at = 0; at < requests.length; at++) {
      const ends = AbortSignal.any([signal, AbortSignal.timeout(patience)])
      while (received.length <= at) await once(thread, 'message', { signal: ends })
      yield received[at]!
    }
  } catch (error) {
    const { code = '' } = error as { readonly code?: string }
    if (!['ABORT_ERR', 'ERR_WORKER_OUT_OF_MEMORY'].includes(code)) throw error
  } finally {
    await thread.terminate()
  }
}
