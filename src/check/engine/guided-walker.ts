/**
 * A search for violations in models that are too large to exhaust (count-based novelty search). A state is a row of slots, and
 * each slot holds the number of a component: the state of one server or channel. The search always expands a state with a
 * rarely seen component, and visits no state twice.
 * A guard reads only its own server, so reaching many states of each server matters more than reaching all their combinations.
 *
 * The `Space` is a cursor over the model. `load` sets `current`, and `expand` calls back once for each successor, in the
 * reused buffer `next`. During that call, `code()` is the step's number, and `broken()` tests the invariants. `refused`
 * means that no transition handles a message.
 */
import { Random } from '../../base/random/random.js'
import { differenceMark } from '../coverage/coverage.js'
import type { Violation } from '../model/counterexample.js'
import { brokenIn, type BrokenPath, deadlock, goalViolation, thrown } from '../model/findings.js'
import type { Space } from '../model/space.js'
import { Column, Pool, TupleTable } from '../values/int-tables.js'
import { findTrap } from './find-trap.js'

const noParent = -1

const bitLength = (count: number): number => 32 - Math.clz32(count)

/**
 * A user may check a modified copy of the spec. Its bugs lie behind the steps in which it behaves differently from the
 * original, but the servers' states there may be familiar from other paths, and would be expanded last.
 *
 * So each transition that differs gets a group, which counts components from zero. A state belongs to the group of the
 * rarest such transition on its path. The states after a new difference then look novel, and are expanded first.
 */
interface Group {
  /** How often the group's transition has differed from the spec. */
  differences: number
  /** For each slot, how often each component was seen. */
  readonly counts: readonly Column[]
}

export class GuidedWalker {
  /** States generated, over all walks. */
  generated = 0
  private readonly random: Random
  /** All states found, numbered consecutively. `intern` returns a row's number, and adds the row if it is new. */
  private readonly rows: TupleTable
  /** For each state: its parent, the step from there, and its group. A `Pool` is a growing array of integers. */
  private readonly parents = new Pool()
  private readonly codes = new Pool()
  private readonly groups: Group[] = []
  /** The group of the states whose paths don't differ from the spec. Its `differences` is infinite, so any other group is rarer. */
  private readonly asInSpec: Group
  private readonly byTransition: Group[] = []
  /** The states to expand, in buckets by the bit length (0 to 32) of the count of their rarest component. */
  private readonly waiting = Array.from({ length: 33 }, (): number[] => [])
  /** The number of the state that is being expanded. */
  private expanded = noParent
  private hasOnlyFaults = false
  private broken: BrokenPath | null = null

  constructor(
    private readonly space: Space,
    seed: number,
  ) {
    this.random = new Random(seed)
    this.rows = new TupleTable(space.slots)
    this.asInSpec = this.newGroup(Infinity)
  }

  /** Continues for some steps, or until a violation; null if it found none. `_number` exists only to match `Walker.walk`. */
  walk(_number: number, steps: number): BrokenPath | null {
    this.broken = null
    this.space.hasFingerprints = false
    try {
      if (this.rows.count === 0) this.space.initial(this.keep)
      for (let left = steps; left > 0 && this.broken === null && this.takeRarest(); left--) this.expand()
      return this.broken
    } finally {
      this.space.hasFingerprints = true
    }
  }

  /** Removes a random state from the rarest bucket, as the next to expand. Returns false if none is left. */
  private takeRarest(): boolean {
    const rarest = this.waiting.find(({ length }) => length > 0)
    if (rarest === undefined) return false
    const at = this.random.below(rarest.length)
    this.expanded = rarest[at]!
    rarest[at] = rarest.at(-1)!
    rarest.pop()
    return true
  }

  private expand(): void {
    const { space, expanded, generated } = this
    space.load(this.rows.tuple(expanded), 0)
    this.hasOnlyFaults = true
    try {
      space.expand(this.keep)
    } catch (error) {
      return this.report(expanded, thrown(error))
    }
    const hasNoSuccessor = this.generated === generated
    if (space.refused) this.report(expanded, brokenIn(space.plain, space.decode(space.current))[0])
    else if (hasNoSuccessor && !space.mayEnd())
      this.report(expanded, deadlock(space.plain, space.decode(space.current)))
    else if (
      this.hasOnlyFaults &&
      space.plain.goal !== undefined &&
      findTrap(space, space.current, 1) !== null
    )
      this.report(expanded, goalViolation(space.plain, space.decode(space.current)))
  }

  /** Stores, checks and queues the successor in `space.next`, unless it is known. */
  private readonly keep = (): void => {
    const { space, rows, expanded } = this
    this.generated++
    this.hasOnlyFaults &&= space.fault
    const state = rows.count
    const isNew = rows.intern(space.next) === state
    if (!isNew) return
    const group = expanded === noParent ? this.asInSpec : this.groupAfterStep()
    this.parents.push(expanded)
    this.codes.push(expanded === noParent ? -1 : space.code())
    this.groups.push(group)
    const [violation] = space.broken() ? brokenIn(space.plain, space.decode(space.next)) : []
    if (violation !== undefined) this.report(state, violation)
    else this.waiting[bitLength(this.countComponents(group))]!.push(state)
  }

  /**
   * The successor's group: its parent's, unless this step differs from the spec by a rarer transition. Counts that
   * difference.
   */
  private groupAfterStep(): Group {
    const before = this.groups[this.expanded]!
    const taken = this.space.taken()
    // In the list of a step's transitions, `differenceMark` follows one that differed from the spec.
    const mark = taken.indexOf(differenceMark)
    if (mark === -1) return before
    const own = (this.byTransition[taken[mark - 1] ?? 0] ??= this.newGroup(0))
    return ++own.differences < before.differences ? own : before
  }

  /** Counts the components of the new state. @returns how often its rarest one was seen before */
  private countComponents({ counts }: Group): number {
    const { next } = this.space
    let min = Infinity
    for (let slot = 0; slot < next.length; slot++) {
      // An unset entry reads as -1, so a component's first occurrence gives 0.
      const seen = counts[slot]!.get(next[slot]!) + 1
      counts[slot]!.set(next[slot]!, seen)
      min = Math.min(min, seen)
    }
    return min
  }

  private newGroup(differences: number): Group {
    return { differences, counts: Array.from({ length: this.space.slots }, () => new Column()) }
  }

  private report(state: number, violation: Violation | undefined): void {
    if (violation === undefined || this.broken !== null) return
    const codes: number[] = []
    let at = state
    for (; this.parents.words[at] !== noParent; at = this.parents.words[at]!)
      codes.push(this.codes.words[at]!)
    const end = this.rows.tuple(state).slice()
    this.broken = { end, start: this.rows.tuple(at).slice(), codes: codes.reverse(), violation }
  }
}
