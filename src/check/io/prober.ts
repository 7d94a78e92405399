/**
 * Runs probes for `variant-search.ts` and `search-departure.ts`. A probe is a short model-checking run of a variant (a user's
 * change of the spec) at other bounds, such as more servers. If it finds a violation, the prober shrinks the bounds to the fewest
 * flags that reproduce it. Limits count states or random walks, not time, so results are deterministic.
 */
import type { CoverageSummary } from '../coverage/coverage.js'
import { isExercised } from '../coverage/untested-parts.js'
import type { CheckResult } from '../engine/check-result.js'
import { type Bounds, flagsBeyond, isIncluded, keyOfBounds } from '../larger-bounds/raise-bounds.js'
import type { ExploredCorner } from '../larger-bounds/reached-bounds.js'
import type { SearchBudget } from '../larger-bounds/search-budget.js'
import { isDecided, smallStates } from '../larger-bounds/small-corners.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import { InputError } from '../model/input-error.js'
import type { ModelOption } from '../model/model-options.js'
import { replay } from '../replay/replay-counterexample.js'
import type { Engine } from './engine.js'
import { usualDepth } from './walk-space.js'

/** The result of a probe. `complete` means that it explored every state. */
export interface ProbeResult {
  readonly bounds: Bounds
  /** Distinct states, or random walks; the other is 0. */
  readonly states: number
  readonly walks: number
  /** Whether the walks are the slices of a guided one. */
  readonly guided?: boolean
  /** Whether the budget has ended the walks early. */
  readonly isCut?: boolean
  /** Whether it belongs to the search of the small corners. */
  readonly isSmall?: true
  readonly complete: boolean
  readonly covered: CoverageSummary
  readonly broken: Counterexample | null
}

/** With several workers, the states explored before a limit would vary from run to run. */
export const oneThread = { workers: 1, seed: 1, walk: false, resume: false, maxViolations: 1 }
/** Most sample bugs show within so many walks in their corner. */
export const fewWalks = 20
/** Enough walks to see whether a variant differs. */
export const firstWalks = 100
/** The most distinct states of one probe. Symmetry compares 24 renamings of each state of four servers. */
const maxStates = ({ servers }: Bounds): number => (Number(servers) > 3 ? 40_000 : smallStates)
/** The state limit of a probe during shrinking, unless the original probe needed more. */
const quickStates = 25_000
/** With more servers, symmetry makes each state too slow for a probe. */
export const maxServers = 4

export function probeOf(bounds: Bounds, result: CheckResult): ProbeResult {
  const { distinct, exhausted, covered, violations, inSpec } = result
  const complete = exhausted && inSpec === undefined
  return { bounds, states: distinct, walks: 0, complete, covered, broken: violations[0] ?? null }
}

export const isBroken = ({ broken }: ProbeResult): boolean => broken !== null

/** The probes of a corner as one row of the report. */
export const summarize = (bounds: Bounds, probes: readonly ProbeResult[]): ExploredCorner => ({
  bounds,
  complete: probes.some(({ complete }) => complete),
  states: Math.max(0, ...probes.map(({ states }) => states)),
  walks: Math.max(0, ...probes.map(({ walks, guided }) => (guided ? 0 : walks))),
  guidedSteps: Math.max(0, ...probes.map(({ walks, guided }) => (guided ? walks * usualDepth : 0))),
  differs: probes.some(({ covered }) => covered.exercised),
  violates: probes.find(isBroken)?.broken?.violation.rule ?? null,
})

export class Prober {
  /** @param request names the variant, and has its own bounds: those that the user asked for */
  constructor(
    private readonly engine: Engine,
    private readonly request: ModelRequest,
    private readonly model: ModelOption,
    private readonly signal: AbortSignal,
    private readonly budget: SearchBudget = { states: Infinity, walkSteps: Infinity },
  ) {}

  /** Explores the states of some bounds, up to the limit. */
  async explore(
    bounds: Bounds,
    { stop = this.signal, states = maxStates(bounds) } = {},
  ): Promise<ProbeResult> {
    const signal = AbortSignal.any([this.signal, stop])
    const options = { ...oneThread, states: Math.min(states, this.budget.states) }
    const run = (at: Bounds) =>
      this.engine.runCheck({ ...this.request, bounds: at }, options, () => {}, signal)
    // A variant may tell servers apart only in larger ensembles. Symmetry fails or is refused there, and the variant isn't to blame.
    const plain = this.withoutReductions(bounds)
    if (flagsBeyond(plain, bounds) === '') return probeOf(bounds, await run(bounds))
    const result = await run(bounds).catch((error: unknown) => {
      if (!(error instanceof InputError)) throw error
    })
    return probeOf(bounds, result === undefined || result.verdict === 'failed' ? await run(plain) : result)
  }

  /** Explores the combinations that fit, in their order, until one has a violation. */
  async exploreSmall(
    combinations: readonly Bounds[],
    earlier: readonly ProbeResult[],
    stop: AbortSignal,
  ): Promise<readonly ProbeResult[]> {
    const own = { bounds: this.request.bounds, complete: true }
    const probes: ProbeResult[] = []
    for (const bounds of combinations) {
      if (stop.aborted || this.signal.aborted || probes.some(isBroken)) break
      if (isDecided(bounds, [own, ...probes])) continue
      const same = earlier.find((each) => each.complete && keyOfBounds(each.bounds) === keyOfBounds(bounds))
      probes.push({ ...(same ?? (await this.explore(bounds, { stop }))), isSmall: true })
    }
    return probes
  }

  /** Explores each bounds that no complete run includes, until one has a violation. Together, they get the states of two runs. */
  async exploreInTurn(
    all: readonly Bounds[],
    earlier: readonly ProbeResult[],
    { states, stop, onBegin }: { states: number; stop: AbortSignal; onBegin: (bounds: Bounds) => void },
  ): Promise<readonly ProbeResult[]> {
    const probes: ProbeResult[] = []
    let left = 2 * states
    for (const bounds of all) {
      if (left <= 0 || stop.aborted || this.signal.aborted || probes.some(isBroken)) break
      const explored = [this.request, ...[...earlier, ...probes].filter(({ complete }) => complete)]
      if (explored.some((each) => isIncluded(bounds, each.bounds))) continue
      onBegin(bounds)
      probes.push(await this.explore(bounds, { stop, states: Math.min(states, left) }))
      left -= probes.at(-1)!.states
    }
    return probes
  }

  /** Takes the first walks of `--walk` at each bounds in turn, until one finds a violation. */
  async walk(
    all: readonly Bounds[],
    usual: number,
    { stop = this.signal, guided = false } = {},
  ): Promise<readonly ProbeResult[]> {
    const signal = AbortSignal.any([this.signal, stop])
    const requests = all.map((bounds) => ({ ...this.request, bounds: this.withoutReductions(bounds) }))
    // Walks of more than five servers seldom meet a known state, and take five times as long.
    const walks = all.map(({ servers }) => (Number(servers) > 5 ? Math.ceil(usual / 5) : usual))
    const probes: ProbeResult[] = []
    const maxSteps = this.budget.walkSteps
    for await (const { met, covered, isCut = false } of this.engine.walkEach(requests, {
      walks,
      guided,
      maxSteps,
      signal,
    })) {
      const [first] = met
      const taken = first === undefined ? walks[probes.length]! : first.walk + 1
      const broken = first?.counterexample ?? null
      probes.push({
        bounds: all[probes.length]!,
        states: 0,
        walks: taken,
        guided,
        isCut,
        complete: false,
        covered,
        broken,
      })
      if (broken !== null) break
    }
    return probes
  }

  /** Shrinks a violation's bounds towards the variant's own. Prefers breadth-first search to walks, for a shortest path. */
  async fewestFlags(found: ProbeResult): Promise<ProbeResult> {
    // Smaller bounds would need almost as many states, so the user would wait for the verdict several times.
    if (found.states > 2 * smallStates) return found
    const isError = ({ broken }: ProbeResult) => broken?.violation.kind === 'error'
    const reproduces = (probe: ProbeResult) => probe.broken !== null && isError(probe) === isError(found)
    const preferSearch = async (probe: ProbeResult) => {
      if (probe.walks === 0 || Number(probe.bounds['servers'] ?? 0) > maxServers) return probe
      const explored = await this.explore(await this.boundsOfPath(probe), { states: quickStates })
      return reproduces(explored) ? explored : probe
    }
    const start = await preferSearch(found)
    const smallest = await this.shrinkBounds(start, reproduces)
    return smallest === start ? smallest : preferSearch(smallest)
  }

  /** Shrinks the bounds at which the variant behaves differently from the spec. */
  nearestDifference(found: ProbeResult): Promise<ProbeResult> {
    return this.shrinkBounds(found, ({ covered }) => covered.exercised === true && isExercised(covered))
  }

  /** The flags that repeat a violation, when they are added to the command. */
  flagsFor({ broken, walks, guided }: ProbeResult): string {
    return `${flagsBeyond(broken!.request.bounds, this.request.bounds)}${walks > 0 ? ' --walk' : ''}${guided ? ' --guided' : ''}`
  }

  /** The lowest bounds, down to the variant's own, in which a violation's path can be taken. */
  private async boundsOfPath({ bounds, broken }: ProbeResult): Promise<Bounds> {
    if (broken === null || broken.violation.kind !== 'invariant') return bounds
    const fits = async (lower: Bounds) => {
      const walk = await this.engine.replayable({ ...this.request, bounds: this.withoutReductions(lower) })
      return replay(broken, walk, false).violation?.rule === broken.violation.rule
    }
    let smallest = bounds
    for (const [name, own] of Object.entries(this.request.bounds).filter(([name]) => name !== 'servers'))
      for (const value of valuesBefore(own, smallest[name]!)) {
        if (!(await fits({ ...smallest, [name]: value }))) continue
        smallest = { ...smallest, [name]: value }
        break
      }
    return smallest
  }

  /** Greedily moves each bound towards the variant's own while the result reproduces. Lowering comes first: it makes the rest cheap. */
  private async shrinkBounds(
    found: ProbeResult,
    reproduces: (probe: ProbeResult) => boolean,
  ): Promise<ProbeResult> {
    const own = this.request.bounds
    const all = Object.entries(own)
    const below = all.filter(([name, value]) => found.bounds[name]! < value)
    const moves: readonly (readonly Bounds[])[] = [
      ...all.map(([name, from]) =>
        valuesBefore(from, found.bounds[name]!).map((value) => ({ [name]: value })),
      ),
      [Object.fromEntries(below.filter(([name]) => name !== 'servers'))],
      [Object.fromEntries(below.filter(([name]) => name === 'servers'))],
    ]
    let smallest = found
    for (const changes of moves) {
      const candidates = changes
        .map((change) => ({ ...smallest.bounds, ...change }))
        .filter((bounds) => flagsBeyond(bounds, smallest.bounds) !== '' && !isIncluded(bounds, own))
      smallest = (await this.findProbe(reproduces, candidates, found)) ?? smallest
    }
    return smallest
  }

  private async findProbe(
    reproduces: (probe: ProbeResult) => boolean,
    all: readonly Bounds[],
    { states, walks, guided = false }: ProbeResult,
  ): Promise<ProbeResult | undefined> {
    if (walks > 0)
      return (await this.walk(all, Math.max(guided ? 0 : firstWalks, 2 * walks), { guided })).find(reproduces)
    for (const bounds of all) {
      if (this.signal.aborted) break
      const limit = Math.min(maxStates(bounds), Math.max(quickStates, 2 * states))
      const probe = await this.explore(bounds, { states: limit })
      if (reproduces(probe)) return probe
    }
    return undefined
  }

  private withoutReductions(bounds: Bounds): Bounds {
    const { bounds: options } = this.model
    return Object.fromEntries(
      Object.entries(bounds).map(([name, value]) => [name, options[name]?.reduces ? false : value]),
    )
  }
}

/** The candidates for shrinking a bound: from `own` up to, but excluding, `found`. */
function valuesBefore(own: Bounds[string], found: Bounds[string]): readonly Bounds[string][] {
  if (found <= own) return []
  if (typeof own !== 'number') return [own]
  return Array.from({ length: Number(found) - own }, (_, more) => own + more)
}
