/** Recognizes the known limit of baselines: two faults cancel each other, so fixing one makes a step fail that has passed. */
import type { Behaviours } from '../../../src/conform/suite/report/behaviours.js'
import { findingsOf, type Result } from '../../../src/conform/suite/result.js'

export interface ServerRun {
  readonly results: readonly Result[]
  readonly more: { readonly suite: 'server'; readonly behaviours: { readonly server: Behaviours } }
}

type Twice = readonly [ServerRun, ServerRun]

/**
 * Returns the first run after a fix, with the baseline's result wherever the fix has uncovered a fault. Both runs on each side must
 * agree, so that a failure which depends on timing is not excused.
 * @param sound a run of the server without faults
 */
export function hideCancelledFaults(before: Twice, after: Twice, sound: ServerRun): ServerRun {
  const results = after[0].results.map((now) => {
    const [old, older, again] = [...before, after[1]].map((run) =>
      run.results.find((each) => each.case.name === now.case.name),
    )
    if (!old || !older || !again) return now
    const fresh = failuresOf(now).filter((each) => !has(old, each))
    const isUncovered = (each: Failure) => has(again, each) && hasPassed(old, each) && hasPassed(older, each)
    return fresh.length > 0 && fresh.every(isUncovered) ? old : now
  })
  const server = { ...after[0].more.behaviours.server }
  for (const key of Object.keys(server) as (keyof Behaviours)[]) {
    const valueIn = (run: ServerRun) => run.more.behaviours.server[key]
    const right = valueIn(sound)!
    if (before.every((run) => valueIn(run) === right) && after.every((run) => valueIn(run) !== right))
      server[key] = right
  }
  return { results, more: { suite: 'server', behaviours: { server } } }
}

type Failure = NonNullable<Result['deviation']>

const failuresOf = (result: Result): readonly Failure[] =>
  findingsOf(result).flatMap(({ deviation }) => deviation ?? [])

const has = (result: Result, { code, line }: Failure): boolean =>
  failuresOf(result).some((each) => each.code === code && each.line === line)

/** Whether the case got past the step of this failure, without it. */
const hasPassed = (result: Result, failure: Failure): boolean =>
  result.outcome !== 'skipped' &&
  !has(result, failure) &&
  failuresOf(result).every(({ isDetail, line = 0 }) => isDetail === true || line > (failure.line ?? Infinity))
