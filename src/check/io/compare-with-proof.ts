/**
 * The refinement check of `zoospec check`: whether the models `ensemble` and `reconfiguration` stay within their proved abstract
 * protocols. It yields the line `proof`.
 *
 * The verdict is `within`, `leaves` (a step, the "departure", has no abstract counterpart), or `open` (undecided). `plan.proof`
 * is the flag `--proof`, whereas `variant.proof` is a variant's own change of the abstract protocol (`zab`).
 */
import { refusedAxiom, refusedStep } from '../../../spec/proof/meaning.js'
import { changedProtocol, listChanges, type Protocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import type { Progress } from '../engine/check-result.js'
import type { Engine } from './engine.js'
import { departureOnPath, findDepartureInFailover, searchDeparture } from './search-departure.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import { changedMachines } from '../model/model-options.js'
import { headlineOf } from '../proof/format-proof.js'
import type { Proof } from '../proof/prove.js'
import { hasComparedModel, refinements, type ProofComparison } from '../proof/within-proof.js'
import { type PlannedCheck, withFixedServers } from './planned-check.js'

/** The machines whose states are mapped to the abstract protocol. */
const mapped = ['server', 'leader', 'follower']

export interface ComparisonOptions {
  readonly on: Engine
  readonly plan: PlannedCheck
  /** Proves a variant's own abstract protocol. Undefined if that was interrupted. */
  readonly prove: (
    protocol: Protocol,
  ) => Promise<{ readonly proof: Proof; readonly solver: string } | undefined>
  readonly signal: AbortSignal
  readonly onProgress: (progress: Progress) => void
  readonly onProbe: (doing: string) => void
  /** The result of an earlier comparison, which is not repeated. */
  readonly known?: ProofComparison | undefined
}

/** Undefined for a run that says nothing about the proof. @param run with the verdict of its larger bounds */
export async function proofOf(
  run: CompleteRun,
  options: ComparisonOptions,
): Promise<ProofComparison | undefined> {
  const found = await compareWithProof(run, options)
  const changes = listChanges(zab, changedProtocol(zab, ownProofOf(run, options.plan)))
  return found && changes.length > 0 ? { ...found, changes } : found
}

/** The comparisons that guide the search: first of small failovers, and later of the variant's bounds and the corners. */
export async function compareEarly(
  run: CompleteRun,
  scope: 'failover' | 'corners',
  { on, plan, signal, onProgress, onProbe }: ComparisonOptions,
): Promise<ProofComparison | undefined> {
  if (!isComparable(run, plan) || findObstacle(run, plan) !== undefined || plan.isShared) return undefined
  const searched = withOwnSize(run, plan)
  if (scope === 'corners') {
    const search = { isThorough: false, hasCorners: true, options: plan.options, signal, onProgress, onProbe }
    return searchDeparture(on, searched, search)
  }
  onProbe('in a failover')
  return findDepartureInFailover(searched, { on, workers: plan.options.workers, signal })
}

const withOwnSize = (run: CompleteRun, { variant }: PlannedCheck): CompleteRun =>
  variant?.quorums === undefined ? run : withFixedServers(run)

/** Whether a variant changes something that the proof is about. */
const changesProof = (run: CompleteRun, plan: PlannedCheck): boolean =>
  plan.variant !== undefined &&
  (ownProofOf(run, plan) !== undefined || changedMachines(plan.variant).some((id) => mapped.includes(id)))

function isComparable(run: CompleteRun, plan: PlannedCheck): boolean {
  const { model, bounds } = run.request
  const isWanted =
    changesProof(run, plan) || plan.proof || (plan.variant === undefined && model === 'ensemble')
  return refinements.has(model) && isWanted && !('goal' in bounds)
}

/** Why a run can't be compared with the proof. */
function findObstacle(run: CompleteRun, plan: PlannedCheck): string | undefined {
  if (['edits', 'overrides', 'static'].some((name) => run.request.bounds[name]))
    return 'the proof has no operator who changes the lists at a start'
  const protocol = changedProtocol(zab, ownProofOf(run, plan))
  const refusal = refusedAxiom(protocol) ?? refusedStep(protocol)
  return refusal && `its own proof is refused: ${refusal}`
}

/** A variant can change only the proof for fixed members. */
const ownProofOf = ({ request }: CompleteRun, { variant }: PlannedCheck) =>
  request.model === 'reconfiguration' ? undefined : variant?.proof

async function compareWithProof(
  run: CompleteRun,
  comparisonOptions: ComparisonOptions,
): Promise<ProofComparison | undefined> {
  const { on, plan, prove, signal, onProgress, onProbe, known } = comparisonOptions
  const { request, result } = run
  const { variant, proof: isThorough, beyond, options } = plan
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
  const search = { isThorough, hasCorners, options, signal, onProgress, onProbe }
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
  const { proof, solver } = (await prove(protocol)) ?? {}
  if (proof?.verdict === 'proved')
    return { verdict: 'within', says: `${says}. ${solver} has proved its own abstract protocol` }
  return {
    verdict: 'open',
    says: `${within}, but that is not proved: ${proof ? headlineOf(proof) : 'interrupted'}`,
  }
}
