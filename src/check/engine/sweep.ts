/**
 * Explores a model at many bounds of elections, writes and crashes in one search, which visits each state once.
 *
 * The model doesn't count these three expenses. The sweep keeps the counts beside the states instead, and calls the states that
 * have used the same numbers a cell. It explores a cell with the steps that cost nothing, and defers the others. Once the cells
 * below another one are complete, their deferred steps lead into it. The cheapest such cell comes next.
 *
 * A state that has used fewer crashes can do all that the same state can after more, so the second isn't visited. That is not true
 * of elections and writes: a spare election can hide a hang, and the goal requires every write.
 */
import { expenses } from '../model/network.js'
import type { NetworkSpace } from '../spaces/network-space.js'
import { mix } from '../values/fingerprint.js'
import { PairTable, Pool } from '../values/int-tables.js'
import { type Cell, isWithin, SweptGoals, type Used } from './sweep-goals.js'

export interface SweepOptions {
  /** The smallest and the largest bounds. Below the smallest, the goal is not required. */
  readonly from: Used
  readonly to: Used
  /** A cell is given up when it has more states than this, together with the cells below it. */
  readonly states: number
  /** Whether states with different numbers of crashes are kept apart, as a plain run does. */
  readonly isExact?: boolean
}

export interface Swept {
  /** The bounds within which all states were explored and all goals hold, each with its number of states. */
  readonly complete: readonly { readonly used: Used; readonly states: number }[]
  /** All states that were visited. */
  readonly states: number
  /** Bounds at which something is wrong. A plain run there tells what, with a shortest counterexample. */
  readonly suspect: Used | null
  /** The first bounds at which a variant has differed from the spec. */
  readonly difference: Used | null
}

interface OpenedCell extends Cell {
  to: number
  /** For each expense, the states that have such a step. */
  readonly deferred: readonly Pool[]
}

/** The cost of a step that is no expense. */
const free = -1
const noState = -1
/** The number of expanded states between two calls of `mustStop`. */
const batchSize = 256

const keyOf = (used: Used): string => used.join()
const changed = (used: Used, expense: number, by: number): Used => used.with(expense, used[expense]! + by)

/** @param mustStop ends the search early. It is called every few milliseconds, unless a step of the model never returns */
export function sweep(space: NetworkSpace, options: SweepOptions, mustStop: () => boolean): Swept {
  // A model that starts empty has a first election, which counts towards no bound.
  const shifted = (used: Used, sign: number) => changed(used, 0, sign * space.extraElections)
  const boundsFor = (used: Used) => shifted(used, -1).map((count, at) => Math.max(count, options.from[at]!))
  const own = { ...options, from: shifted(options.from, 1), to: shifted(options.to, 1) }
  const { complete, states, suspect, difference } = new Sweep(space, own, mustStop).run()
  return {
    complete: complete.map((each) => ({ ...each, used: shifted(each.used, -1) })),
    states,
    suspect: suspect && boundsFor(suspect),
    difference: difference && boundsFor(difference),
  }
}

class Sweep {
  private readonly cells = new Map<string, OpenedCell>()
  private readonly visited = new PairTable()
  private readonly rows = new Pool()
  private readonly goals: SweptGoals
  /** The states of the complete cells and the current one. Their numbers are consecutive. */
  private count = 0
  private visits = 0
  private expanded = noState
  private salt = mix(0, 0, 0)
  private isSuspect = false
  private isStopped = false
  private difference: Used | null = null

  constructor(
    private readonly space: NetworkSpace,
    private readonly options: SweepOptions,
    private readonly mustStop: () => boolean,
  ) {
    this.goals = new SweptGoals(space, options.from)
  }

  run(): Swept {
    const suspect = this.findSuspect()
    const { from } = this.options
    const complete = [...this.cells.values()]
      .filter(({ used }) => isWithin(from, used) && this.goals.holdAt(used))
      .map(({ used }) => ({ used, states: this.statesWithin(used) }))
    return { complete, states: this.visits, suspect, difference: this.difference }
  }

  private findSuspect(): Used | null {
    const ready: Used[] = [expenses.map(() => 0)]
    // Goals are checked whenever the states have doubled, so that a hang at small bounds is reported early.
    for (let goalsAt = 1000; ready.length > 0 && !this.isStopped;) {
      const used = ready.sort((a, b) => this.priceOf(a) - this.priceOf(b)).shift()!
      const isComplete = this.explore(used)
      if (this.space.plain.coverage?.isDifferent) this.difference ??= used
      if (this.isSuspect) return used
      if (isComplete) ready.push(...this.readyAfter(used))
      if (this.count < goalsAt) continue
      goalsAt = 2 * this.count
      const unreachable = this.goals.check([...this.cells.values()])
      if (unreachable !== null) return unreachable
    }
    return this.goals.check([...this.cells.values()])
  }

  /** The cells that have waited only for this one. */
  private readyAfter(used: Used): readonly Used[] {
    return expenses
      .map((_, expense) => changed(used, expense, 1))
      .filter((next) => isWithin(next, this.options.to))
      .filter((next) => next.every((count, expense) => count === 0 || this.below(next, expense)))
  }

  private below(used: Used, expense: number): OpenedCell | undefined {
    return this.cells.get(keyOf(changed(used, expense, -1)))
  }

  /** The number of states with a step into a cell. */
  private priceOf(used: Used): number {
    return expenses.reduce((sum, _, at) => sum + (this.below(used, at)?.deferred[at]!.length ?? 0), 0)
  }

  private statesWithin(bounds: Used): number {
    let states = 0
    for (const { used, from, to } of this.cells.values()) if (isWithin(used, bounds)) states += to - from
    return states
  }

  /** Returns whether the cell is complete. If it isn't, its states are dropped: no cell that could meet them is ever opened. */
  private explore(used: Used): boolean {
    const [elections, writes, crashes] = used
    const cell = { used, from: this.count, to: this.count, deferred: expenses.map(() => new Pool()) }
    const limit = this.count + this.options.states - this.statesWithin(used)
    const checkpoint = this.goals.mark()
    this.salt = mix(elections!, writes!, this.options.isExact ? crashes! : 0)
    try {
      if (this.enter(used, limit) && this.exhaust(cell, limit)) {
        this.cells.set(keyOf(used), { ...cell, to: this.count })
        return true
      }
    } catch {
      // The plain run meets the same exception, and reports it.
      this.isSuspect = true
    }
    this.count = cell.from
    this.rows.length = cell.from * this.space.slots
    this.goals.reset(checkpoint)
    return false
  }

  /** Takes the steps that lead into a cell. */
  private enter(used: Used, limit: number): boolean {
    if (this.cells.size === 0) this.space.initial(this.visit)
    for (const expense of expenses.keys()) {
      const { words, length } = this.below(used, expense)?.deferred[expense] ?? new Pool()
      for (let at = 0; at < length; at++) {
        if (!this.load(words[at]!, limit)) return false
        this.space.expandAtCost(expense, this.visit)
      }
    }
    return true
  }

  private exhaust({ from, deferred }: OpenedCell, limit: number): boolean {
    const { space } = this
    for (let state = from; state < this.count; state++) {
      if (!this.load(state, limit)) return false
      this.goals.addState()
      const offered = space.expandAtCost(free, this.visit)
      for (let expense = 0; expense < deferred.length; expense++)
        if (offered & (1 << expense)) deferred[expense]!.push(state)
      this.isSuspect ||= space.refused
    }
    return !this.isSuspect
  }

  /** Returns false if the cell must not go on. */
  private load(state: number, limit: number): boolean {
    if (state % batchSize === 0) this.isStopped ||= this.mustStop()
    if (this.count > limit || this.isSuspect || this.isStopped) return false
    this.expanded = state
    this.space.load(this.rows.words, state * this.space.slots)
    return true
  }

  private readonly visit = (): void => {
    const { space, visited } = this
    const [low, high] = [space.low ^ this.salt.low, space.high ^ this.salt.high]
    let state = visited.get(low, high)
    if (state === -1) {
      visited.add(low, high, (state = this.count++))
      this.visits++
      for (let slot = 0; slot < space.slots; slot++) this.rows.push(space.next[slot]!)
      this.isSuspect ||= space.broken()
    }
    if (!space.fault && this.expanded !== noState && this.expanded !== state)
      this.goals.addStep(this.expanded, state)
  }
}
