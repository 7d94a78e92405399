/** Finds all entries that a variant's `replaces` lacks. A check stops at the first one, so the author would need a run for each. */
import { amount } from '../../base/text/format-numbers.js'
import { joinWords } from '../../base/text/join-words.js'
import { besideSpec } from '../../check/io/beside-spec.js'
import type { CheckedModel } from '../../check/io/check-models.js'
import { type Engine, oneThread } from '../../check/io/engine.js'
import type { ModelRequest, Violation } from '../../check/model/counterexample.js'
import { defaultsOf } from '../../check/model/model-options.js'
import { progressLine } from '../../check/report/progress-line.js'
import { hintedRule } from '../../check/models/replaced-rules.js'
import type { Output } from '../terminal/output.js'

/** The verdict is known already, so these runs must stay short. */
const options = { ...oneThread, states: 20_000 }

/**
 * Checks the models again as if the hinted rules were replaced, until no further hint appears.
 * @param unchecked the requests that the violation has made the check skip
 * @returns the advice; undefined if the hint of the counterexample is all that there is to say
 */
export async function adviseOnReplaces(
  on: Engine,
  checked: readonly CheckedModel[],
  unchecked: readonly ModelRequest[],
  { aside }: Output,
  signal: AbortSignal,
): Promise<string | undefined> {
  const violated = checked.filter(({ result }) => result.verdict === 'violated')
  const found = violated.flatMap(({ result }) => result.violations)
  const rules = new Set(found.flatMap(({ violation }) => hintedRule(violation.found) ?? []))
  if (rules.size === 0) return undefined
  const line = progressLine(aside, () => performance.now())

  const unfinished = new Set<string>()

  async function findRemaining({ model, bounds, ...request }: ModelRequest): Promise<Violation | undefined> {
    const complete = { ...defaultsOf(on.models.find(({ name }) => name === model)!), ...bounds }
    while (!signal.aborted) {
      line.say(model, 'looking for further rules that the variant changes')
      const assumed = { ...request, model, bounds: complete, replaces: [...rules] }
      const { violations, exhausted } = await besideSpec(on).runCheck(assumed, options, () => {}, signal)
      const violation = violations[0]?.violation
      if (violation === undefined && !exhausted) unfinished.add(model)
      const rule = violation && hintedRule(violation.found)
      if (rule === undefined || rules.has(rule)) return violation
      rules.add(rule)
    }
    return undefined
  }

  const remaining = new Set<string>()
  for (const request of [...violated.map((each) => each.request), ...unchecked]) {
    const violation = await findRemaining(request)
    if (violation?.rule) remaining.add(violation.rule)
  }
  line.clear()
  const still = [...remaining]
  if (rules.size === 1 && still.length + unfinished.size === 0) return undefined
  const list = [...rules].map((rule) => `'${rule}'`).join(', ')
  const warning = still.length === 0 ? '' : ` The variant then still violates ${still.join(' and ')}.`
  const limit =
    unfinished.size === 0
      ? ''
      : ` The search for further differences and violations ended after ${amount(options.states)} states of ${joinWords([...unfinished])}, so check the variant again then.`
  return `If every difference from the spec is meant, add replaces: [${list}] to the variant.${warning}${limit}`
}
