/**
 * The refinement check of `zoospec check`: searches for a "departure", a step of the machines that the proved abstract protocol
 * doesn't allow. A bug departs at once, but needs further faults to lose a write, so this search finds it at a smaller depth.
 */
import { amount } from '../../base/text/format-numbers.js'
import type { CheckResult, Progress } from '../engine/check-result.js'
import { cornersAround } from '../larger-bounds/corners.js'
import { listFailovers } from '../larger-bounds/leads.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import { formatStates, refinementRule, refinements, type ProofComparison } from '../proof/within-proof.js'
import { replay } from '../replay/replay-counterexample.js'
import type { CheckOptions, Engine } from './engine.js'
import { fewWalks, maxServers, oneThread, Prober } from './prober.js'
import type { CompleteRun } from './search-larger-bounds.js'
import { searchBeyond } from './variant-search.js'

export interface DepartureSearch {
  /** Whether to explore without the small state limit, and to search the corners with more than random walks. */
  readonly isThorough: boolean
  /** Whether to search corners too: bounds that are large in one dimension and tiny in the others. */
  readonly hasCorners: boolean
  readonly options: CheckOptions
  readonly signal: AbortSignal
  onProgress(progress: Progress): void
  /** Called with the part of the comparison that runs now. */
  onProbe(doing: string): void
}

/** Unless the search is thorough, it adds only seconds to a check of any size. */
const maxStates = 150_000
const maxFailoverStates = 30_000

const refined = (request: ModelRequest): ModelRequest => ({
  ...request,
  model: refinements.get(request.model)!,
})

/** Compares small bounds that include a failover, where most unsafe changes leave the proof. Returns a departure, if it finds one. */
export async function findDepartureInFailover(
  on: Engine,
  { request, model }: Omit<CompleteRun, 'result'>,
  signal: AbortSignal,
): Promise<ProofComparison | undefined> {
  const prober = new Prober(on, refined(request), model, signal)
  for (const bounds of listFailovers(request.bounds, model)) {
    // Quorums may fix a larger number of servers, whose failovers are no longer small.
    if (Number(bounds['servers']) >= maxServers) continue
    const probe = await prober.explore(bounds, { states: maxFailoverStates })
    if (probe.broken?.violation.rule === refinementRule)
      return departed(probe.broken, ` with ${prober.flagsFor(probe)}`.replace(/^ with $/, ''))
  }
  return undefined
}

/** @param run a run of `ensemble` or `reconfiguration` without a violation */
export async function searchDeparture(
  on: Engine,
  { request, model }: Omit<CompleteRun, 'result'>,
  search: DepartureSearch,
): Promise<ProofComparison> {
  const { isThorough, hasCorners, options, signal } = search
  const own = refined(request)
  const limits = isThorough ? { ...options, maxViolations: 1 } : { ...oneThread, states: maxStates }
  search.onProbe('within its bounds')
  const result = await on.runCheck(own, limits, (progress) => search.onProgress(progress), signal)
  if (result.violations[0] !== undefined) return departed(result.violations[0], '')
  const states = formatStates(result.distinct, result.exhausted)
  if (isCutShort(result, search)) return { verdict: 'open', says: `only ${states} were explored` }
  if (!hasCorners) return { verdict: 'within', says: `in ${states}` }

  search.onProbe('in the corners')
  const beyond = isThorough
    ? await inCorners(on, { request: own, model, result: { ...result, verdict: 'holds' } }, search)
    : await byWalks(
        new Prober(on, own, model, signal),
        cornersAround(own.bounds, model).map(({ bounds }) => bounds),
      )
  // A string describes a search that found nothing. Anything else is a final result.
  if (typeof beyond !== 'string') return beyond
  return signal.aborted
    ? { verdict: 'open', says: 'the search of corners was interrupted' }
    : { verdict: 'within', says: `in ${states}, and ${beyond}` }
}

const isCutShort = ({ exhausted, stopped }: CheckResult, { isThorough, signal }: DepartureSearch): boolean =>
  !exhausted && (isThorough || signal.aborted || stopped !== null)

async function inCorners(
  on: Engine,
  run: CompleteRun,
  search: DepartureSearch,
): Promise<ProofComparison | string> {
  const { options, signal } = search
  const onProbe = (doing: string, share?: number) =>
    search.onProbe(share === undefined ? doing : `${Math.floor(100 * share)} % done, ${doing}`)
  const { ahead } = await searchBeyond(on, run, {
    workers: options.workers,
    signal,
    isThorough: true,
    onProbe,
  })
  const { broken, repeat, corners } = ahead
  if (broken !== null) return departed(broken, ` with ${repeat}`)
  return `in ${corners.length} corners, ${corners.filter(({ complete }) => complete).length} of them explored completely`
}

async function byWalks(
  prober: Prober,
  corners: Parameters<Prober['walk']>[0],
): Promise<ProofComparison | string> {
  const probes = await prober.walk(corners, fewWalks)
  const found = probes.find(({ broken }) => broken !== null)
  if (found === undefined)
    return `in ${amount(probes.reduce((sum, { walks }) => sum + walks, 0))} random walks in ${probes.length} corners; --proof explores more`
  const smallest = await prober.fewestFlags(found)
  return departed(smallest.broken!, ` with ${prober.flagsFor(smallest)}`)
}

/** Classifies a counterexample. An unhandled packet or an exception is no departure, and leaves the verdict open. */
function departed(departure: Counterexample, where: string): ProofComparison {
  const { steps, violation } = departure
  return violation.rule === refinementRule
    ? { verdict: 'leaves', says: `in step ${steps.length}${where}: ${violation.found}`, departure }
    : { verdict: 'open', says: `the search ends in step ${steps.length}${where}: ${violation.found}` }
}

/** Follows the path of a violation, which costs no search. */
export async function departureOnPath(on: Engine, counterexample: Counterexample): Promise<ProofComparison> {
  const { steps, violation } = replay(counterexample, await on.replayable(refined(counterexample.request)))
  return violation?.rule === refinementRule
    ? { verdict: 'leaves', says: `in step ${steps.length} of the counterexample: ${violation.found}` }
    : {
        verdict: 'open',
        says: `the counterexample stays within the proof, which doesn't cover its violation of ${counterexample.violation.rule}`,
      }
}
