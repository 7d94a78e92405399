/** Finds the shortest path to a violation that uses only the steps of a given path, breadth first. */
import type { Space } from '../model/space.js'
import { noParent, Visited } from './visited.js'

/** States that the search may keep. */
const breadth = 50_000

/** A state that was found: the one it was found from, and by which step. */
interface Reached {
  readonly row: Int32Array
  readonly from: Reached | null
  readonly code: number
}

/**
 * A path shorter than `codes` with the same steps in any order and number, that `breaks` accepts; null if there is none
 * among the states that the search keeps.
 */
export function shortest(
  space: Space,
  start: Int32Array,
  codes: readonly number[],
  breaks: (codes: readonly number[]) => boolean,
): readonly number[] | null {
  const allowed = new Set(codes)
  const visited = Visited.make(breadth, false)
  const reached: Reached[] = [{ row: start, from: null, code: -1 }]
  space.load(start, 0)
  visited.insert(space.low || 1, space.high || 1, noParent)
  for (const from of reached) {
    const path = pathTo(from)
    if (path.length + 1 >= codes.length) return null
    const found = expand(space, reached, from, allowed, visited)
      .map((code) => [...path, ...code])
      .find((suspect) => suspect.length < codes.length && breaks(suspect))
    if (found !== undefined) return found
  }
  return null
}

/** Adds the successors of a state. @returns the ends of paths that may violate something */
function expand(
  space: Space,
  reached: Reached[],
  from: Reached,
  allowed: ReadonlySet<number>,
  visited: Visited,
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
      if (reached.length >= breadth || visited.insert(space.low || 1, space.high || 1, noParent) >= 0) return
      reached.push({ row: space.next.slice(), from, code })
    })
  } catch {
    suspects.push([])
  }
  if (space.refused || successors === 0) suspects.push([])
  return suspects
}

function pathTo(end: Reached): number[] {
  const path: number[] = []
  for (let step = end; step.from !== null; step = step.from) path.push(step.code)
  return path.reverse()
}
