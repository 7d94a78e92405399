/**
 * Rebuilds the path to a visited state, for a counterexample. The table stores only each state's fingerprint (hash) and parent.
 * So the path is replayed from an initial state, always taking the successor with the next fingerprint. A row is an encoded
 * state, and a code is the number of a step.
 */
import { type Fingerprint, fingerprintOf } from './explorer.js'
import type { Space, Path } from '../model/space.js'
import { noParent, type Visited } from './visited.js'

/** A path that was found again by its fingerprints. */
export interface RebuiltPath extends Path {
  /** The row of the last state; null if the path could not be followed. */
  readonly end: Int32Array | null
}

/**
 * A shortest path to the state at an index. It ends early if no step leads to the next state: fingerprints collided, or
 * a step has different outcomes.
 */
export function pathTo(space: Space, visited: Visited, index: number, fingerprintMask: number): RebuiltPath {
  const steps = chain(visited, index).map((at) => ({ low: visited.low(at), high: visited.high(at) }))
  return pathThrough(space, steps, fingerprintMask)
}

/** A path through states of which only the fingerprints are known, from an initial one on. */
export function pathThrough(
  space: Space,
  steps: readonly Fingerprint[],
  fingerprintMask: number,
): RebuiltPath {
  const [first, ...others] = steps
  const start = first === undefined ? null : matchInitial(space, first, fingerprintMask)
  if (start === null) return { start: firstOf(space), end: null, codes: [] }
  const codes: number[] = []
  let row = start
  for (const next of others) {
    const found = matchStep(space, row, next, fingerprintMask)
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

function chain(visited: Visited, index: number): number[] {
  const indexes = []
  for (let at = index; at !== noParent; at = visited.parent(at)) indexes.push(at)
  return indexes.reverse()
}

function matchInitial(space: Space, state: Fingerprint, fingerprintMask: number): Int32Array | null {
  let row: Int32Array | null = null
  space.initial(() => {
    if (row === null && matches(space, state, fingerprintMask)) row = space.next.slice()
  })
  return row
}

function firstOf(space: Space): Int32Array {
  let row: Int32Array | undefined
  space.initial(() => (row ??= space.next.slice()))
  return row!
}

const maxTries = 50

interface Found {
  readonly row: Int32Array
  readonly code: number
}

function matchStep(space: Space, row: Int32Array, state: Fingerprint, fingerprintMask: number): Found | null {
  let found: Found | null = null
  space.load(row, 0)
  const onSuccessor = () => {
    if (found === null && matches(space, state, fingerprintMask))
      found = { row: space.next.slice(), code: space.code() }
  }
  // A deterministic model needs one try. A user's guard may be random, and the report of that mistake needs a path too.
  for (let tries = 0; found === null && tries < maxTries; tries++) {
    try {
      space.expand(onSuccessor)
    } catch (error) {
      if (found === null && tries === maxTries - 1) throw error
    }
  }
  return found
}

function matches(space: Space, state: Fingerprint, fingerprintMask: number): boolean {
  const { low, high } = fingerprintOf(space, fingerprintMask)
  return low === state.low && high === state.high
}
