/** Checks every state of the explorer's model, and words the verdict with the functions of `zoospec check`. */
import { exploreAlone } from '../../check/engine/explore-alone.js'
import type { Verdict } from '../../check/engine/verdict.js'
import type { Counterexample } from '../../check/model/counterexample.js'
import { elsewhere } from '../../check/model/model-options.js'
import { builtInModels } from '../../check/models/built-in-models.js'
import { withGoalRequests } from '../../check/plan/model-requests.js'
import { describeRequest } from '../../check/report/bounds-in-words.js'
import { formatBrief, listExplored, listWarnings } from '../../check/report/format-brief.js'
import { look } from './judged-path.js'
import { builtInModelOf, type Setup, setupOfVariant, spaceOf } from './setup.js'
import { findVariant } from './shipped-variants.js'

export interface CheckAnswer {
  readonly distinct: number
  /** Absent while the check runs. */
  readonly verdict?: Verdict
  readonly words?: string
  /** Whether the variant specifies other bounds. Its change matters at those, so a pass with these says little. */
  readonly isInDoubt?: boolean
  readonly found?: Counterexample | null
}

/** The maximum of distinct states in a page: enough for each known bug, and a few hundred MB. */
const pageStates = 4_000_000

export async function checkSetup(
  setup: Setup,
  onProgress: (progress: CheckAnswer) => void,
  maxStates = pageStates,
): Promise<CheckAnswer> {
  const [model, variant] = [builtInModelOf(setup.model), findVariant(setup.variant)]
  const own = describeRequest(setup.variant === undefined ? setup : setupOfVariant(setup.variant))
  const isInDoubt = own !== describeRequest(setup)
  const left = variant && elsewhere(variant, model, builtInModels)
  const additions = { ...(left && { elsewhere: left }), ...(model.assumes && { assumes: model.assumes }) }
  let answer!: CheckAnswer
  for (const request of withGoalRequests(setup, model, variant)) {
    const options = { request, maxStates, now: () => performance.now(), onProgress }
    const result = await exploreAlone(spaceOf(request), options)
    const { distinct, verdict, found, exhausted } = result
    const run = { request, result, additions }
    const next = exhausted
      ? (['not checked', isInDoubt ? `the variant’s own bounds: ${own}` : 'larger bounds'] as const)
      : (['try', 'smaller bounds, or zoospec check, which isn’t limited to the memory of a page'] as const)
    const rows = [...(found ? [] : [...listExplored(run), next]), ...listWarnings(run)]
    answer = { distinct, verdict, found, isInDoubt, words: formatBrief(run, rows, look).trimEnd() }
    if (verdict !== 'holds') break
  }
  return answer
}
