/** Compares the checker with the simple explorer: the same states at each depth, and the same violation after as many steps. */
import type { Variant } from '../../../spec/variants/variant.js'
import { Random } from '../../../src/base/random/random.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import type { Space } from '../../../src/check/model/space.js'
import { explore, keyOf, type SimpleModel, type SimpleResult } from './simple-explorer.js'
import { wholeOf } from './simple-network.js'
import { type Bounds, boundsOf, simpleModelOf, spaceOf } from './compared-models.js'

export interface ExplorerComparison {
  /** What the two disagree on; null where they don't. */
  readonly differs: string | null
  readonly states: number
  /** The rule that both find broken; null where none is. */
  readonly rule: string | null
}

/** @param max states after which the obvious explorer begins no further level; the checker goes as deep, and no deeper */
export function compareExplorers(
  model: string,
  given: Bounds,
  variant?: Variant,
  max = Infinity,
): Promise<ExplorerComparison> {
  const bounds = boundsOf(model, given)
  const space = spaceOf(model, bounds, variant)
  return compareSpace(space, simpleModelOf(model, bounds, variant, space), max)
}

/** The same of a space and of a model that are to be one. */
export async function compareSpace(
  space: Space,
  simple: SimpleModel,
  max = Infinity,
): Promise<ExplorerComparison> {
  const slow = explore(simple, max)
  const depth = slow.levels.length - 1
  const result = await exploreSpace(space, {
    request: { model: space.plain.name, bounds: {} },
    capacity: 1000,
    ...(slow.isWhole ? {} : { maxDepth: depth }),
  })
  const differs = differenceOf(slow, result) ?? strangeState(space, slow, depth)
  return { differs, states: slow.states.size, rule: slow.found[0]?.rule ?? null }
}

function differenceOf({ found, levels, isWhole }: SimpleResult, result: CheckResult): string | null {
  const slow = found.map(({ kind, rule, steps }) => `${kind} ${rule} after ${steps}`)
  const fast = result.violations.map(
    ({ violation, steps }) => `${violation.kind} ${violation.rule} after ${steps.length}`,
  )
  // A loop is shown as well, and begins some steps behind the state from which the goal is lost.
  const isFound = (each: string, at: number): boolean =>
    result.violations[at]!.loop === undefined
      ? slow.includes(each)
      : slow.some((other) => other.split(' after ')[0] === each.split(' after ')[0])
  const isSame = fast.every(isFound) && (fast.length === 0) === (slow.length === 0)
  if (!isSame)
    return `the checker finds ${fast.join(', ') || 'nothing'}; there is ${slow.join(', ') || 'nothing'}`
  // Of what differs in names only, the checker has one state; how deep the last one is stays.
  const told = (sizes: readonly number[]) => (result.reductions.length > 0 ? sizes.length : sizes.join(' '))
  const [one, other] = [result.levels, levels.slice(0, result.levels.length)].map(told)
  if (one !== other) return `the checker finds ${one} states by depth; there are ${other}`
  return slow.length === 0 && isWhole !== result.exhausted ? 'only one of them has seen every state' : null
}

const walks = 2

/** A state to which random steps of the space lead, and which the second opinion doesn't know; null where there is none. */
function strangeState(space: Space, { states }: SimpleResult, depth: number): string | null {
  const row = new Int32Array(space.slots)
  for (let walk = 0; walk < walks; walk++) {
    const random = new Random(1, walk)
    let seen = 0
    const choose = () => void (random.below(++seen) === 0 && row.set(space.next))
    space.initial(choose)
    for (let step = 0; seen > 0; step++) {
      const state = wholeOf(space.decode(row))
      if (!states.has(keyOf(state))) return `the checker comes to a state that there is not: ${keyOf(state)}`
      if (step === depth) break
      seen = 0
      space.load(row, 0)
      try {
        space.expand(choose)
      } catch {
        break
      }
    }
  }
  return null
}
