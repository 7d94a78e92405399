/** Shrinks the bounds at which a probe has found something towards a variant's own, so that few flags repeat it. */
import { isDifferent } from '../../larger-bounds/model-search.js'
import {
  firstStates,
  maxServers,
  type ProbeResult,
  type Probe,
  scaledWalks,
  serversIn,
  someWalks,
  statesFor,
  type Subject,
} from '../../larger-bounds/probe.js'
import {
  type Bounds,
  countChanges,
  flagsBeyond,
  isIncluded,
  withoutReductions,
} from '../../larger-bounds/raise-bounds.js'
import { replay } from '../../replay/replay-counterexample.js'
import { type ProbePool, probeAll } from './run-probes.js'

/** The state limit of a probe here, unless the original probe needed more. */
const quickStates = 25_000

/** Prefers a breadth-first search to walks, for a shortest path. */
export async function shrinkViolation(
  subject: Subject,
  found: ProbeResult,
  pool: ProbePool,
): Promise<ProbeResult> {
  // Smaller bounds would need almost as many states, so the user would wait for the verdict several times.
  if (found.states > 2 * statesFor({})) return found
  const isError = ({ broken }: ProbeResult) => broken?.violation.kind === 'error'
  const reproduces = (outcome: ProbeResult) => outcome.broken !== null && isError(outcome) === isError(found)
  const preferSearch = async (outcome: ProbeResult): Promise<ProbeResult> => {
    if (outcome.walks === 0 || serversIn(outcome.bounds) > maxServers) return outcome
    const probe = firstStates(await boundsOfPath(subject, outcome, pool), quickStates)
    return (await probeAll(subject, [probe], pool)).find(reproduces) ?? outcome
  }
  const start = await preferSearch(found)
  const smallest = await shrink(subject, start, reproduces, pool)
  return smallest === start ? smallest : preferSearch(smallest)
}

/** Shrinks the bounds at which the variant behaves differently from the spec. */
export const shrinkDifference = (
  subject: Subject,
  found: ProbeResult,
  pool: ProbePool,
): Promise<ProbeResult> => shrink(subject, found, isDifferent, pool)

/** The flags that repeat a violation, when they are added to the command. */
export const flagsToRepeat = ({ request }: Subject, { broken, walks, guided }: ProbeResult): string =>
  `${flagsBeyond(broken!.request.bounds, request.bounds)}${walks > 0 ? ' --walk' : ''}${guided ? ' --guided' : ''}`

/** The lowest bounds, down to the variant's own, in which a violation's path can be taken. */
async function boundsOfPath(
  { request, model }: Subject,
  { bounds, broken }: ProbeResult,
  { on }: ProbePool,
): Promise<Bounds> {
  if (broken?.violation.kind !== 'invariant') return bounds
  const fits = async (lower: Bounds) => {
    const walk = await on.replayable({ ...request, bounds: withoutReductions(lower, model) })
    return replay(broken, walk, false).violation?.rule === broken.violation.rule
  }
  let smallest = bounds
  for (const [name, own] of Object.entries(request.bounds).filter(([name]) => name !== 'servers'))
    for (const value of valuesBefore(own, smallest[name]!)) {
      if (!(await fits({ ...smallest, [name]: value }))) continue
      smallest = { ...smallest, [name]: value }
      break
    }
  return smallest
}

/** Greedily moves each bound towards the variant's own while the outcome reproduces. Lowering comes first: it makes the rest cheap. */
async function shrink(
  subject: Subject,
  found: ProbeResult,
  reproduces: (outcome: ProbeResult) => boolean,
  pool: ProbePool,
): Promise<ProbeResult> {
  const own = subject.request.bounds
  const all = Object.entries(own)
  const below = all.filter(([name, value]) => found.bounds[name]! < value)
  const moves: readonly (readonly Bounds[])[] = [
    ...all.map(([name, from]) => valuesBefore(from, found.bounds[name]!).map((value) => ({ [name]: value }))),
    [Object.fromEntries(below.filter(([name]) => name !== 'servers'))],
    [Object.fromEntries(below.filter(([name]) => name === 'servers'))],
  ]
  let smallest = found
  for (const changes of moves)
    for (const change of changes) {
      const bounds = { ...smallest.bounds, ...change }
      if (countChanges(bounds, smallest.bounds) === 0 || isIncluded(bounds, own)) continue
      const smaller = (await probeAll(subject, [probeLike(found, bounds)], pool)).find(reproduces)
      smallest = smaller ?? smallest
      if (smaller) break
    }
  return smallest
}

/** A probe of the same kind at other bounds, with twice the effort. */
function probeLike({ states, walks, guided = false }: ProbeResult, bounds: Bounds): Probe {
  if (walks === 0) return firstStates(bounds, Math.min(statesFor(bounds), Math.max(quickStates, 2 * states)))
  return {
    method: 'walks',
    bounds,
    walks: Math.max(guided ? 0 : scaledWalks(bounds, someWalks), 2 * walks),
    guided,
  }
}

/** The candidates for shrinking a bound: from `own` up to, but excluding, `found`. */
function valuesBefore(own: Bounds[string], found: Bounds[string]): readonly Bounds[string][] {
  if (found <= own) return []
  if (typeof own !== 'number') return [own]
  return Array.from({ length: Number(found) - own }, (_, more) => own + more)
}
