/** Delta debugging of a failing simulation: removes faults from its schedule while the run still violates the same rule. */
import type { Schedule, TimedFault } from './fault.js'
import { type RunResult, runSchedule } from './run-schedule.js'

export interface ShrunkSchedule {
  readonly schedule: Schedule
  readonly result: RunResult
  readonly runs: number
}

/** @param max the limit on runs @param progress called after each run */
export async function shrink(
  schedule: Schedule,
  result: RunResult,
  max: number,
  progress: (runs: number, faults: number) => void,
  run: (schedule: Schedule) => Promise<RunResult> = (tried) =>
    runSchedule(tried, { followsProof: result.proof !== undefined }),
): Promise<ShrunkSchedule> {
  const rule = result.violation!.rule
  let best = { schedule, result }
  let runs = 0
  const stillFails = async (tried: Schedule): Promise<boolean> => {
    if (runs === max) return false
    runs++
    const found = await run(tried)
    progress(runs, tried.faults.length)
    if (found.violation?.rule !== rule) return false
    best = { schedule: tried, result: found }
    return true
  }
  const early = { ...schedule, faults: schedule.faults.filter(({ at }) => at <= result.time) }
  // Later faults don't matter.
  await stillFails({ ...early, duration: Math.min(schedule.duration, Math.ceil(result.time)) })
  for (
    let size = Math.ceil(best.schedule.faults.length / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  )
    for (let from = 0; from < best.schedule.faults.length && runs < max;) {
      const faults = without(best.schedule.faults, from, size)
      if (!(await stillFails({ ...best.schedule, faults }))) from += size
    }
  return { ...best, runs }
}

function without(faults: readonly TimedFault[], from: number, count: number): TimedFault[] {
  return [...faults.slice(0, from), ...faults.slice(from + count)]
}
