/**
 * Rebuilds the path to a visited state, for a counterexample. The table stores only each state's fingerprint (hash) and parent.
 * So the path is replayed from an initial state, always taking the successor with the next fingerprint. A row is an encoded
 * state, and a code is the number of a step.
 *
 * The `Space` is a stateful cursor over the model. `initial(callback)` calls back once for each initial state. `load(row,
 * offset)` selects a state, and `expand(callback)` calls back once for each of its successors. The callback gets no
 * arguments: it reads `space.next`, `space.code()` and `fingerprintOf(space)`. `next` is one reused buffer, so a row must
 * be copied to be kept.
 *
 * A fingerprint has the 32-bit halves `low` and `high`. `fingerprintMask` selects the bits of each that the search has
 * used.
 */
import { type Fingerprint, fingerprintOf } from './explorer.js'
import type { Space, Path } from '../model/space.js'
import { noParent, type VisitedSet } from './visited.js'

/** A path has the row of an initial state (`start`), and the `codes` of its steps. */
export interface RebuiltPath extends Path {
  /** The row of the last state; null if the path could not be followed. */
  readonly end: Int32Array | null
}

/**
 * A shortest path to the state at an index. It ends early if no step leads to the next state: fingerprints collided, or
 * a step has different outcomes.
 */
export function pathTo(
  space: Space,
  visitedSet: VisitedSet,
  index: number,
  fingerprintMask: number,
): RebuiltPath {
  const fingerprints = indexesFromStart(visitedSet, index).map((at) => ({
    low: visitedSet.low(at),
    high: visitedSet.high(at),
  }))
  return pathThrough(space, fingerprints, fingerprintMask)
}

/** A path through states of which only the fingerprints are known, from an initial one on. */
export function pathThrough(
  space: Space,
  fingerprints: readonly Fingerprint[],
  fingerprintMask: number,
): RebuiltPath {
  const [first, ...others] = fingerprints
  const start = first === undefined ? null : findInitialRow(space, first, fingerprintMask)
  // Even a failed path needs a start for its report, so any initial state stands in.
  if (start === null) return { start: firstInitialRow(space), end: null, codes: [] }
  const codes: number[] = []
  let row = start
  for (const next of others) {
    const predecessor = findStepTo(space, row, next, fingerprintMask)
    if (predecessor === null) return { start, end: null, codes }
    row = predecessor.row
    codes.push(predecessor.code)
  }
  return { start, end: row, codes }
}

/** Steps from an initial state to the state at an index. */
export function depthOf(visitedSet: VisitedSet, index: number): number {
  let depth = 0
  for (let at = visitedSet.parent(index); at !== noParent; at = visitedSet.parent(at)) depth++
  return depth
}

function indexesFromStart(visitedSet: VisitedSet, index: number): number[] {
  const indexes = []
  for (let at = index; at !== noParent; at = visitedSet.parent(at)) indexes.push(at)
  return indexes.reverse()
}

function findInitialRow(space: Space, wanted: Fingerprint, fingerprintMask: number): Int32Array | null {
  let row: Int32Array | null = null
  space.initial(() => {
    if (row === null && cursorHasFingerprint(space, wanted, fingerprintMask)) row = space.next.slice()
  })
  return row
}

function firstInitialRow(space: Space): Int32Array {
  let row: Int32Array | undefined
  space.initial(() => (row ??= space.next.slice()))
  return row!
}

/** A deterministic model needs one try. A user's guard may be random, and the report of that mistake needs a path too. */
const maxTries = 50

interface Predecessor {
  readonly row: Int32Array
  readonly code: number
}

/** The successor of `row` that has the wanted fingerprint, with its step; null if there is none. */
function findStepTo(
  space: Space,
  row: Int32Array,
  wanted: Fingerprint,
  fingerprintMask: number,
): Predecessor | null {
  let predecessor: Predecessor | null = null
  space.load(row, 0)
  const onSuccessor = () => {
    if (predecessor === null && cursorHasFingerprint(space, wanted, fingerprintMask))
      predecessor = { row: space.next.slice(), code: space.code() }
  }
  // The model may throw for another successor. That matters only if the last try hasn't found the wanted one.
  for (let tries = 0; predecessor === null && tries < maxTries; tries++) {
    try {
      space.expand(onSuccessor)
    } catch (error) {
      if (predecessor === null && tries === maxTries - 1) throw error
    }
  }
  return predecessor
}

function cursorHasFingerprint(space: Space, wanted: Fingerprint, fingerprintMask: number): boolean {
  const { low, high } = fingerprintOf(space, fingerprintMask)
  return low === wanted.low && high === wanted.high
}
