/**
 * The refinement check of `zoospec check`: whether the models `ensemble` and `reconfiguration` stay within their proved abstract
 * protocols. It yields the line `proof`.
 *
 * The verdict is `within`, `leaves` (a step, the "departure", has no abstract counterpart), or `open` (undecided). `plan.proof`
 * is the flag `--proof`, whereas `variant.proof` is a variant's own change of the abstract protocol (`zab`).
 */
import { refusedAxiom, refusedStep } from '../../../spec/proof/meaning.js'
import { changedProtocol, listChanges } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import type { Progress } from '../../check/engine/check-result.js'
import type { Engine } from '../../check/io/engine.js'
import { departureOnPath, findDepartureInFailover, searchDeparture } from '../../check/io/search-departure.js'
import type { CompleteRun } from '../../check/io/search-larger-bounds.js'
import { changedMachines } from '../../check/model/model-options.js'
import { headlineOf } from '../../check/proof/format-proof.js'
import { hasComparedModel, refinements, type ProofComparison } from '../../check/proof/within-proof.js'
import { proveWithProgress } from '../prove/prove-command.js'
import type { Output } from '../terminal/output.js'
import { withFixedServers } from './check-larger-bounds.js'
import type { CheckedModel } from './check-part.js'
import type { CheckPlan } from './check-plan.js'

/** The machines whose states are mapped to the abstract protocol. */
const mapped = ['server', 'leader', 'follower']

interface ComparisonOptions {
  readonly on: Engine
  readonly plan: CheckPlan
  readonly output: Output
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
  return findDepartureInFailover(on, searched, signal)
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
  return refinements.has(model) && isWanted && !('goal' in bounds)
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
  comparisonOptions: ComparisonOptions,
): Promise<ProofComparison | undefined> {
  const { on, plan, output, signal, onProgress, onProbe, known } = comparisonOptions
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
  const { proof, solver } = (await proveWithProgress(protocol, undefined, output, signal)) ?? {}
  if (proof?.verdict === 'proved')
    return { verdict: 'within', says: `${says}. ${solver} has proved its own abstract protocol` }
  return {
    verdict: 'open',
    says: `${within}, but that is not proved: ${proof ? headlineOf(proof) : 'interrupted'}`,
  }
}

/** The exit code of `--proof`: 0 if the machines stay within the proof and a variant's change was exercised, otherwise 3. */
export function proofCodeOf(
  { proof, variant, json }: CheckPlan,
  models: readonly CheckedModel[],
  output: Output,
): number {
  if (!proof) return 0
  const isTested = variant === undefined || models.some(({ result }) => result.covered.exercised === true)
  if (!isTested && !json) output.write('--proof: the variant differs from the spec in no explored state\n')
  const verdicts = models.flatMap((each) => each.proof?.verdict ?? [])
  return isTested && verdicts.length > 0 && verdicts.every((each) => each === 'within') ? 0 : 3
}
