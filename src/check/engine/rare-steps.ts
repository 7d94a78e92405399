/**
 * Leads random walks to the steps that earlier runs took seldom. A step is a transition with the kinds of faults before it.
 * Three of four walks begin like one that took a rare step, and all choose rare steps more often.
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

/** A walk leaves a way up to so many steps before its end. */
const maxDroppedSteps = 10

/** The kinds of faults so far, with what is known of each step after them, by its number. */
interface FaultGroup {
  readonly faults: readonly string[]
  readonly weights: number[]
  readonly walked: { taken: number; way?: string }[]
}

export class RareSteps {
  private readonly transitions: readonly string[]
  private readonly rarePaths: readonly (readonly number[])[]
  private readonly groups = new Map<string, FaultGroup>()
  private group = this.groupFor([])
  /** The places of the steps so far, and of those that the walk repeats. */
  private positions: number[] = []
  private way: readonly number[] = []
  private chosen: readonly number[] = []
  private chosenPosition = 0
  private chosenFault: string | undefined

  /** @param earlier what earlier runs took; without any, all steps are alike */
  constructor(
    private readonly space: Space,
    private readonly earlier: WalkedSteps,
  ) {
    this.transitions = space.coverage().transitions.map(formatTransition)
    this.rarePaths = Object.values(earlier).flatMap(({ way }) =>
      way === undefined ? [] : [way.split(' ').map(Number)],
    )
  }

  /** A walk begins. */
  begin(random: Random): void {
    this.group = this.groupFor([])
    this.positions = []
    this.way = []
    if (this.rarePaths.length === 0 || random.below(4) === 0) return
    const way = this.rarePaths[random.below(this.rarePaths.length)]!
    this.way = way.slice(0, Math.max(0, way.length - random.below(maxDroppedSteps)))
  }

  /** The place of the step that the walk repeats; undefined if it is free. */
  positionToReplay(): number | undefined {
    return this.way[this.positions.length]
  }

  /** How much the step that the space emits is preferred. */
  weight(): number {
    let weight = 0
    for (const number of this.transitionNumbers()) weight = Math.max(weight, this.weightOf(number))
    return weight
  }

  /** The step that the space emits is the walk's choice, unless a later one is. */
  choose(position: number): void {
    const { space } = this
    this.chosen = this.transitionNumbers()
    this.chosenPosition = position
    this.chosenFault = space.fault ? space.kinds[space.kind] : undefined
  }

  /** The walk takes its choice. */
  take(): void {
    this.positions.push(this.chosenPosition)
    for (const number of this.chosen) {
      const walked = (this.group.walked[number] ??= { taken: 0 })
      if (++walked.taken <= maxRare) walked.way = shorterWay(walked.way, this.positions.join(' '))!
    }
    const { faults } = this.group
    if (this.chosenFault !== undefined && !faults.includes(this.chosenFault))
      this.group = this.groupFor([...faults, this.chosenFault].sort())
  }

  walked(): WalkedSteps {
    const steps: Record<string, WalkedStep> = {}
    for (const group of this.groups.values())
      group.walked.forEach((walked, number) => (steps[this.nameOf(number, group)] = walked))
    return addWalked([steps])
  }

  /** The numbers of a step's transitions, or of its kind if it has none. */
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
