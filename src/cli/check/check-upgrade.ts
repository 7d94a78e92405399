/** `zoospec check --upgrade`, and the line `upgrade` of a default check: a variant beside servers of the old version. */
import type { Variant } from '../../../spec/variants/variant.js'
import { amount } from '../../base/text/format-numbers.js'
import type { CheckResult } from '../../check/engine/check-result.js'
import type { Verdict } from '../../check/engine/verdict.js'
import { besideSpec } from '../../check/io/beside-spec.js'
import type { Engine } from '../../check/io/engine.js'
import { oneThread } from '../../check/io/prober.js'
import { formatSmallCorners } from '../../check/larger-bounds/format-larger-bounds.js'
import {
  findLargest,
  isDecided,
  type SmallRun,
  smallStates,
} from '../../check/larger-bounds/small-corners.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { changedMachines, ownChecks } from '../../check/model/model-options.js'
import { describeRequest } from '../../check/report/bounds-in-words.js'
import { formatBounds } from '../../check/report/format-counterexample.js'
import { progressLine } from '../../check/report/progress-line.js'
import { rulesOfOneOrder } from '../../check/upgrade/mixed-checks.js'
import { findOwnRequests, findShortRun, replicasOption } from '../../check/upgrade/replicated-parts.js'
import { fixesLeader, type Rollout } from '../../check/upgrade/rollout.js'
import { findUnmixedMachines, findUnreachedTransitions } from '../../check/upgrade/unmixed-parts.js'
import { withUntested } from '../../check/upgrade/untested-code.js'
import {
  adviseOn,
  type FindObjection,
  formatHarm,
  formatPlace,
  type MixedRun,
  namesOrder,
  type UpgradeAdvice,
} from '../../check/upgrade/upgrade-advice.js'
import {
  isOfReplicas,
  planTrials,
  smallTrials,
  type Trial,
  withBounds,
} from '../../check/upgrade/upgrade-trials.js'
import { specMachines } from '../../check/variants/spec-machines.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'
import type { ShownRuns } from './shown-runs.js'

/** The limit of a default check's run, which adds only seconds. */
const sampleStates = 50_000
const corner = { ...oneThread, states: smallStates }
const walks = { ...oneThread, walk: true, states: 12_000 }

const aboutPackets =
  'a server treats an unknown packet as Apache does: it closes a handshake, exits where DIFF, TRUNC or SNAP is due, and ignores it later'

const passes = ({ verdict }: CheckResult): boolean =>
  ['holds', 'not exercised', 'found nothing'].includes(verdict)

function withRollout(request: ModelRequest, upgrade: Rollout): ModelRequest {
  const { bounds } = withBounds(request, { lagging: false, ...(fixesLeader(upgrade) && { symmetry: false }) })
  return { ...request, bounds: { ...bounds, upgrade } }
}

/** The plan's runs whose models can mix versions. */
const mixableIn = ({ requests }: CheckPlan, { models }: Engine): readonly ModelRequest[] =>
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
  for (const trial of smallTrials(request, variant)) {
    const small = withRollout(trial.request, true)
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

export interface CheckedUpgrade {
  readonly verdict: Verdict
  readonly advice: UpgradeAdvice
}

/** Explores every mix, and with `--verbose` prints a line for each run. The run that decides gets the summary and the counterexample. */
export async function checkUpgrade(
  on: Engine,
  plan: CheckPlan,
  shown: ShownRuns,
  output: Output,
  signal: AbortSignal,
): Promise<CheckedUpgrade> {
  const variant = plan.variant!
  const { replicas } = plan.upgrade!
  const requests = changedMachines(variant).length === 0 ? [] : mixableIn(plan, on)
  const models = on.models.filter(({ name }) => requests.some(({ model }) => model === name))
  const unmixed = findUnmixedMachines(variant, [...models, replicasOption])
  const open = (says: string, verdict: Verdict = 'unfinished'): CheckedUpgrade => ({
    verdict,
    advice: { verdict: 'not known', says },
  })
  if (requests.length + replicas.length === 0)
    return open(unmixed ?? 'no model of this check mixes versions of a changed machine')

  if (requests.some(({ bounds }) => bounds['lagging'] === true))
    output.aside.write(
      '--lagging applies only without old servers: mixed ensembles start before the first election\n',
    )
  const done: MixedRun[] = []
  const find = objectionFinder(besideSpec(on), plan, output, signal, done)
  const onTree = replicas.map((request) => ({ request, isWalk: false }))
  const repaired = await findRepairedReplay(onTree, variant, find)
  const trials = [
    ...onTree.map((trial) =>
      trial === repaired?.trial ? { ...trial, request: withoutRepairedFailure(trial.request) } : trial,
    ),
    ...(requests.length === 0 ? [] : planTrials(requests, models, variant, plan.upgrade!)),
  ]
  const broken = await find(trials, true)
  const everyMix = done.filter(({ request }) => request.bounds['upgrade'] === true)
  // The tree's runs can't show that a change of the broadcast is exercised.
  const main = everyMix.filter((run) => requests.length === 0 || !isOfReplicas(run))
  const decisive = broken ?? repaired ?? main.find(({ result }) => result.verdict === 'holds') ?? main[0]!
  const findUnreached = () =>
    findUnreachedTransitions(
      variant,
      specMachines,
      done.map((run) => run.result.covered),
      models.length > 0 ? models : [{ never: [] }],
    )

  async function decide(): Promise<CheckedUpgrade> {
    const { result } = decisive
    const findUnmixed = () => unmixed ?? findShortRun(variant, replicas) ?? findUnreached().unmixed
    if (decisive === repaired) {
      const [missing, alone] = [findUnmixed(), `with old servers alone, ${formatHarm(repaired)}`]
      const says = `upgrade in any order, but compare the trees afterwards: ${alone}`
      const sentence =
        'old servers fail to replay some snapshots, so upgrade in any order, and compare the trees afterwards.'
      return missing
        ? open(`${missing}, and ${alone}`, 'violated')
        : { verdict: 'violated', advice: { verdict: 'old servers fail', says, sentence } }
    }
    if (result.verdict === 'violated') {
      const withdraw = (part: string) => open(`${part}, and in some mix, ${formatHarm(decisive)}`, 'violated')
      // Even after a stop of all servers, an unmixed machine may fail on the old disks.
      if (unmixed !== undefined) return withdraw(unmixed)
      const advice = await adviseOn(decisive, trials, variant, find)
      const missing = namesOrder(advice) ? findUnmixed() : undefined
      return missing ? withdraw(missing) : { verdict: 'violated', advice }
    }
    if (result.verdict === 'not exercised')
      return open('the variant differs from the spec in no explored mix', result.verdict)
    if (result.verdict !== 'holds') return open(formatHarm(decisive), result.verdict)
    const largest = everyMix
      .filter((run) => run.result.verdict === 'holds' && run.request.model === decisive.request.model)
      .reduce((a, b) => (b.result.distinct > a.result.distinct ? b : a))
    const restarts = requests.length === 0 || trials.some(({ request }) => request.bounds['crashes'])
    const says = `every mix holds in ${formatPlace(largest.request)}, and no other run found a violation${restarts ? ', also after a rollback' : ', but no server restarts in these bounds'}${formatRefused(variant)}`
    const missing = findUnmixed()
    const sentence = `any order is safe: upgrade the servers one at a time${restarts ? ', and roll them back if you need to' : ''}${formatRefused(variant)}.`
    return missing ? open(missing) : { verdict: 'holds', advice: { verdict: 'any order', says, sentence } }
  }

  const decided = await decide()
  for (const { request, result } of everyMix.filter((each) => each !== decisive && !each.trial.isSmall))
    if (plan.json) await shown.show(request, result, {})
    else shown.add(request, result)
  const own = [variant, variant.from].flatMap((each) =>
    each
      ? [...ownChecks(each).map(({ rule }) => rule), ...((requests.length > 0 && each.replaces) || [])]
      : [],
  )
  const notJudged = [...new Set([...own, ...rulesOfOneOrder(variant)])]
  const { assumed, neverRan } = findUnreached()
  const checked = { ...decided, advice: withUntested(decided.advice, neverRan, done) }
  const assumes =
    [
      ...(assumed > 0 && namesOrder(checked.advice)
        ? [`changed transitions that no mix reaches (${assumed}) are as safe as the same change elsewhere`]
        : []),
      ...(repaired ? ['a mix may fail at a restart in the same way as old servers do on their own'] : []),
      ...(replicas.length > 0 ? [replicasOption.assumes] : []),
      ...(requests.length > 0 ? [aboutPackets] : []),
    ].join('; ') + ". Bytes and file formats aren't modelled"
  if (plan.verbose && !plan.json) output.write('\n')
  await shown.show(decisive.request, decisive.result, { upgrade: checked.advice, assumes, notJudged })
  return checked
}

/** The run in which old servers alone fail to replay over a fuzzy snapshot, if new ones alone don't. */
async function findRepairedReplay(
  trials: readonly Trial[],
  { from }: Variant,
  find: FindObjection,
): Promise<MixedRun | undefined> {
  if (from?.machines['recovery'] === undefined) return undefined
  const fuzzy = trials.filter(({ request }) => request.bounds['fuzzy'])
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
  on: Engine,
  { options, json, verbose }: CheckPlan,
  output: Output,
  signal: AbortSignal,
  done: MixedRun[],
): FindObjection {
  const line = progressLine(output.aside, () => performance.now())
  const listsRuns = verbose && !json
  return async (trials, rollout) => {
    const name = rollout === true ? 'every mix' : rollout
    const small = new Map<string, SmallRun[]>(trials.map(({ request }) => [request.model, []]))
    for (const trial of trials) {
      const smallRuns = small.get(trial.request.model)!
      if (trial.isSmall && isDecided(trial.request.bounds, smallRuns)) continue
      const request = withRollout(trial.request, rollout)
      line.say(name, describeRequest(trial.request))
      const ran = await on.runCheck(
        request,
        trial.isWalk ? walks : trial.isCorner ? corner : options,
        (progress) => line.show(request.model, progress),
        signal,
      )
      line.clear()
      const isAtLimit =
        trial.isCorner &&
        ran.verdict === 'unfinished' &&
        !ran.inSpec &&
        !signal.aborted &&
        ran.distinct >= corner.states
      const result: CheckResult = isAtLimit ? { ...ran, verdict: 'found nothing' } : ran
      done.push({ trial, request, result })
      if (trial.isSmall && passes(result)) {
        smallRuns.push({ bounds: trial.request.bounds, complete: !isAtLimit })
        continue
      }
      const bounds = formatBounds(
        Object.fromEntries(Object.entries(trial.request.bounds).filter(([, value]) => value)),
      )
      const effort = trial.isWalk
        ? 'random walks'
        : `${isAtLimit ? 'the first ' : ''}${amount(result.distinct)} states`
      if (listsRuns)
        output.write(`${name}: ${result.verdict} in ${[request.model, ...bounds].join(', ')}; ${effort}\n`)
      if (!passes(result)) return done.at(-1)
    }
    for (const [model, runs] of listsRuns ? small : [])
      for (const [, explored] of formatSmallCorners({ small: findLargest(runs) }, model))
        output.write(`${name}: no violation in ${model}, in ${explored}\n`)
    return undefined
  }
}
