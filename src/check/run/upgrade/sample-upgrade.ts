/** The line `upgrade` of a default check: a short run of a variant beside servers of the old version. */
import { amount } from '../../../base/text/format-numbers.js'
import type { CheckResult } from '../../engine/check-result.js'
import { oneThread } from '../../engine/engine-options.js'
import type { ModelRequest } from '../../model/counterexample.js'
import { changedMachines } from '../../model/model-options.js'
import type { CheckPlan } from '../../plan/check-plan.js'
import { smallMixedRequests, withRollout } from '../../upgrade/mixed-requests.js'
import { findUnmixedMachines } from '../../upgrade/unmixed-parts.js'
import { formatHarm, type UpgradeAdvice } from '../../upgrade/upgrade-advice.js'
import type { Engine } from '../context.js'

/** The limit of the run, which adds only seconds. */
const sampleStates = 50_000

/** The plan's runs whose models can mix versions. */
export const mixableIn = ({ requests }: CheckPlan, { models }: Engine): readonly ModelRequest[] =>
  requests.filter(
    ({ model, bounds }) => models.find(({ name }) => name === model)?.mixes && !('goal' in bounds),
  )

/** The line of a default check; undefined for any run but the first, and for a variant that can't be mixed. */
export async function sampleUpgrade(
  on: Engine,
  plan: CheckPlan,
  request: ModelRequest,
  signal: AbortSignal,
): Promise<UpgradeAdvice | undefined> {
  const { variant, upgrade, isShared } = plan
  if (variant === undefined || upgrade || isShared || changedMachines(variant).length === 0) return undefined
  if (request.model !== mixableIn(plan, on)[0]?.model || 'goal' in request.bounds) return undefined
  let advice: UpgradeAdvice | undefined
  for (const mixed of smallMixedRequests(request, variant)) {
    const small = withRollout(mixed.request, true)
    advice = describeSample(
      small,
      await on.runCheck(small, { ...oneThread, states: sampleStates }, () => {}, signal),
    )
    if (advice.verdict === 'violated') return advice
  }
  const unmixed = findUnmixedMachines(
    variant,
    on.models.filter(({ name }) => name === request.model),
  )
  return unmixed === undefined ? advice : { verdict: 'not known', says: unmixed }
}

function describeSample(small: ModelRequest, result: CheckResult): UpgradeAdvice {
  const where = `${small.bounds['servers']} servers of old and new versions`
  if (result.violations.length > 0)
    return {
      verdict: result.verdict === 'failed' ? 'not known' : 'violated',
      says: `with ${where}, ${formatHarm({ request: small, result })}; --upgrade shows the steps`,
      ...(result.verdict === 'violated' && {
        sentence: `old and new servers together violate ${result.violations[0]!.violation.rule}; --upgrade shows the steps`,
      }),
    }
  const seen = `no ${result.verdict === 'not exercised' ? 'difference' : 'violation'} in ${result.exhausted ? 'all' : 'the first'} ${amount(result.distinct)} states`
  return {
    verdict: result.verdict === 'holds' ? 'holds' : 'not known',
    says: `${seen} of ${where}; --upgrade explores more`,
    ...(result.verdict === 'holds' && { sentence: `no violation with ${where}; --upgrade explores more` }),
  }
}
