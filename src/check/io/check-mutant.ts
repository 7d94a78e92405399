/** Model-checks one mutant of the spec for `zoospec mutate`: tries a list of small bounds until a violation kills the mutant. */
import type { Variant } from '../../../spec/variants/variant.js'
import { exploreSpace } from './explore-space.js'
import { farBounds, usualBounds } from '../mutate/mutation-bounds.js'
import { type BuiltInModel, builtInModels } from '../models/built-in-models.js'
import type { MutantVerdict } from '../mutate/run-mutants.js'
import { defaultsOf } from '../model/model-options.js'
import { spaceOrFailedStart } from '../models/failed-start.js'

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
  for (const { model, bounds, maxStates } of triesOf(id, Object.keys(variant.machines))) {
    const all = { ...defaultsOf(model), ...bounds }
    const space = spaceOrFailedStart(model.name, () => model.make(all, variant))
    const request = { model: model.name, bounds: all }
    const ends = AbortSignal.any([
      signal,
      AbortSignal.timeout(maxStates === Infinity ? farTimeLimit : timeLimit),
    ])
    const result = await exploreSpace(space, { request, signal: ends, maxStates, maxDepth: depthLimit })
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
  readonly model: BuiltInModel
  readonly bounds: Readonly<Record<string, number | boolean>>
  readonly maxStates: number
}

/** The runs for a mutant: first the larger (`far`) bounds that are listed for its id, if any, then the usual ones. */
function triesOf(id: string, changed: readonly string[]): readonly MutantAttempt[] {
  const far = farBounds(id)
  const affected = builtInModels.filter(({ machines }) =>
    machines.some((machine) => changed.includes(machine)),
  )
  return [
    ...affected.flatMap((model) =>
      model.name === far?.model ? [{ model, bounds: far.bounds, maxStates: Infinity }] : [],
    ),
    ...affected.flatMap((model) =>
      (usualBounds[model.name] ?? [{}]).map((bounds) => ({ model, bounds, maxStates: defaultMaxStates })),
    ),
  ]
}
