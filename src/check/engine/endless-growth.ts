/**
 * Looks for an unbounded variable in a model, such as a counter that a user has added. The model checker would never finish with
 * one. The sign is a path on which the same state keeps recurring, except that some numbers or arrays are larger each time. A
 * counter with a high limit looks the same, so this is only a warning.
 */
import type { AnyModel, Space, Path } from '../model/space.js'
import type { SearchData } from './explain-findings.js'
import { depthOf, pathTo } from './path-to-state.js'

/** A state that recurs this often with larger variables counts as unbounded growth. */
const minRecurrences = 10

/** States that are sampled to find a deep one. */
const samples = 500

/** Samples the visited states, and examines the path to the deepest. Returns a warning if a variable keeps growing there. */
export function endlessGrowth({ space, visited, fingerprintMask }: SearchData): string | null {
  let [farthest, depth] = [-1, 0]
  const stride = Math.max(1, Math.floor(visited.capacity / samples))
  for (let index = 0; index < visited.capacity; index += stride) {
    const steps = visited.isOccupied(index) ? depthOf(visited, index) : 0
    if (steps > depth) [farthest, depth] = [index, steps]
  }
  if (farthest === -1) return null
  return growthOnPath(space, pathTo(space, visited, farthest, fingerprintMask))
}

/** Replays a path, and returns a warning if a variable keeps growing on it. */
export function growthOnPath(space: Space, { start, codes }: Path): string | null {
  const { plain } = space
  const actions = codes.map((code) => space.action(code))
  const states = [space.decode(start)]
  for (const action of actions) states.push(plain.next(states.at(-1), action))
  return growthAlong(plain, states)
}

interface GrownValue {
  readonly path: string
  readonly value: unknown
}

/** A path may leave the growing cycle before it ends. So this many evenly spaced prefixes are tried, longest first. */
const points = 20

/** What grows along a path; null where nothing does. */
function growthAlong(model: AnyModel, states: readonly unknown[]): string | null {
  for (let point = points; point > 0; point--) {
    const end = Math.floor(((states.length - 1) * point) / points)
    const recurrences = growthUpTo(states, end)
    if (recurrences.length < minRecurrences) continue
    const shown = recurrences.slice(0, minRecurrences)
    // The message shows only the last few values.
    const last = shown.slice(-4).map(({ value }) => formatValue(value))
    return `${nameOf(shown[0]!.path, model.processes)} keeps growing while everything else repeats: ${last.join(', ')}, … Unless it has a limit, this check will never end; press Ctrl-C, and give it one`
  }
  return null
}

/**
 * Walks back from `states[end]`, and collects a chain of states that are equal except that the same variables grow. For
 * example, if states 2, 5 and 8 differ only in `pings` being 1, 2 and 3, the result is `pings` = 2 at 5, and 3 at 8. If
 * several variables grow together, the first stands for all.
 */
function growthUpTo(states: readonly unknown[], end: number): readonly GrownValue[] {
  let later = end
  let growingVariables: string | null = null
  const recurrences: GrownValue[] = []
  for (let at = end - 1; at >= 0; at--) {
    const values = grownBetween(states[at], states[later], '') ?? []
    const [first] = values
    if (first === undefined) continue
    const named = values.map(({ path }) => path).join()
    if (growingVariables !== null && named !== growingVariables) continue
    growingVariables = named
    recurrences.unshift(first)
    later = at
  }
  return recurrences
}

/** The values that are larger in the later state; null if the states differ in any other way. */
function grownBetween(before: unknown, after: unknown, path: string): readonly GrownValue[] | null {
  if (before === after) return []
  if (typeof before === 'number' && typeof after === 'number')
    return after > before ? [{ path, value: after }] : null
  if (typeof before !== 'object' || typeof after !== 'object' || before === null || after === null)
    return null
  if (Array.isArray(before) && Array.isArray(after) && after.length !== before.length)
    return after.length > before.length ? [{ path, value: after }] : null
  const names = Object.keys(after)
  if (names.length !== Object.keys(before).length) return null
  const values: GrownValue[] = []
  for (const name of names) {
    const inner = grownBetween(before[name as never], after[name as never], `${path}.${name}`)
    if (inner === null) return null
    values.push(...inner)
  }
  return values
}

/**
 * `.locals.1.peer.pings` as `pings of server 2`, `.channels.0.0.1` as `what server 1 sends to server 2`. `locals` has each
 * process's variables. The last two indexes of a channel are its sender and receiver.
 */
function nameOf(path: string, processes: readonly string[]): string {
  const [, kind = '', first = '', ...rest] = path.split('.')
  const process = processes[Number(first)]
  if (kind === 'locals' && process !== undefined)
    return `${rest.filter((name) => name !== 'peer').join('.')} of ${process}`
  if (kind === 'channels' && rest.length > 1)
    return `what ${processes[Number(rest[0])]} sends to ${processes[Number(rest[1])]}`
  return [kind, first, ...rest].filter((name) => name !== '').join('.')
}

const formatValue = (value: unknown): string =>
  Array.isArray(value) ? `${value.length} items` : JSON.stringify(value)
