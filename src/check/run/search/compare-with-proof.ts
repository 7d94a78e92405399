/**
 * The refinement check of `zoospec check`: whether the models `ensemble` and `reconfiguration` stay within their proved abstract
 * protocols. It yields the line `proof`.
 *
 * The verdict is `within`, `leaves` (a step, the "departure", has no abstract counterpart), or `open` (undecided). `plan.proof`
 * is the flag `--proof`, whereas `variant.proof` is a variant's own change of the abstract protocol (`zab`).
 */
import { refusedAxiom, refusedStep } from '../../../../spec/proof/meaning.js'
import { changedProtocol, listChanges } from '../../../../spec/proof/protocol.js'
import { zab } from '../../../../spec/proof/zab-lemmas.js'
import type { Progress } from '../../engine/check-result.js'
import type { CompleteRun } from '../../larger-bounds/probe.js'
import { changedMachines } from '../../model/model-options.js'
import { isOnApache } from '../../model/protocol.js'
import type { CheckPlan } from '../../plan/check-plan.js'
import { headlineOf } from '../../proof/format-proof.js'
import { hasComparedModel, refinements, type ProofComparison } from '../../proof/within-proof.js'
import type { CheckContext } from '../context.js'
import { withFixedServers } from '../run-scope.js'
import { departureOnPath, findDepartureInFailover, searchDeparture } from './search-departure.js'

/** The machines whose states are mapped to the abstract protocol. */
const mapped = ['server', 'leader', 'follower']

/** The search compares with the plain engine, because a step outside the proof counts even if the unchanged spec takes it too. */
const searchOf = (
  { request: { model: name } }: CompleteRun,
  { options }: CheckPlan,
  { signal, emit }: CheckContext,
) => ({
  options,
  signal,
  onProgress: (progress: Progress) => emit({ type: 'progress', name, progress }),
  onProbe: (doing: string) =>
    emit({ type: 'progress', name, progress: `comparing with the proof, ${doing}` }),
})

/**
 * Undefined for a run that says nothing about the proof.
 * @param run with the verdict of its larger bounds
 * @param known the result of an earlier comparison, which is not repeated
 */
export async function proofOf(
  run: CompleteRun,
  plan: CheckPlan,
  context: CheckContext,
  known: ProofComparison | undefined,
): Promise<ProofComparison | undefined> {
  if (isOnApache(run.request)) return undefined
  const found = await compareWithProof(run, plan, context, known)
  const changes = listChanges(zab, changedProtocol(zab, ownProofOf(run, plan)))
  return found && changes.length > 0 ? { ...found, changes } : found
}

/** The comparisons that guide the search: first of small failovers, and later of the variant's bounds and the corners. */
export async function compareEarly(
  run: CompleteRun,
  scope: 'failover' | 'corners',
  plan: CheckPlan,
  context: CheckContext,
): Promise<ProofComparison | undefined> {
  if (!isComparable(run, plan) || findObstacle(run, plan) !== undefined || plan.isShared) return undefined
  const searched = withOwnSize(run, plan)
  const { engine: on, signal } = context
  const search = { ...searchOf(run, plan, context), isThorough: false, hasCorners: true }
  if (scope === 'corners') return searchDeparture(on, searched, search)
  search.onProbe('in a failover')
  return findDepartureInFailover(searched, { on, workers: plan.options.workers, signal })
}

const withOwnSize = (run: CompleteRun, { variant }: CheckPlan): CompleteRun =>
  variant?.quorums === undefined ? run : withFixedServers(run)

/** Whether a variant changes something that the proof is about. */
const changesProof = (run: CompleteRun, plan: CheckPlan): boolean =>
  plan.variant !== undefined &&
  (ownProofOf(run, plan) !== undefined || changedMachines(plan.variant).some((id) => mapped.includes(id)))

function isComparable(run: CompleteRun, plan: CheckPlan): boolean {
  const { model, bounds } = run.request
  const isWanted =
    changesProof(run, plan) || plan.proof || (plan.variant === undefined && model === 'ensemble')
  return refinements.has(model) && isWanted && !('goal' in bounds) && !isOnApache(run.request)
}

/** Why a run can't be compared with the proof. */
function findObstacle(run: CompleteRun, plan: CheckPlan): string | undefined {
  if (['edits', 'overrides', 'static'].some((name) => run.request.bounds[name]))
    return 'the proof has no operator who changes the lists at a start'
  const protocol = changedProtocol(zab, ownProofOf(run, plan))
  const refusal = refusedAxiom(protocol) ?? refusedStep(protocol)
  return refusal && `its own proof is refused: ${refusal}`
}

/** A variant can change only the proof for fixed members. */
const ownProofOf = ({ request }: CompleteRun, { variant }: CheckPlan) =>
  request.model === 'reconfiguration' ? undefined : variant?.proof

async function compareWithProof(
  run: CompleteRun,
  plan: CheckPlan,
  context: CheckContext,
  known: ProofComparison | undefined,
): Promise<ProofComparison | undefined> {
  const { engine: on, host, signal, emit } = context
  const { request, result } = run
  const { variant, proof: isThorough, beyond } = plan
  const ownProof = ownProofOf(run, plan)
  const isChanged = changesProof(run, plan)
  if (!refinements.has(request.model)) {
    // If no model of the plan is compared, say so once, with the first model.
    const isUnchecked =
      isChanged && request.model === plan.requests[0]!.model && !hasComparedModel(plan.requests)
    return isUnchecked
      ? {
          verdict: 'open',
          says: 'only --model ensemble and --model reconfiguration are compared with the proof',
        }
      : undefined
  }
  if (!isComparable(run, plan)) return undefined
  const obstacle = findObstacle(run, plan)
  if (obstacle !== undefined) return { verdict: 'open', says: obstacle }
  // Even an interrupted check keeps this warning.
  if (known?.verdict === 'leaves' && result.violations.length === 0) return known
  const [violation] = result.violations
  if (result.verdict === 'failed' || plan.isShared || (violation === undefined && !result.exhausted))
    return isChanged || isThorough
      ? { verdict: 'open', says: 'the comparison with the proof follows a complete run in one process' }
      : undefined

  const hasCorners = violation === undefined && beyond && (variant !== undefined || isThorough)
  const search = { ...searchOf(run, plan, context), isThorough, hasCorners }
  const searched = withOwnSize(run, plan)
  if (violation !== undefined) {
    const shortest = isThorough ? await searchDeparture(on, searched, search) : undefined
    return shortest?.verdict === 'leaves' ? shortest : departureOnPath(on, violation)
  }
  const found = known && !isThorough ? known : await searchDeparture(on, searched, search)
  if (found.verdict !== 'within' || ownProof === undefined) return found

  // Staying within a protocol of one's own means nothing until that is proved.
  const { says } = found
  const within = `it stays within its own abstract protocol ${says}`
  if (!plan.proof) return { verdict: 'open', says: `${within}. --proof also proves that protocol` }
  const protocol = changedProtocol(zab, ownProof)
  const onProgress = (progress: string) => emit({ type: 'progress', name: 'prove', progress })
  const { proof, solver } = (await host.prove(protocol, { signal, onProgress })) ?? {}
  if (proof?.verdict === 'proved')
    return { verdict: 'within', says: `${says}. ${solver} has proved its own abstract protocol` }
  return {
    verdict: 'open',
    says: `${within}, but that is not proved: ${proof ? headlineOf(proof) : 'interrupted'}`,
  }
}
