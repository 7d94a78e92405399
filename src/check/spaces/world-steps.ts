/**
 * Caches the world's possible steps. Each function is called once for the parts of the world that it reads; a state's steps
 * are combined from the results.
 */
import { canonical, deedOf } from '../values/canonical.js'
import type { WorldStep } from '../model/network.js'
import { Column, Pool } from '../values/int-tables.js'
import type { NetworkValues } from './network-values.js'
import { type AnyPart, RememberedPart } from './remembered-part.js'

/** Flags of a state: the goal holds, it may have no next step, and others. */
export const goalFlag = 1
export const endFlag = 2
export const overFlag = 4
export const lastTryFlag = 8
export const doneFlag = 16
export const enduresFlag = 32

/** A step of the world, with numbers for its values. */
export interface NumberedWorldStep {
  readonly code: number
  readonly kind: number
  readonly fault: boolean
  readonly repair: boolean
  readonly world: number
  readonly crashed: readonly number[]
  readonly cut: readonly (readonly [number, number])[]
  readonly events: readonly { readonly process: number; readonly event: number }[]
}

export class CachedWorldSteps {
  /** Flags ({@link goalFlag}, {@link endFlag}, {@link overFlag}, {@link lastTryFlag}, {@link doneFlag}, {@link enduresFlag}), count, then numbers in `steps`. */
  readonly entries = new Pool()
  readonly steps: NumberedWorldStep[] = []
  private readonly entryAt = new Column()
  private readonly stepNumbers = new Map<string, number>()
  private readonly parts: readonly RememberedPart[]

  constructor(private readonly tables: NetworkValues) {
    const { worldSteps } = tables.network
    const whole: AnyPart = { steps: worldSteps }
    const number = (step: WorldStep<unknown, unknown>) => this.numberOf(step)
    this.parts = (worldSteps.parts ?? [whole]).map((part) => new RememberedPart(part, tables, number))
  }

  /** The index of an overview's entry in `entries` (see `NetworkValues.overviewOf`). */
  of(overview: number): number {
    const known = this.entryAt.get(overview)
    if (known !== -1) return known
    const at = this.make(overview)
    this.entryAt.set(overview, at)
    return at
  }

  private make(overview: number): number {
    const { entries, tables } = this
    const steps = this.parts.flatMap((part) => part.of(overview))
    const at = entries.length
    entries.push(this.flagsOf(tables.worldIn(overview), tables.viewsIn(overview)))
    entries.push(steps.length)
    for (const step of steps) entries.push(step)
    return at
  }

  private flagsOf(world: unknown, views: readonly unknown[]): number {
    const { goal, mayEnd } = this.tables.network
    const excuse = goal?.excuse?.(world, views) ?? null
    return (
      (goal?.holds(world, views) ? goalFlag : 0) |
      (goal?.isDone?.(world, views) ? doneFlag : 0) |
      (mayEnd?.(world, views) ? endFlag : 0) |
      (goal?.endures?.(world, views) ? enduresFlag : 0) |
      (excuse === 'over' ? overFlag : excuse === 'last try' ? lastTryFlag : 0)
    )
  }

  private numberOf(step: WorldStep<unknown, unknown>): number {
    const { tables } = this
    const numbered = {
      code: tables.worldActions.intern(step.action),
      kind: tables.kinds.of(deedOf(step.action, step.isFault ? 'fault' : 'world')),
      fault: step.isFault,
      repair: step.isRepair ?? false,
      world: tables.worlds.intern(step.world),
      crashed: step.crashed,
      cut: step.cut,
      events: step.events.map(({ process, event }) => ({ process, event: tables.events.intern(event) })),
    }
    const text = canonical(numbered)
    const known = this.stepNumbers.get(text)
    if (known !== undefined) return known
    this.stepNumbers.set(text, this.steps.length)
    return this.steps.push(numbered) - 1
  }
}
