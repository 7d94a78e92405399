/**
 * The course of a check. Bounds limit a model's size, such as its servers, writes and crashes, and a variant is a change of the
 * protocol. The stages print nothing: they emit events, and add to the evidence from which `decideVerdict` decides.
 */
import { type CheckPlan, planOnApache } from '../plan/check-plan.js'
import type { CheckContext, CheckEvent, CheckStage } from './context.js'
import { decideVerdict, isPass } from './decide-verdict.js'
import {
  type ApacheResult,
  type CheckReport,
  type Evidence,
  hasViolation,
  type ModelResult,
} from './evidence.js'
import { validateInput, warnOfSlips } from './input-warnings.js'
import { findMissingReplaces } from './missing-replaces.js'
import { findHidingRepairs } from './needed-repairs.js'
import { checkOwnBounds, checkRemainingModels } from './own-bounds.js'
import { reusingRuns } from './reused-runs.js'
import { checkLargerBounds } from './search/larger-bounds.js'
import { checkUpgrade } from './upgrade/check-upgrade.js'

/** Throws an `InputError` for an invalid file or bound. */
export async function runPlan(plan: CheckPlan, context: CheckContext): Promise<CheckReport> {
  let evidence: Evidence = { models: [] }
  function endStage(ended: CheckStage, found: Partial<Evidence>): CheckReport {
    evidence = { ...evidence, ...found }
    const soFar = { ...evidence, ...decideVerdict(plan, evidence) }
    context.emit({ type: 'stage', ended, soFar })
    return soFar
  }

  await validateInput(plan, context)

  const onApache = planOnApache(plan, context.engine.models)
  const unmixed = onApache ? { ...context, engine: reusingRuns(context.engine) } : context
  const models = await checkModels(plan, unmixed)
  const first = endStage('models', { models })

  endStage('replaces', { replaces: await findMissingReplaces(models, plan, context) })

  const second = isOpen(first) ? onApache : undefined
  const alone = endStage('apache', { apache: second && (await repeatOnApache(second, first, unmixed)) })

  const report = endStage('upgrade', {
    upgrade: plan.upgrade && isOpen(alone) ? await checkUpgrade(plan, context) : undefined,
  })

  warnOfSlips(report, plan, context)
  return report
}

/** A change without an effect so far may still have one on Apache's protocol, or beside old servers. */
const isOpen = (report: CheckReport): boolean => isPass(report) || report.verdict === 'not exercised'

/** The search on one protocol, without old servers. */
async function checkModels(plan: CheckPlan, context: CheckContext): Promise<readonly ModelResult[]> {
  const { finished, waiting } = await checkOwnBounds(plan, context)
  const planned = [...finished, ...(await checkLargerBounds(waiting, plan, context))]
  return [...planned, ...(await checkRemainingModels(planned, plan, context))]
}

/** Its results are announced only at the end of the stage, because they matter only if they change the verdict. */
async function repeatOnApache(
  plan: CheckPlan,
  first: Evidence,
  context: CheckContext,
): Promise<ApacheResult> {
  function emit(event: CheckEvent): void {
    if (event.type === 'progress') context.emit({ ...event, name: `${event.name} on Apache` })
  }
  const models = await checkModels(plan, { ...context, emit })
  const hasEffect = ({ result }: ModelResult) => result.covered.exercised === true
  const shown = first.models.some(hasEffect) || models.some(hasViolation) ? undefined : models.find(hasEffect)
  return { plan, models, ...(shown && { hiddenBy: await findHidingRepairs(shown, context) }) }
}
