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
const maxEarlier = 10

/** The kinds of faults so far, with what is known of each step after them, by its number. */
interface Company {
  readonly faults: readonly string[]
  readonly weights: number[]
  readonly walked: { taken: number; way?: string }[]
}

export class RareSteps {
  private readonly transitions: readonly string[]
  private readonly ways: readonly (readonly number[])[]
  private readonly companies = new Map<string, Company>()
  private company = this.after([])
  /** The places of the steps so far, and of those that the walk repeats. */
  private places: number[] = []
  private way: readonly number[] = []
  private chosen: readonly number[] = []
  private chosenPlace = 0
  private chosenFault: string | undefined

  /** @param earlier what earlier runs took; without any, all steps are alike */
  constructor(
    private readonly space: Space,
    private readonly earlier: WalkedSteps,
  ) {
    this.transitions = space.coverage().transitions.map(formatTransition)
    this.ways = Object.values(earlier).flatMap(({ way }) =>
      way === undefined ? [] : [way.split(' ').map(Number)],
    )
  }

  /** A walk begins. */
  begin(random: Random): void {
    this.company = this.after([])
    this.places = []
    this.way = []
    if (this.ways.length === 0 || random.below(4) === 0) return
    const way = this.ways[random.below(this.ways.length)]!
    this.way = way.slice(0, Math.max(0, way.length - random.below(maxEarlier)))
  }

  /** The place of the step that the walk repeats; undefined if it is free. */
  due(): number | undefined {
    return this.way[this.places.length]
  }

  /** How much the step that the space emits is preferred. */
  weight(): number {
    let weight = 0
    for (const number of this.numbers()) weight = Math.max(weight, this.weightOf(number))
    return weight
  }

  /** The step that the space emits is the walk's choice, unless a later one is. */
  choose(place: number): void {
    const { space } = this
    this.chosen = this.numbers()
    this.chosenPlace = place
    this.chosenFault = space.fault ? space.kinds[space.kind] : undefined
  }

  /** The walk takes its choice. */
  take(): void {
    this.places.push(this.chosenPlace)
    for (const number of this.chosen) {
      const walked = (this.company.walked[number] ??= { taken: 0 })
      if (++walked.taken <= maxRare) walked.way = shorterWay(walked.way, this.places.join(' '))!
    }
    const { faults } = this.company
    if (this.chosenFault !== undefined && !faults.includes(this.chosenFault))
      this.company = this.after([...faults, this.chosenFault].sort())
  }

  walked(): WalkedSteps {
    const steps: Record<string, WalkedStep> = {}
    for (const company of this.companies.values())
      company.walked.forEach((walked, number) => (steps[this.nameOf(number, company)] = walked))
    return addWalked([steps])
  }

  /** The numbers of a step's transitions, or of its kind if it has none. */
  private numbers(): readonly number[] {
    const taken = this.space.taken().filter((number) => number !== differenceMark)
    return taken.length > 0 ? taken : [this.transitions.length + this.space.kind]
  }

  private weightOf(number: number): number {
    const { weights } = this.company
    return (weights[number] ??= 1 / (1 + (this.earlier[this.nameOf(number, this.company)]?.taken ?? 0)))
  }

  private nameOf(number: number, { faults }: Company): string {
    const name = this.transitions[number] ?? this.space.kinds[number - this.transitions.length]!
    return faults.length === 0 ? name : `${name} after ${faults.join(', ')}`
  }

  private after(faults: readonly string[]): Company {
    const key = faults.join()
    const known = this.companies.get(key) ?? { faults, weights: [], walked: [] }
    this.companies.set(key, known)
    return known
  }
}
