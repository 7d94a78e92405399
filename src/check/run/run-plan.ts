/**
 * The course of a check. Bounds limit a model's size, such as its servers, writes and crashes, and a variant is a change of the
 * protocol. The stages print nothing: they emit events, and add to the evidence from which `decideVerdict` decides.
 */
import type { CheckPlan } from '../plan/check-plan.js'
import type { CheckContext, CheckStage } from './context.js'
import { decideVerdict, isPass } from './decide-verdict.js'
import type { CheckReport, Evidence } from './evidence.js'
import { validateInput, warnOfSlips } from './input-warnings.js'
import { findMissingReplaces } from './missing-replaces.js'
import { checkOnApache } from './on-apache.js'
import { checkOwnBounds, checkRemainingModels } from './own-bounds.js'
import { checkLargerBounds } from './search/larger-bounds.js'
import { checkUpgrade } from './upgrade/check-upgrade.js'

/** Throws an `InputError` for an invalid file or bound. */
export async function runPlan(plan: CheckPlan, context: CheckContext): Promise<CheckReport> {
  let evidence: Evidence = { models: [] }
  function endStage(ended: CheckStage, found: Partial<Evidence>): CheckReport {
    evidence = { ...evidence, ...found }
    const soFar = { ...evidence, ...decideVerdict(plan, evidence, context.signal.aborted) }
    context.emit({ type: 'stage', ended, soFar })
    return soFar
  }

  await validateInput(plan, context)

  const { finished, waiting } = await checkOwnBounds(plan, context)
  const planned = [...finished, ...(await checkLargerBounds(waiting, plan, context))]
  const models = [...planned, ...(await checkRemainingModels(planned, plan, context))]
  const onSpec = endStage('models', { models })

  endStage('replaces', { replaces: await findMissingReplaces(models, plan, context) })

  const alone = endStage('apache', { apache: await checkOnApache(onSpec, plan, context) })

  // A change that only serves old servers shows no difference without them.
  const isUpgradeDue = plan.upgrade && (isPass(alone) || alone.verdict === 'not exercised')
  const report = endStage('upgrade', {
    upgrade: isUpgradeDue ? await checkUpgrade(plan, context) : undefined,
  })

  warnOfSlips(report, plan, context)
  return report
}
