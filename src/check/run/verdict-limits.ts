/** Finds what the verdict of one model leaves out: other models, parts of the variant, and assumptions. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import { alsoRunning, elsewhere, type ModelOption, runsAllOf } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'
import type { ResultAdditions } from '../report/format-result.js'
import { neverTests } from '../variants/changed-events.js'
import { findCause } from '../variants/unexercised-cause.js'
import { unflaggedBounds } from '../variants/unflagged-bounds.js'
import type { CheckContext } from './context.js'
import { isFurtherModel } from './run-scope.js'

export function limitsOf(
  run: Omit<CompleteRun, 'model'> & { readonly model: ModelOption | undefined },
  plan: CheckPlan,
  { engine: { models }, host }: CheckContext,
): ResultAdditions {
  const { variant } = plan
  const { model, request, result } = run
  const isMain = variant !== undefined && !isFurtherModel(run, plan)
  const notRun = isMain ? uncheckedIn(plan, variant, models, 'not chosen') : []
  const untested = isMain ? uncheckedIn(plan, variant, models, 'no event') : []
  const left = model && variant && elsewhere(variant, model, models)
  const runnable = models.find((each) => notRun.includes(each.name) && runsAllOf(each, variant!))
  // Flags of bounds don't reach a further model, and a final pass limits them.
  const isLater = !isMain || (model?.finalPass && plan.requests[0]!.model !== model.name)
  const needsName = model && variant && isLater && runsAllOf(model, variant)
  const half = variant && result.verdict !== 'failed' && host.sampleQuorums(variant)
  const isUntested = variant && result.verdict === 'not exercised'
  const cause = isUntested && findCause(variant, result.covered, request, model)
  return {
    ...(left ? { elsewhere: left } : {}),
    ...(cause ? { cause } : {}),
    ...(half ? { halfQuorums: half } : {}),
    ...(notRun.length === 0 ? {} : { notRun }),
    ...(runnable && { runnable: runnable.name }),
    ...(needsName && { byName: unflaggedBounds(model, variant) }),
    ...(untested.length === 0 ? {} : { untested }),
    ...(model?.assumes === undefined ? {} : { assumes: model.assumes }),
  }
}

/** Models that run the variant's machines too and don't check it: those that could, or those in which no changed event occurs. */
const uncheckedIn = (
  { requests, remaining }: CheckPlan,
  variant: Variant,
  models: readonly ModelOption[],
  because: 'not chosen' | 'no event',
): readonly string[] =>
  alsoRunning(
    variant,
    [...requests, ...remaining].map(({ model }) => model),
    models.filter((model) => neverTests(model, variant) === (because === 'no event')),
  ).map(({ name }) => name)
