/** Delta debugging of a failing simulation: removes faults and settings from its schedule while the run still violates the same rule. */
import { isOfGroups } from './draw-settings.js'
import type { Keys, Schedule, TimedFault } from './fault.js'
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
  const keys = listKeys(best.schedule)
  // Groups and weights are valid only together.
  const sets = [keys, keys.filter(isOfGroups), ...keys.filter((key) => !isOfGroups(key)).map((key) => [key])]
  for (const reset of sets)
    if (listKeys(best.schedule).some((key) => reset.includes(key)))
      await stillFails(withoutKeys(best.schedule, reset))
  return { ...best, runs }
}

function listKeys({ settings, memberSettings = [], faults }: Schedule): string[] {
  const edits = faults.map(({ fault }) => ('settings' in fault ? fault.settings : {}))
  return [...new Set([settings, ...memberSettings, ...edits].flatMap((keys) => Object.keys(keys ?? {})))]
}

function withoutKeys(schedule: Schedule, reset: readonly string[]): Schedule {
  const rest = (keys: Keys = {}) =>
    Object.fromEntries(Object.entries(keys).filter(([key]) => !reset.includes(key)))
  return {
    ...schedule,
    settings: rest(schedule.settings),
    memberSettings: (schedule.memberSettings ?? []).map(rest),
    faults: schedule.faults.map(({ at, fault }) => ({
      at,
      fault: 'settings' in fault ? { ...fault, settings: rest(fault.settings) } : fault,
    })),
  }
}

function without(faults: readonly TimedFault[], from: number, count: number): TimedFault[] {
  return [...faults.slice(0, from), ...faults.slice(from + count)]
}
