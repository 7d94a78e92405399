/**
 * Shortens a path to a violation: drops steps while the rest still violates the same (delta debugging), then searches the
 * shortest path with the remaining steps.
 * A path is an initial state and a list of `codes`, the numbers of its steps. A state is a row of integers. The `Space` loads
 * one, and calls back with each successor in `next`. `space.refused` means that no transition handles a message.
 *
 * `next` is a reused buffer. During the callback, `space.code()` is the step's number, `broken()` tests the invariants, and
 * `low` and `high` are the halves of the state's hash.
 */
import type { Violation } from '../model/counterexample.js'
import { brokenIn, deadlock, keyOf, thrown, type BrokenPath } from '../model/findings.js'
import type { Space } from '../model/space.js'
import { findTrap } from './find-trap.js'
import { noParent, VisitedSet } from './visited.js'

/** The budget for dropping steps, which takes about a second. */
const maxExpandedStates = 500_000

/** The shortest path found with a violation of the same rule and name; its values may differ. */
export function minimize(space: Space, broken: BrokenPath): BrokenPath {
  const tester = new PathTester(space, broken)
  const shorter = dropSteps(tester, broken)
  if (broken.violation.kind === 'goal') return shorter
  const path = shortest(space, shorter.start, shorter.codes, (codes) => tester.run(codes) !== null)
  return (path === null ? null : tester.run(path)) ?? shorter
}

/** Drops chunks of steps, and halves their size whenever none can go. `dropChunks` returns the same object then. */
function dropSteps(tester: PathTester, broken: BrokenPath): BrokenPath {
  let best = tester.run(broken.codes) ?? broken
  let size = Math.ceil(best.codes.length / 2)
  while (size >= 1) {
    const shorter = dropChunks(tester, best, size)
    if (shorter === best && size === 1) return best
    size = shorter === best ? Math.ceil(size / 2) : Math.min(size, Math.ceil(shorter.codes.length / 2))
    best = shorter
  }
  return best
}

/** Tries to drop each group of this many steps, from the end. */
function dropChunks(tester: PathTester, broken: BrokenPath, size: number): BrokenPath {
  let best = broken
  // The last chunk may start before 0, and is then shorter.
  for (let from = best.codes.length - size; from > -size && !tester.isOverBudget(); from -= size) {
    const kept = best.codes.filter((_, at) => at < from || at >= from + size)
    const shorter = kept.length < best.codes.length ? tester.run(kept) : null
    if (shorter !== null) best = shorter
    // A replay also drops the steps that became impossible, so the path may now end before `from`.
    from = Math.min(from, best.codes.length)
  }
  return best
}

/** Replays candidate paths, and checks whether they still show the original violation. */
class PathTester {
  private readonly violationKey: string
  private expanded = 0
  /** The replay's current state. `onSuccessor` overwrites it, and reports to `step` through the fields below. */
  private readonly row: Int32Array
  private successors = 0
  private wantedCode = -1
  private isStepTaken = false
  private found: Violation | null = null
  private readonly atStart: Violation | null
  /** For an unreachable goal: the size of its trap. A shorter path must not end in a larger one. */
  private readonly trapStates: number | null

  constructor(
    private readonly space: Space,
    private readonly broken: BrokenPath,
  ) {
    this.violationKey = keyOf(broken.violation)
    this.row = new Int32Array(space.slots)
    this.atStart = this.sameViolationIn(broken.start)
    this.trapStates = broken.violation.kind === 'goal' ? findTrap(space, broken.end!) : null
  }

  isOverBudget(): boolean {
    return this.expanded > maxExpandedStates
  }

  /** Replays the steps, and skips disabled ones. Returns the path up to the same violation, or null if that doesn't occur. */
  run(codes: readonly number[]): BrokenPath | null {
    const { start } = this.broken
    this.row.set(start)
    this.found = this.atStart
    const taken: number[] = []
    // No step has the code -1. It only expands the last state, to find a deadlock or an exception there.
    for (const code of [...codes, -1]) {
      if (this.found !== null) return { start, codes: taken, violation: this.found }
      if (this.step(code)) taken.push(code)
    }
    if (this.trapStates !== null && findTrap(this.space, this.row, this.trapStates) !== null)
      return { ...this.broken, codes: taken, end: this.row.slice() }
    return this.found === null ? null : { start, codes: taken, violation: this.found }
  }

  /** Takes a step if it is allowed, and checks the states before and after it. */
  private step(code: number): boolean {
    const { space } = this
    space.load(this.row, 0)
    this.expanded++
    this.successors = 0
    this.wantedCode = code
    this.isStepTaken = false
    try {
      space.expand(this.onSuccessor)
    } catch (error) {
      this.found = this.findSameViolation([thrown(error)])
      return false
    }
    if (this.isStepTaken) return true
    if (space.refused) this.found = this.sameViolationIn(space.current)
    else if (this.successors === 0 && !space.mayEnd())
      this.found = this.findSameViolation([deadlock(space.plain, space.decode(space.current))])
    return false
  }

  private readonly onSuccessor = (): void => {
    const { space } = this
    this.successors++
    if (this.isStepTaken || space.code() !== this.wantedCode) return
    this.isStepTaken = true
    this.row.set(space.next)
    if (space.broken()) this.found = this.sameViolationIn(space.next)
  }

  private sameViolationIn(row: Int32Array): Violation | null {
    return this.findSameViolation(brokenIn(this.space.plain, this.space.decode(row)))
  }

  private findSameViolation(violations: readonly Violation[]): Violation | null {
    return violations.find((violation) => keyOf(violation) === this.violationKey) ?? null
  }
}

/** States that the search may keep. */
const maxKeptStates = 50_000

/** A state that was found: the one it was found from, and by which step. */
interface SearchNode {
  readonly row: Int32Array
  readonly from: SearchNode | null
  readonly code: number
}

/**
 * Searches breadth-first for a shorter path for which `breaks` holds. It uses only steps of `codes`, in any order and any
 * number of times. Returns null if it finds none.
 */
function shortest(
  space: Space,
  start: Int32Array,
  codes: readonly number[],
  breaks: (codes: readonly number[]) => boolean,
): readonly number[] | null {
  const allowed = new Set(codes)
  const visitedSet = VisitedSet.make(maxKeptStates, /* shared between threads */ false)
  const nodes: SearchNode[] = [{ row: start, from: null, code: -1 }]
  space.load(start, 0)
  // The table reserves 0 for empty entries, hence `|| 1`. `insert` returns a negative number for a new state.
  visitedSet.insert(space.low || 1, space.high || 1, noParent)
  for (const from of nodes) {
    const path = pathTo(from)
    if (path.length + 1 >= codes.length) return null
    const found = expand(space, nodes, from, allowed, visitedSet)
      .map((continuation) => [...path, ...continuation])
      .find((suspect) => suspect.length < codes.length && breaks(suspect))
    if (found !== undefined) return found
  }
  return null
}

/**
 * Appends the new successors of `from` to `nodes`, the search's queue.
 * @returns the continuations of its path that may show a violation: `[code]` for a successor, and `[]` for `from` itself
 */
function expand(
  space: Space,
  nodes: SearchNode[],
  from: SearchNode,
  allowed: ReadonlySet<number>,
  visitedSet: VisitedSet,
): (readonly number[])[] {
  const suspects: (readonly number[])[] = []
  let successors = 0
  space.load(from.row, 0)
  try {
    space.expand(() => {
      successors++
      const code = space.code()
      if (!allowed.has(code)) return
      if (space.broken()) suspects.push([code])
      if (nodes.length >= maxKeptStates || visitedSet.insert(space.low || 1, space.high || 1, noParent) >= 0)
        return
      nodes.push({ row: space.next.slice(), from, code })
    })
  } catch {
    suspects.push([])
  }
  if (space.refused || successors === 0) suspects.push([])
  return suspects
}

function pathTo(end: SearchNode): number[] {
  const path: number[] = []
  for (let step = end; step.from !== null; step = step.from) path.push(step.code)
  return path.reverse()
}
