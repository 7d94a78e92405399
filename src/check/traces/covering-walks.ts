/** Generates test traces for `zoospec traces`: each follows a given path (`ways`) to a kind of step, and continues as a random walk. */
import { Random } from '../../base/random/random.js'
import type { Space, Path } from '../model/space.js'

interface WalkOptions {
  readonly seed: number
  readonly count: number
  /** The length of a walk. The way to a kind of step may be longer. */
  readonly steps: number
}

/** A walk depends only on the space, the seed and its number. */
export function* coveringWalks(
  space: Space,
  ways: readonly Path[],
  { seed, count, steps }: WalkOptions,
): Generator<Path> {
  const starts: Int32Array[] = []
  space.initial(() => starts.push(space.next.slice()))
  for (let number = 0; number < count; number++) {
    const random = new Random(seed, number)
    const way = ways[number] ?? { start: starts[random.below(starts.length)]!, codes: [] }
    yield extendRandomly(space, way, steps, random)
  }
}

/** A possible step: its number, and the encoded state after it. */
interface Choice {
  readonly code: number
  readonly row: Int32Array
}

function extendRandomly(space: Space, { start, codes }: Path, steps: number, random: Random): Path {
  const taken = [...codes]
  let row = rowAfter(space, start, codes)
  while (taken.length < steps) {
    const chosen = choose(space, choicesIn(space, row), random)
    if (chosen === undefined) break
    taken.push(chosen.code)
    row = chosen.row
  }
  return { start, codes: taken }
}

/** The steps that a state allows, by their kinds. */
function choicesIn(space: Space, row: Int32Array): Choice[][] {
  const kinds = new Map<number, Choice[]>()
  space.load(row, 0)
  space.expand(() => {
    const choice = { code: space.code(), row: space.next.slice() }
    const alike = kinds.get(space.kind)
    if (alike === undefined) kinds.set(space.kind, [choice])
    else alike.push(choice)
  })
  return [...kinds.values()]
}

/**
 * Chooses a kind of step first, then a step of that kind, since most steps are crashes. A step to a state without
 * successors is taken only if all are like that.
 */
function choose(space: Space, kinds: Choice[][], random: Random): Choice | undefined {
  let last: Choice | undefined
  while (kinds.length > 0) {
    const kind = random.below(kinds.length)
    const alike = kinds[kind]!
    const [choice] = alike.splice(random.below(alike.length), 1)
    if (alike.length === 0) kinds.splice(kind, 1)
    last = choice!
    if (choicesIn(space, last.row).length > 0) return last
  }
  return last
}

function rowAfter(space: Space, start: Int32Array, codes: readonly number[]): Int32Array {
  let row = start
  for (const code of codes) {
    let after: Int32Array | undefined
    space.load(row, 0)
    space.expand(() => {
      if (after === undefined && space.code() === code) after = space.next.slice()
    })
    if (after === undefined)
      throw new Error(`the path to a transition has a step that is not enabled: ${code}`)
    row = after
  }
  return row
}
