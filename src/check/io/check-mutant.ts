/** Model-checks one mutant of the spec for `zoospec mutate`: tries a list of small bounds until a violation kills the mutant. */
import type { Variant } from '../../../spec/variants/variant.js'
import { check } from './explore-space.js'
import { farBounds, usualBounds } from '../mutate/mutation-bounds.js'
import { type System, systems } from '../systems/systems-table.js'
import type { MutantVerdict } from '../mutate/run-mutants.js'
import { defaultsOf } from '../model/model-options.js'
import { spaceOrFailedStart } from '../systems/failed-start.js'

/** The state limit for one set of bounds. */
const defaultMaxStates = 300_000

/** The depth limit, far beyond that of the spec: a mutant may send messages without end. */
const depthLimit = 150

/** Milliseconds for one run: at the usual bounds, and at the larger ones that only some mutants need. */
const timeLimit = 120_000
const farTimeLimit = 1_800_000

/** Checks the spec with a mutant in place. `states` and `seconds` are those of all its checks. */
export async function checkMutant(variant: Variant, signal: AbortSignal, id: string): Promise<MutantVerdict> {
  let states = 0
  let seconds = 0
  let isExercised = false
  for (const { system, bounds, maxStates } of triesOf(id, Object.keys(variant.machines))) {
    const all = { ...defaultsOf(system), ...bounds }
    const space = spaceOrFailedStart(system.name, () => system.make(all, variant))
    const request = { model: system.name, bounds: all }
    const ends = AbortSignal.any([
      signal,
      AbortSignal.timeout(maxStates === Infinity ? farTimeLimit : timeLimit),
    ])
    const result = await check(space, { request, signal: ends, maxStates, maxDepth: depthLimit })
    states += result.distinct
    seconds += result.seconds
    isExercised ||= result.verdict !== 'not exercised' || result.covered.exercised === true
    const [found] = result.violations
    if (found !== undefined)
      return { killedBy: found.violation.rule || found.violation.kind, isExercised: true, states, seconds }
    if (signal.aborted) break
  }
  return { killedBy: null, isExercised, states, seconds }
}

interface MutantAttempt {
  readonly system: System
  readonly bounds: Readonly<Record<string, number | boolean>>
  readonly maxStates: number
}

/** The runs for a mutant: first the larger (`far`) bounds that are listed for its id, if any, then the usual ones. */
function triesOf(id: string, changed: readonly string[]): readonly MutantAttempt[] {
  const far = farBounds(id)
  const affected = systems.filter(({ machines }) => machines.some((machine) => changed.includes(machine)))
  return [
    ...affected.flatMap((system) =>
      system.name === far?.system ? [{ system, bounds: far.bounds, maxStates: Infinity }] : [],
    ),
    ...affected.flatMap((system) =>
      (usualBounds[system.name] ?? [{}]).map((bounds) => ({ system, bounds, maxStates: defaultMaxStates })),
    ),
  ]
}
