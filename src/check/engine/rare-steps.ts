/**
 * Steers the model checker's random walks towards steps that earlier runs rarely took. Steps are counted by transition, and by
 * the kinds of faults that preceded it in the walk. All walks prefer rare steps, and three of four first replay a path to one.
 * Such a path (`way`) is a list of positions: for each step, which of the state's successors was taken.
 *
 * The walker calls `begin` for each walk. While the `Space` (the model's cursor) emits a state's successors one by one, it
 * calls `weight` and perhaps `choose`. Then it calls `take`. A step runs transitions of the spec's machines, and has a
 * kind. A fault is a step such as a crash.
 */
import type { Random } from '../../base/random/random.js'
import {
  addWalked,
  maxRare,
  shorterWay,
  type WalkedStep,
  type WalkedSteps,
} from '../../base/shards/walked-steps.js'
import { differenceMark } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import type { Space } from '../model/space.js'

/** A replay stops a random number of steps before the path's end, fewer than this. */
const maxDroppedSteps = 10

/** The statistics for one set of preceding kinds of faults. Both arrays are indexed by the transition's number. */
interface FaultGroup {
  readonly faults: readonly string[]
  readonly weights: number[]
  /** How often this run took the transition, and the shortest path to it, as positions separated by spaces. */
  readonly walked: { taken: number; way?: string }[]
}

export class RareSteps {
  private readonly transitions: readonly string[]
  private readonly rarePaths: readonly (readonly number[])[]
  private readonly groups = new Map<string, FaultGroup>()
  /** The group for the kinds of faults that the current walk has had so far. */
  private group = this.groupFor([])
  /** The path of the current walk so far. */
  private positions: number[] = []
  /** The path that the current walk replays. */
  private replayedPath: readonly number[] = []
  /** The candidate for the next step: its transitions, its position, and its kind if it is a fault. */
  private chosenTransitions: readonly number[] = []
  private chosenPosition = 0
  private chosenFault: string | undefined

  /** @param earlier the counts of earlier runs; without any, all steps have the same weight */
  constructor(
    private readonly space: Space,
    private readonly earlier: WalkedSteps,
  ) {
    this.transitions = space.coverage().transitions.map(formatTransition)
    this.rarePaths = Object.values(earlier).flatMap(({ way }) =>
      way === undefined ? [] : [way.split(' ').map(Number)],
    )
  }

  /** Starts a walk, and chooses the path to replay, if any. */
  begin(random: Random): void {
    this.group = this.groupFor([])
    this.positions = []
    this.replayedPath = []
    if (this.rarePaths.length === 0 || random.below(4) === 0) return
    const way = this.rarePaths[random.below(this.rarePaths.length)]!
    this.replayedPath = way.slice(0, Math.max(0, way.length - random.below(maxDroppedSteps)))
  }

  /** The position of the successor that the replay takes next; undefined once the replay is over. */
  positionToReplay(): number | undefined {
    return this.replayedPath[this.positions.length]
  }

  /** The weight of the successor that the space is emitting: that of its rarest transition. */
  weight(): number {
    let weight = 0
    for (const number of this.transitionNumbers()) weight = Math.max(weight, this.weightOf(number))
    return weight
  }

  /** Remembers the successor that the space is emitting as the walk's candidate. A later call replaces it. */
  choose(position: number): void {
    const { space } = this
    this.chosenTransitions = this.transitionNumbers()
    this.chosenPosition = position
    this.chosenFault = space.fault ? space.kinds[space.kind] : undefined
  }

  /**
   * Counts the last candidate as taken. The first `maxRare` times that a transition is taken, the shortest path to it is
   * kept. A new kind of fault moves the rest of the walk to another group.
   */
  take(): void {
    this.positions.push(this.chosenPosition)
    for (const number of this.chosenTransitions) {
      const walked = (this.group.walked[number] ??= { taken: 0 })
      if (++walked.taken <= maxRare) walked.way = shorterWay(walked.way, this.positions.join(' '))!
    }
    const { faults } = this.group
    if (this.chosenFault !== undefined && !faults.includes(this.chosenFault))
      this.group = this.groupFor([...faults, this.chosenFault].sort())
  }

  /** The counts and paths of this run, for later runs. `addWalked` keeps only the paths of the rarest steps. */
  walked(): WalkedSteps {
    const steps: Record<string, WalkedStep> = {}
    for (const group of this.groups.values())
      group.walked.forEach((walked, number) => (steps[this.nameOf(number, group)] = walked))
    return addWalked([steps])
  }

  /**
   * The numbers of a step's transitions. A step without any counts by its kind, and kinds are numbered after all
   * transitions. `differenceMark` is a marker in the space's list, and no transition.
   */
  private transitionNumbers(): readonly number[] {
    const taken = this.space.taken().filter((number) => number !== differenceMark)
    return taken.length > 0 ? taken : [this.transitions.length + this.space.kind]
  }

  private weightOf(number: number): number {
    const { weights } = this.group
    return (weights[number] ??= 1 / (1 + (this.earlier[this.nameOf(number, this.group)]?.taken ?? 0)))
  }

  private nameOf(number: number, { faults }: FaultGroup): string {
    const name = this.transitions[number] ?? this.space.kinds[number - this.transitions.length]!
    return faults.length === 0 ? name : `${name} after ${faults.join(', ')}`
  }

  private groupFor(faults: readonly string[]): FaultGroup {
    const key = faults.join()
    const known = this.groups.get(key) ?? { faults, weights: [], walked: [] }
    this.groups.set(key, known)
    return known
  }
}
