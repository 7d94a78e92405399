/** Finds all entries that a variant's `replaces` lacks. A check stops at the first one, so the author would need a run for each. */
import { oneThread } from '../engine/engine-options.js'
import type { ModelRequest, Violation } from '../model/counterexample.js'
import { defaultsOf } from '../model/model-options.js'
import { hintedRule } from '../models/replaced-rules.js'
import { notifyingRules } from '../models/service/notifications.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { besideSpec } from './beside-spec.js'
import type { CheckContext } from './context.js'
import { decisiveRequest, type MissingReplaces, type ModelResult } from './evidence.js'

/** The verdict is known already, so these runs must stay short. */
const options = { ...oneThread, states: 20_000 }

/** The rule that `replaces` must list if this violation is a difference that the author means. */
const changedRule = ({ rule, found }: Violation): string | undefined =>
  hintedRule(found) ?? (notifyingRules.includes(rule) ? rule : undefined)

/**
 * Checks the models again as if the hinted rules were replaced, until no further hint appears.
 * @returns undefined if the hint of the counterexample is all that there is to say
 */
export async function findMissingReplaces(
  models: readonly ModelResult[],
  plan: CheckPlan,
  { engine: on, signal, emit }: CheckContext,
): Promise<MissingReplaces | undefined> {
  // Neither the JSON nor the report of a part has a place for the advice.
  if (plan.format === 'json' || plan.isShared) return undefined
  const violated = models.filter(({ result }) => result.verdict === 'violated')
  const found = violated.flatMap(({ result }) => result.violations)
  const rules = new Set(found.flatMap(({ violation }) => changedRule(violation) ?? []))
  if (rules.size === 0) return undefined

  const unfinished = new Set<string>()

  async function findRemaining({ model, bounds, ...request }: ModelRequest): Promise<Violation | undefined> {
    const complete = { ...defaultsOf(on.models.find(({ name }) => name === model)!), ...bounds }
    while (!signal.aborted) {
      emit({ type: 'progress', name: model, progress: 'looking for further rules that the variant changes' })
      const assumed = { ...request, model, bounds: complete, replaces: [...rules] }
      const { violations, exhausted } = await besideSpec(on).runCheck(assumed, options, () => {}, signal)
      const violation = violations[0]?.violation
      if (violation === undefined && !exhausted) unfinished.add(model)
      const rule = violation && changedRule(violation)
      if (rule === undefined || rules.has(rule)) return violation
      rules.add(rule)
    }
    return undefined
  }

  const unchecked = [...plan.requests, ...plan.remaining].slice(models.length)
  const remaining = new Set<string>()
  for (const request of [...violated.map(decisiveRequest), ...unchecked]) {
    const violation = await findRemaining(request)
    if (violation?.rule) remaining.add(violation.rule)
  }
  if (rules.size === 1 && remaining.size + unfinished.size === 0) return undefined
  return {
    rules: [...rules].toSorted(),
    stillViolated: [...remaining],
    unfinished: [...unfinished],
    maxStates: options.states,
  }
}
