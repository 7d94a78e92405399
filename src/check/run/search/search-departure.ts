/**
 * The refinement check of `zoospec check`: searches for a "departure", a step of the machines that the proved abstract protocol
 * doesn't allow. A bug departs at once, but needs further faults to lose a write, so this search finds it at a smaller depth.
 */
import { amount } from '../../../base/text/format-numbers.js'
import type { Progress } from '../../engine/check-result.js'
import type { EngineOptions } from '../../engine/engine-options.js'
import { ModelSearch } from '../../larger-bounds/model-search.js'
import {
  type CompleteRun,
  fewWalks,
  firstStates,
  isBroken,
  maxServers,
  type Probe,
  scaledWalks,
  serversIn,
  type Subject,
} from '../../larger-bounds/probe.js'
import { cornersAround, moved, searchRangesOf } from '../../larger-bounds/search-ranges.js'
import type { Counterexample, ModelRequest } from '../../model/counterexample.js'
import { formatStates, refinementRule, refinements, type ProofComparison } from '../../proof/within-proof.js'
import { replay } from '../../replay/replay-counterexample.js'
import type { Engine } from '../context.js'
import { type ProbePool, probeAll } from './run-probes.js'
import { Search } from './search-models.js'
import { flagsToRepeat, shrinkViolation } from './smallest-bounds.js'

export interface DepartureSearch {
  /** Whether to explore without the small state limit, and to search the corners with more than random walks. */
  readonly isThorough: boolean
  /** Whether to search corners too: bounds that are large in one dimension and tiny in the others. */
  readonly hasCorners: boolean
  readonly options: EngineOptions
  readonly signal: AbortSignal
  readonly onProgress: (progress: Progress) => void
  /** Called with the part of the comparison that runs now. */
  readonly onProbe: (doing: string) => void
}

type Run = Omit<CompleteRun, 'result'>

/** Unless the search is thorough, it adds only seconds to a check of any size. */
const maxStates = 150_000
const maxFailoverStates = 30_000

const refined = (request: ModelRequest): ModelRequest => ({
  ...request,
  model: refinements.get(request.model)!,
})

/** Compares small bounds that include a failover, where most unsafe changes leave the proof. Returns a departure, if it finds one. */
export async function findDepartureInFailover(
  { request, model }: Run,
  pool: ProbePool,
): Promise<ProofComparison | undefined> {
  const subject = { request: refined(request), model }
  const probes = (searchRangesOf(model).failovers ?? [])
    .map((bounds) => firstStates(moved(request.bounds, bounds, model), maxFailoverStates))
    // Quorums may fix a larger number of servers, whose failovers are no longer small.
    .filter(({ bounds }) => serversIn(bounds) < maxServers)
  const found = (await probeAll(subject, probes, pool)).find(isBroken)
  return found?.broken?.violation.rule === refinementRule
    ? departed(found.broken, flagsToRepeat(subject, found))
    : undefined
}

/** @param run a run of `ensemble` or `reconfiguration` without a violation */
export async function searchDeparture(
  on: Engine,
  { request, model }: Run,
  search: DepartureSearch,
): Promise<ProofComparison> {
  const own = { request: refined(request), model }
  const pool = { on, workers: search.options.workers, signal: search.signal }
  search.onProbe(search.hasCorners ? 'within its bounds and in the corners' : 'within its bounds')
  const found = await (search.isThorough ? searchAll(own, pool, search) : sample(own, pool, search))
  return search.signal.aborted && found.verdict === 'within'
    ? { verdict: 'open', says: 'the comparison was interrupted' }
    : found
}

async function sample(
  subject: Subject,
  pool: ProbePool,
  { hasCorners }: DepartureSearch,
): Promise<ProofComparison> {
  const { request, model } = subject
  const corners = hasCorners ? cornersAround(request.bounds, model) : []
  const walks = corners.map(({ bounds }): Probe => ({
    method: 'walks',
    bounds,
    walks: scaledWalks(bounds, fewWalks),
  }))
  const outcomes = await probeAll(subject, [firstStates(request.bounds, maxStates), ...walks], pool)
  const [own, ...walked] = outcomes
  const found = outcomes.find(isBroken)
  if (found !== undefined) {
    const smallest = found === own ? found : await shrinkViolation(subject, found, pool)
    return departed(smallest.broken!, flagsToRepeat(subject, smallest))
  }
  const states = formatStates(own?.states ?? 0, own?.complete ?? false)
  const total = amount(walked.reduce((sum, each) => sum + each.walks, 0))
  const beyond = hasCorners
    ? `, and in ${total} random walks in ${walked.length} corners; --proof explores more`
    : ''
  return { verdict: 'within', says: `in ${states}${beyond}` }
}

async function searchAll(run: Run, pool: ProbePool, search: DepartureSearch): Promise<ProofComparison> {
  const { options, signal, onProgress, onProbe } = search
  const result = await pool.on.runCheck(run.request, { ...options, maxViolations: 1 }, onProgress, signal)
  if (result.violations[0] !== undefined) return departed(result.violations[0], '')
  const states = formatStates(result.distinct, result.exhausted)
  if (!result.exhausted) return { verdict: 'open', says: `only ${states} were explored` }
  if (!search.hasCorners) return { verdict: 'within', says: `in ${states}` }
  const model = new ModelSearch({ ...run, result: { ...result, verdict: 'holds' } }, { isThorough: true })
  const searched = await new Search([model], { ...pool, say: (_, doing) => onProbe(doing) }).run()
  const { broken, repeat = '', corners } = (await searched.finish()).get(model)!.ahead
  if (broken !== null) return departed(broken, repeat)
  const complete = corners.filter((each) => each.complete).length
  return {
    verdict: 'within',
    says: `in ${states}, and in ${corners.length} corners, ${complete} of them explored completely`,
  }
}

/** Classifies a counterexample. An unhandled packet or an exception is no departure, and leaves the verdict open. */
function departed(departure: Counterexample, flags: string): ProofComparison {
  const { steps, violation } = departure
  const step = `in step ${steps.length}${flags && ` with ${flags}`}: ${violation.found}`
  return violation.rule === refinementRule
    ? { verdict: 'leaves', says: step, departure }
    : { verdict: 'open', says: `the search ends ${step}` }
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
