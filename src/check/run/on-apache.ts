/**
 * Checks a change of the broadcast on Apache's protocol, which is the spec without some of zoospec's repairs
 * (`spec/variants/apache.ts`). A change can be safe only because of a repair, or unsafe only because of one.
 */
import { apacheBehaviour, repairsOffInBase } from '../../../spec/variants/apache.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { isBroken, type Probe, type Subject } from '../larger-bounds/probe.js'
import { rangesAround } from '../larger-bounds/search-ranges.js'
import { type Counterexample, type ModelRequest, nothingBroken } from '../model/counterexample.js'
import { keyOf } from '../model/findings.js'
import { changedMachines } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { replay } from '../replay/replay-counterexample.js'
import { describeRequest } from '../report/bounds-in-words.js'
import { namesServers } from '../upgrade/mixed-requests.js'
import { besideSpec } from './beside-spec.js'
import type { CheckContext, Engine } from './context.js'
import { isPass } from './decide-verdict.js'
import { describeRun } from './describe-run.js'
import type { ApacheResult, ApacheRun, CheckReport } from './evidence.js'
import { type ProbePool, probeAll } from './search/run-probes.js'
import { resultOf } from './upgrade/run-mixed.js'

/** These limits keep the runs within a fifth of a default check's time. */
const [maxOwnStates, maxRangeStates, walks] = [250_000, 40_000, 150]

/** A repair acts when a role ends, so the walks have more elections and faults than a variant usually asks for. */
const walkedBounds = { servers: 3, epochs: 3, transactions: 3, crashes: 2, partitions: 2, snapshots: 1 }

/** The limit of the search that confirms a repair as the cause of a violation. */
const confirmingStates = 350_000

const without = (request: ModelRequest, repairs: readonly string[]): ModelRequest => ({
  ...request,
  bounds: { ...request.bounds, without: repairs.join(',') },
})

const canUndo = ({ models }: Engine, { model }: ModelRequest): boolean =>
  models.some(({ name, undoesRepairs }) => name === model && undoesRepairs)

/** Whether the repairs of the broadcast can matter to a variant. */
const changesBroadcast = (variant: Variant): boolean =>
  variant.quorums !== undefined ||
  changedMachines(variant).some((id) => ['server', 'leader', 'follower', 'learner-handler'].includes(id))

/** Undefined if there is nothing to say about Apache's protocol. @param onSpec the report on zoospec's */
export async function checkOnApache(
  onSpec: CheckReport,
  plan: CheckPlan,
  context: CheckContext,
): Promise<ApacheResult | undefined> {
  const { variant } = plan
  if (variant === undefined || !changesBroadcast(variant)) return undefined
  if (!plan.apache || plan.isShared) {
    const reason = plan.apache ? 'a run with --shard skips it' : '--no-apache skips it'
    return isPass(onSpec) ? { kind: 'not checked', reason } : undefined
  }
  if (isPass(onSpec)) {
    const exercised = onSpec.models.filter(({ result }) => result.covered.exercised)
    return repeatOnApache(
      variant,
      exercised.map(({ request }) => request),
      plan,
      context,
    )
  }
  const found = onSpec.models.find(({ result }) => result.verdict === 'violated')?.result.violations[0]
  // A known bug is meant to violate its rules.
  return found && variant.forbidden.length === 0 ? findCausingRepair(found, plan, context) : undefined
}

const announce = (request: ModelRequest, { emit }: CheckContext): void =>
  emit({ type: 'progress', name: 'apache', progress: describeRequest(request) })

/** @param passed the runs in which the variant has passed on the spec, the main one first */
async function repeatOnApache(
  variant: Variant,
  passed: readonly ModelRequest[],
  plan: CheckPlan,
  context: CheckContext,
): Promise<ApacheResult> {
  const { options, beyond } = plan
  const { engine: on, signal } = context
  const own = passed.filter((request) => canUndo(on, request)).map((each) => without(each, repairsOffInBase))
  if (own.length === 0)
    return { kind: 'not checked', reason: 'no model of this check can run without the repairs' }
  const limits = {
    checkpoint: undefined,
    resume: false,
    ...(beyond && !options.walk && { states: maxOwnStates }),
  }
  const runs: ApacheRun[] = []
  const isOpen = () => !signal.aborted && runs.every(({ result }) => result.violations.length === 0)
  for (const request of own) {
    if (!isOpen()) break
    announce(request, context)
    runs.push({
      request,
      result: await besideSpec(on).runCheck(request, { ...options, ...limits }, () => {}, signal),
    })
  }
  const request = own.find(({ model }) => model === 'ensemble')
  if (request && beyond && isOpen()) {
    const subject = { request, model: on.models.find(({ name }) => name === request.model)! }
    const pool: ProbePool = {
      on: besideSpec(on),
      workers: options.workers,
      signal,
      onProbe: ({ probe }) => announce({ ...request, bounds: probe.bounds }, context),
    }
    const broken = (await probeAll(subject, planProbes(variant, subject), pool)).find(isBroken)
    if (broken) runs.push({ request: broken.broken!.request, result: resultOf(broken) })
  }
  const last = runs.at(-1)
  const found = last?.result.violations[0]
  if (found) {
    const repairs = await findNeededRepairs(on, found)
    return {
      kind: 'needs repairs',
      repairs,
      broken: await describeRun({ ...last, additions: {} }, plan, context),
    }
  }
  return signal.aborted
    ? { kind: 'not checked', reason: 'the check was interrupted' }
    : { kind: 'passes', runs }
}

function planProbes(variant: Variant, { request: { bounds }, model }: Subject): readonly Probe[] {
  const fixed = namesServers(variant) && { servers: bounds['servers']! }
  const range = rangesAround(bounds, model)[0]!
  return [
    {
      method: 'range',
      bounds: { ...range.bounds, ...fixed },
      to: { ...range.to, ...fixed },
      states: maxRangeStates,
    },
    { method: 'walks', bounds: { ...bounds, ...walkedBounds, ...fixed }, walks },
  ]
}

/**
 * Whether the steps of a counterexample still lead to its violation if the servers lack exactly these repairs. Searching for a goal
 * again could take minutes, so it counts as unreachable if the steps have the same results.
 */
async function recurs(on: Engine, found: Counterexample, repairs: readonly string[]): Promise<boolean> {
  const walk = await on.replayable(without(found.request, repairs))
  const { violation, differs, diverged } = replay({ ...found, violation: nothingBroken }, walk, false)
  if (found.violation.kind === 'goal') return differs === null && diverged === null
  return (
    violation !== null && [violation, ...walk.broken()].some((each) => keyOf(each) === keyOf(found.violation))
  )
}

/** Restores one repair after the other, and returns those that prevent the violation. Empty if the spec has it too. */
async function findNeededRepairs(on: Engine, found: Counterexample): Promise<readonly string[]> {
  let needed = repairsOffInBase
  for (const repair of repairsOffInBase) {
    const others = needed.filter((each) => each !== repair)
    if (await recurs(on, found, others)) needed = others
  }
  return needed
}

/** Looks for a repair without which a violation on the spec disappears. Undefined if there is none. */
async function findCausingRepair(
  found: Counterexample,
  { options }: CheckPlan,
  context: CheckContext,
): Promise<ApacheResult | undefined> {
  const { engine: on, signal } = context
  if (!canUndo(on, found.request) || !(await recurs(on, found, []))) return undefined
  const limits = { walk: false, workers: 1, checkpoint: undefined, resume: false, states: confirmingStates }
  for (const repair of Object.keys(apacheBehaviour)) {
    if (await recurs(on, found, [repair])) continue
    // Other steps may still lead to a violation.
    const request = without(found.request, [repair])
    announce(request, context)
    const result = await besideSpec(on).runCheck(request, { ...options, ...limits }, () => {}, signal)
    // A goal is checked only at the end of a search.
    const isDeepEnough =
      result.exhausted || (found.violation.kind !== 'goal' && result.depth > found.steps.length)
    if (result.violations.length === 0 && isDeepEnough)
      return { kind: 'caused by repair', repair, request, result }
    // The verdict is known already, so it waits for only one search that runs into its limit.
    if (result.distinct >= confirmingStates) break
  }
  return undefined
}
