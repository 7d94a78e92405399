/**
 * The liveness check of `sweep.ts`: every state must have a path without faults to the model's goal. The answer depends on the
 * bounds, because the goal requires all writes that they allow, and a state without elections left is excused. So each pair of
 * elections and writes is checked, with as many crashes as are complete. One backward search serves 30 pairs, with a bit for each.
 */
import type { NetworkSpace } from '../spaces/network-space.js'
import { doneFlag, excuseIn, goalFlag } from '../spaces/world-steps.js'
import { Pool } from '../values/int-tables.js'

/** A number of elections, writes and crashes, in the order of `expenses`. */
export type Used = readonly number[]

export const isWithin = (inner: Used, outer: Used): boolean => inner.every((count, at) => count <= outer[at]!)

/** The states that have used the same expenses. Their numbers run from `from` up to, but excluding, `to`. */
export interface Cell {
  readonly used: Used
  readonly from: number
  readonly to: number
}

const [elections, writes, crashes] = [0, 1, 2]
const boundsAtOnce = 30

/** For the states of one cell, the bits of the bounds that include them, and of those whose elections or writes they have used up. */
interface CellBits {
  readonly inside: number
  readonly noElection: number
  readonly noWrite: number
}

export class SweptGoals {
  /** For each state, its flags while elections and writes are left, and its flags once they are spent. */
  private readonly flags = new Pool()
  /** The steps that are no faults, as pairs of states. */
  private readonly steps = new Pool()
  private readonly passed: Used[] = []

  /** @param smallest the goal is not required below these bounds */
  constructor(
    private readonly space: NetworkSpace,
    private readonly smallest: Used,
  ) {}

  /** Records the loaded state, under the next number. */
  addState(): void {
    this.flags.push(this.space.goalFlags(false))
    this.flags.push(this.space.goalFlags(true))
  }

  addStep(from: number, to: number): void {
    this.steps.push(from)
    this.steps.push(to)
  }

  /** A point to which {@link reset} returns. */
  mark(): readonly [number, number] {
    return [this.flags.length, this.steps.length]
  }

  reset(mark: readonly [number, number]): void {
    ;[this.flags.length, this.steps.length] = mark
  }

  holdAt(bounds: Used): boolean {
    return this.passed.some(
      (each) =>
        each[elections] === bounds[elections] && each[writes] === bounds[writes] && isWithin(bounds, each),
    )
  }

  /** Checks the bounds that have become complete. Returns the first at which the goal fails, or null. */
  check(cells: readonly Cell[]): Used | null {
    const complete = new Set(cells.map(({ used }) => used.join()))
    const open = cells
      .map(({ used }) => used)
      .filter((used) => !complete.has(used.with(crashes, used[crashes]! + 1).join()))
      .filter((used) => isWithin(this.smallest, used) && !this.holdAt(used))
      .sort((a, b) => a[elections]! + a[writes]! - b[elections]! - b[writes]!)
    for (let at = 0; at < open.length; at += boundsAtOnce) {
      const some = open.slice(at, at + boundsAtOnce)
      const failed = this.space.plain.goal === undefined ? null : this.findFailure(cells, some)
      if (failed !== null) return failed
      this.passed.push(...some)
    }
    return null
  }

  private findFailure(cells: readonly Cell[], all: readonly Used[]): Used | null {
    const flags = this.flags.words
    const bitsOf = (matches: (bounds: Used) => boolean) =>
      all.reduce((bits, bounds, at) => (matches(bounds) ? bits | (1 << at) : bits), 0)
    const bits = cells.map(({ used }): CellBits => {
      const inside = bitsOf((bounds) => isWithin(used, bounds))
      const spentIn = (expense: number) => inside & bitsOf((bounds) => bounds[expense] === used[expense])
      return { inside, noElection: spentIn(elections), noWrite: spentIn(writes) }
    })
    const forEachState = (visit: (state: number, bits: CellBits) => void) =>
      cells.forEach(({ from, to }, at) => {
        for (let state = from; state < to; state++) visit(state, bits[at]!)
      })
    // A state passes at some bounds if it has their bit. It inherits the bits of `inherits` from its successors.
    const passes = new Int32Array(this.flags.length / 2)
    const inherits = new Int32Array(passes.length)
    let served = this.space.plain.goal!.isDone === undefined ? -1 : 0

    forEachState((state, { inside, noWrite }) => {
      const [left, spent] = [flags[2 * state]!, flags[2 * state + 1]!]
      inherits[state] = inside
      passes[state] =
        (left & goalFlag ? inside & ~noWrite : 0) | (spent & (goalFlag | doneFlag) ? noWrite : 0)
      if (spent & doneFlag) served |= noWrite
    })
    this.spread(passes, inherits)

    const excuse = (state: number, flags: number, bounds: number): void => {
      const reason = excuseIn(flags)
      if (reason === 'last try') inherits[state]! |= bounds
      else if (reason !== null && bounds & ~passes[state]!) {
        passes[state]! |= bounds
        this.space.waivedInWalks.add(reason)
      }
    }
    inherits.fill(0)
    forEachState((state, { inside, noElection }) => {
      excuse(state, flags[2 * state]!, inside & ~noElection)
      excuse(state, flags[2 * state + 1]!, noElection)
    })
    this.spread(passes, inherits)

    const firstOf = (failing: number): Used => all[31 - Math.clz32(failing & -failing)]!
    for (const [at, { used, from, to }] of cells.entries())
      for (let state = from; state < to; state++) {
        const failing = bits[at]!.inside & ~passes[state]!
        if (failing !== 0) return firstOf(failing).with(crashes, used[crashes]!)
      }
    return all.find((_, at) => (served & (1 << at)) === 0) ?? null
  }

  /** Most steps lead to a later state, so a backward scan carries a bit over many steps at once. */
  private spread(passes: Int32Array, inherits: Int32Array): void {
    const { words, length } = this.steps
    for (let news = -1; news !== 0;) {
      news = 0
      for (let at = length - 2; at >= 0; at -= 2) {
        const from = words[at]!
        const more = passes[words[at + 1]!]! & inherits[from]! & ~passes[from]!
        passes[from]! |= more
        news |= more
      }
    }
  }
}
