/** `zoospec check --upgrade`: a variant beside servers of the old version. */
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Verdict } from '../../engine/verdict.js'
import type { ModelRequest } from '../../model/counterexample.js'
import { changedMachines, ownChecks } from '../../model/model-options.js'
import { isOnApache } from '../../model/protocol.js'
import { type CheckPlan, planOnApache } from '../../plan/check-plan.js'
import { describeRequest } from '../../report/bounds-in-words.js'
import { rulesOfOneOrder } from '../../upgrade/mixed-checks.js'
import {
  isOfReplicas,
  namesServers,
  planMixedRequests,
  type MixedRequest,
} from '../../upgrade/mixed-requests.js'
import { planReachingRuns } from '../../upgrade/reaching-runs.js'
import { findOwnRequests, findShortRun, replicasOption } from '../../upgrade/replicated-parts.js'
import { findUnmixedMachines } from '../../upgrade/unmixed-parts.js'
import {
  adviseOn,
  type FindObjection,
  formatHarm,
  formatPlace,
  type MixedRun,
  type UpgradeAdvice,
} from '../../upgrade/upgrade-advice.js'
import { besideSpec } from '../beside-spec.js'
import type { CheckContext } from '../context.js'
import { describeRun } from '../describe-run.js'
import type { ModelResult, UpgradeResult } from '../evidence.js'
import { reachChanges } from './reach-changes.js'
import { passes, runMixed } from './run-mixed.js'
import { mixableIn } from './sample-upgrade.js'

const aboutPackets =
  'a server treats an unknown packet as Apache does: it closes a handshake, exits where DIFF, TRUNC or SNAP is due, and ignores it later'

type CheckedUpgrade = Omit<UpgradeResult, 'runs'>

/** Explores every mix on each protocol of the plan, so that the advice holds for all of them. The run that decides gets the summary and the counterexample. */
export async function checkUpgrade(plan: CheckPlan, context: CheckContext): Promise<UpgradeResult> {
  const { engine: on, host, signal, emit } = context
  const variant = plan.variant!
  const { replicas } = plan.upgrade!
  const requests = changedMachines(variant).length === 0 ? [] : mixableIn(plan, on)
  const second = planOnApache(plan, on.models)
  const byProtocol =
    requests.length === 0
      ? []
      : [requests, second ? mixableIn(second, on) : []].filter(({ length }) => length > 0)
  const models = on.models.filter(({ name }) => requests.some(({ model }) => model === name))
  const unmixed = findUnmixedMachines(variant, [...models, replicasOption])
  const open = (says: string, verdict: Verdict = 'unfinished'): CheckedUpgrade => ({
    verdict,
    advice: { verdict: 'not known', says },
  })
  if (requests.length + replicas.length === 0)
    return { ...open(unmixed ?? 'no model of this check mixes versions of a changed machine'), runs: [] }

  if (requests.some(({ bounds }) => bounds['lagging'] === true))
    emit({
      type: 'remark',
      text: '--lagging applies only without old servers: mixed ensembles start before the first election',
    })
  const done: MixedRun[] = []
  const find = objectionFinder(plan, context, done)
  const onTree = replicas.map((request) => ({ request }))
  const repaired = await findRepairedReplay(onTree, variant, find)
  const mixedRequests = [
    ...onTree.map((mixed) =>
      mixed === repaired?.mixed ? { ...mixed, request: withoutRepairedFailure(mixed.request) } : mixed,
    ),
    ...byProtocol.flatMap((own) => planMixedRequests(own, models, variant, plan.upgrade!)),
  ]
  const broken = await find(mixedRequests, true)
  const everyMix = done.filter(({ request }) => request.bounds['upgrade'] === true)
  // The tree's runs can't show that a change of the broadcast is exercised.
  const main = everyMix.filter((run) => requests.length === 0 || !isOfReplicas(run))
  let decisive = broken ?? repaired ?? main.find(({ result }) => result.verdict === 'holds') ?? main[0]!

  /** Keeps the advice only if the entire change has run in mixed-version ensembles. */
  async function confirm(advice: UpgradeAdvice, verdict: Verdict, harm = ''): Promise<CheckedUpgrade> {
    const withdraw = (reason: string) => open(reason + harm, verdict === 'holds' ? 'unfinished' : verdict)
    const missing = unmixed ?? findShortRun(variant, replicas)
    if (missing) return withdraw(missing)
    const reach = await reachChanges(variant, {
      on: besideSpec(on),
      host,
      file: plan.requests[0]!.variant!,
      runs: byProtocol.flatMap((own) =>
        planReachingRuns(variant, own, advice.rollout ?? true, plan.upgrade!.flagged, on.models),
      ),
      // A server of the model `replicas` can't tell the other's version, so its code is the same in each mix.
      earlier: done
        .filter(
          (run) => isOfReplicas(run) && !/^(old|new|offline)/.test(String(run.request.bounds['upgrade'])),
        )
        .map(({ result }) => result.covered),
      onRun: (request) =>
        emit({ type: 'progress', name: 'every part of the change', progress: describeRequest(request) }),
      signal,
    })
    if (reach.kind === 'incomplete') return withdraw(reach.reason)
    if (reach.kind === 'complete')
      return { verdict, advice: { ...advice, sentence: advice.sentence + reach.assumption } }
    const isFirstViolation = verdict === 'holds' && reach.run.result.verdict === 'violated'
    decisive = reach.run
    // A stricter rollout may avoid it.
    if (isFirstViolation) return decide()
    return open(`in some mix, ${formatHarm(decisive)}`, decisive.result.verdict)
  }

  async function decide(): Promise<CheckedUpgrade> {
    const { result } = decisive
    if (decisive === repaired) {
      const alone = `with old servers alone, ${formatHarm(repaired)}`
      const says = `upgrade in any order, but compare the trees afterwards: ${alone}`
      const sentence =
        'old servers fail to replay some snapshots, so upgrade in any order, and compare the trees afterwards.'
      return confirm({ verdict: 'old servers fail', says, sentence }, 'violated', `. Besides, ${alone}`)
    }
    if (result.verdict === 'violated') {
      const harm = `. Besides, in some mix, ${formatHarm(decisive)}`
      // Even after a stop of all servers, an unmixed machine may fail on the old disks.
      if (unmixed !== undefined) return open(unmixed + harm, 'violated')
      const advice = await adviseOn(decisive, mixedRequests, variant, find)
      return advice.rollout ? confirm(advice, 'violated', harm) : { verdict: 'violated', advice }
    }
    if (result.verdict === 'not exercised')
      return open('the variant differs from the spec in no explored mix', result.verdict)
    if (result.verdict !== 'holds') return open(formatHarm(decisive), result.verdict)
    const largest = everyMix
      .filter((run) => run.result.verdict === 'holds' && run.request.model === decisive.request.model)
      .filter((run) => isOnApache(run.request) === isOnApache(decisive.request))
      .reduce((a, b) => (b.result.distinct > a.result.distinct ? b : a))
    const restarts = requests.length === 0 || mixedRequests.some(({ request }) => request.bounds['crashes'])
    const says = `every mix holds in ${formatPlace(largest.request)}, and no other run found a violation${restarts ? ', also after a rollback' : ', but no server restarts in these bounds'}${formatRefused(variant)}`
    const sentence = `any order is safe: upgrade the servers one at a time${restarts ? ', and roll them back if you need to' : ''}${formatRefused(variant)}.`
    return confirm({ verdict: 'any order', says, sentence }, 'holds')
  }

  const checked = await decide()
  const runs: ModelResult[] = []
  for (const { request, result } of everyMix.filter(
    (each) => each !== decisive && each.mixed.method !== 'range',
  )) {
    const run = { request, result, additions: {} }
    // A person gets only the decisive counterexample, and a program gets each run in full.
    runs.push(
      plan.format === 'json' ? await describeRun(run, plan, context) : { ...run, violations: [], kept: [] },
    )
  }
  const own = [variant, variant.from].flatMap((each) =>
    each
      ? [...ownChecks(each).map(({ rule }) => rule), ...((requests.length > 0 && each.replaces) || [])]
      : [],
  )
  const notJudged = [...new Set([...own, ...rulesOfOneOrder(variant)])]
  const assumes =
    [
      ...(requests.length > 0 && namesServers(variant) ? ['the members never change'] : []),
      ...(repaired ? ['a mix may fail at a restart in the same way as old servers do on their own'] : []),
      ...(replicas.length > 0 ? [replicasOption.assumes] : []),
      ...(requests.length > 0 ? [aboutPackets] : []),
    ].join('; ') + ". Bytes and file formats aren't modelled"
  const { request, result } = decisive
  const additions = { upgrade: checked.advice, assumes, notJudged }
  return { ...checked, runs: [...runs, await describeRun({ request, result, additions }, plan, context)] }
}

/** The run in which old servers alone fail to replay over a fuzzy snapshot, if new ones alone don't. */
async function findRepairedReplay(
  mixedRequests: readonly MixedRequest[],
  { from }: Variant,
  find: FindObjection,
): Promise<MixedRun | undefined> {
  if (from?.machines['recovery'] === undefined) return undefined
  const fuzzy = mixedRequests.filter(({ request }) => request.bounds['fuzzy'])
  const old = await find(fuzzy, 'old')
  return old?.result.verdict === 'violated' && (await find(fuzzy, 'new')) === undefined ? old : undefined
}

const withoutRepairedFailure = (request: ModelRequest): ModelRequest => ({
  ...request,
  bounds: { ...request.bounds, repaired: true },
})

/** A refusal violates nothing, but release notes must mention it. */
function formatRefused(variant: Variant): string {
  const unknown = { old: findOwnRequests(variant, variant.from), new: findOwnRequests(variant.from, variant) }
  return Object.entries(unknown)
    .map(([version, ops]) => (ops.length === 0 ? '' : `; ${version} servers refuse ${ops.join(' and ')}`))
    .join('')
}

/** @param done collects the runs */
function objectionFinder(
  { options }: CheckPlan,
  { engine, signal, emit }: CheckContext,
  done: MixedRun[],
): FindObjection {
  const on = besideSpec(engine)
  return async (mixedRequests, rollout) => {
    const name = rollout === true ? 'every mix' : rollout
    for await (const run of runMixed(mixedRequests, rollout, { on, options, signal, emit, name })) {
      done.push(run)
      emit({ type: 'mixed run', name, run })
      if (!passes(run.result)) return run
    }
    return undefined
  }
}
