/**
 * The unit of the search at larger bounds. A probe is one short run on one thread, described as data. Its limits count states or
 * walks, not time, so its outcome is the same on every machine.
 */
import type { CoverageSummary } from '../coverage/coverage.js'
import type { CheckResult } from '../engine/check-result.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'
import type { ModelOption } from '../model/model-options.js'
import { type Bounds, isIncluded } from './raise-bounds.js'

/** What is probed: a model with a variant, and the bounds that the user asked for. */
export interface Subject {
  readonly request: ModelRequest
  readonly model: Pick<ModelOption, 'name' | 'bounds'>
}

/** A run that has explored all states within its own bounds. */
export interface CompleteRun extends Subject {
  readonly model: ModelOption
  readonly result: CheckResult
}

export type Probe = { readonly bounds: Bounds } &
  /** The walks of `--walk`, numbered from `first` up to `walks`. If they are guided, each continues the one before. */
  (
    | {
        readonly method: 'walks'
        readonly walks: number
        readonly first?: number
        readonly guided?: boolean
        readonly maxSteps?: number
      }
    /** The first states in breadth-first order. */
    | { readonly method: 'states'; readonly states: number }
    /** All bounds from `bounds` to `to` that have at most so many states. */
    | { readonly method: 'range'; readonly to: Bounds; readonly states: number }
    /** The bounds of `next`, and then those above each complete one, until all runs together have so many states. */
    | {
        readonly method: 'climb'
        readonly next: readonly Bounds[]
        readonly states: number
        readonly goesOn: boolean
      }
  )

/** What a probe has shown at one set of bounds. */
export interface ProbeResult {
  readonly bounds: Bounds
  readonly method: Probe['method']
  /** Distinct states, or walks. The other is 0. */
  readonly states: number
  readonly walks: number
  readonly guided?: boolean
  /** Whether the limit of steps has ended the walks early. */
  readonly isCut?: boolean
  /** Whether every state was explored. */
  readonly complete: boolean
  readonly covered: CoverageSummary
  readonly broken: Counterexample | null
  /** Present for a plain exploration. */
  readonly result?: CheckResult
}

export const isBroken = ({ broken }: ProbeResult): boolean => broken !== null

export const serversIn = ({ servers = 0 }: Bounds): number => Number(servers)

/** With more servers, symmetry makes each state too slow to explore. */
export const maxServers = 4

/** The usual limit of an exploration. Symmetry compares 24 renamings of each state of four servers. */
export const statesFor = (bounds: Bounds): number => (serversIn(bounds) < maxServers ? 100_000 : 40_000)

/** Most sample bugs show within the first number of walks, and the second tells whether a variant differs from the spec. */
export const [fewWalks, someWalks, manyWalks] = [20, 100, 600]

/** Walks of more than five servers seldom meet a known state, and take five times as long. */
export const scaledWalks = (bounds: Bounds, walks: number): number =>
  serversIn(bounds) > 5 ? Math.ceil(walks / 5) : walks

export const firstStates = (bounds: Bounds, states = statesFor(bounds)): Probe => ({
  method: 'states',
  bounds,
  states,
})

/** The completely explored bounds that no others include. */
export function findLargest(outcomes: readonly ProbeResult[]): readonly Bounds[] {
  const all = outcomes.flatMap(({ complete, broken, bounds }) => (complete && !broken ? [bounds] : []))
  const isCovered = (at: number, by: Bounds, other: number) =>
    isIncluded(all[at]!, by) && (other < at || !isIncluded(by, all[at]!))
  return all.filter((_, at) => !all.some((by, other) => isCovered(at, by, other)))
}
