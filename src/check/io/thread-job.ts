/** The work that a thread does without a coordinator: the walks of a probe, or a sweep. `worker-pool.ts` sends it. */
import { withWaived } from '../coverage/coverage.js'
import { counterAt, generatedStates, type SharedCounters } from '../engine/shared-counters.js'
import { sweep } from '../engine/sweep.js'
import { NetworkSpace } from '../spaces/network-space.js'
import { thisThread } from './memory.js'
import { spaceOf } from './requested-space.js'
import type { ReusedSpaces } from './reused-spaces.js'
import { takeWalks } from './walk-space.js'
import type { Job, JobResult } from '../engine/jobs.js'

export async function doJob(job: Job, shared: SharedCounters, spaces: ReusedSpaces): Promise<JobResult<Job>> {
  const space = spaces.reuse(await spaceOf(job.request))
  if (!('sweep' in job))
    return takeWalks(space, { options: job, shared, first: job.first ?? 0, stride: 1, thread: 0 })
  // A variant that breaks the start of a model gets a stand-in for its space, which a plain run explains.
  if (!(space instanceof NetworkSpace))
    return { complete: [], states: 0, suspect: job.sweep.from, difference: null, covered: space.coverage() }
  const swept = sweep(space, job.sweep, () => {
    shared.counts[counterAt(0, generatedStates)]!++
    return shared.stop[0] !== 0 || thisThread.heapIsFull()
  })
  return { ...swept, covered: withWaived(space.coverage(), space.waivedInWalks) }
}
