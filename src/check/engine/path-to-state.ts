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
import { noParent, type Visited } from './visited.js'

/** A path has the row of an initial state (`start`), and the `codes` of its steps. */
export interface RebuiltPath extends Path {
  /** The row of the last state; null if the path could not be followed. */
  readonly end: Int32Array | null
}

/**
 * A shortest path to the state at an index. It ends early if no step leads to the next state: fingerprints collided, or
 * a step has different outcomes.
 */
export function pathTo(space: Space, visited: Visited, index: number, fingerprintMask: number): RebuiltPath {
  const fingerprints = indexesFromStart(visited, index).map((at) => ({
    low: visited.low(at),
    high: visited.high(at),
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
    const found = findStepTo(space, row, next, fingerprintMask)
    if (found === null) return { start, end: null, codes }
    row = found.row
    codes.push(found.code)
  }
  return { start, end: row, codes }
}

/** Steps from an initial state to the state at an index. */
export function depthOf(visited: Visited, index: number): number {
  let depth = 0
  for (let at = visited.parent(index); at !== noParent; at = visited.parent(at)) depth++
  return depth
}

function indexesFromStart(visited: Visited, index: number): number[] {
  const indexes = []
  for (let at = index; at !== noParent; at = visited.parent(at)) indexes.push(at)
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

interface Found {
  readonly row: Int32Array
  readonly code: number
}

/** The successor of `row` that has the wanted fingerprint, with its step; null if there is none. */
function findStepTo(
  space: Space,
  row: Int32Array,
  wanted: Fingerprint,
  fingerprintMask: number,
): Found | null {
  let found: Found | null = null
  space.load(row, 0)
  const onSuccessor = () => {
    if (found === null && cursorHasFingerprint(space, wanted, fingerprintMask))
      found = { row: space.next.slice(), code: space.code() }
  }
  // The model may throw for another successor. That matters only if the last try hasn't found the wanted one.
  for (let tries = 0; found === null && tries < maxTries; tries++) {
    try {
      space.expand(onSuccessor)
    } catch (error) {
      if (found === null && tries === maxTries - 1) throw error
    }
  }
  return found
}

function cursorHasFingerprint(space: Space, wanted: Fingerprint, fingerprintMask: number): boolean {
  const { low, high } = fingerprintOf(space, fingerprintMask)
  return low === wanted.low && high === wanted.high
}
