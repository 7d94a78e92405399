/**
 * A set that saves memory while it is small. It is stored as a single value, then as an array, and finally as a Set.
 *
 * `TextSet` is a Set that stays fast with very long strings. An update can change the representation, so callers must store
 * the result of each update.
 */
import { TextSet } from '../../base/collections/text-map.js'

/** A set of distinct values, or undefined if it is empty. The values themselves must not be arrays or Sets. */
export type SmallSet<T extends string | number> = T | T[] | TextSet<T> | undefined

/** The maximum size of the array form, which is searched linearly. */
const arrayLimit = 16

/** The set with another value. May change the given one. */
export function withValue<T extends string | number>(set: SmallSet<T>, value: T): SmallSet<T> {
  if (set === undefined) return value
  if (set instanceof TextSet) return set.add(value)
  if (hasValue(set, value)) return set
  if (!Array.isArray(set)) return [set, value]
  if (set.length === arrayLimit) return new TextSet(set).add(value)
  set.push(value)
  return set
}

/** The set without a value. May change the given one. */
export function withoutValue<T extends string | number>(set: SmallSet<T>, value: T): SmallSet<T> {
  if (set instanceof TextSet) {
    set.delete(value)
    return set.size === 0 ? undefined : set
  }
  if (!Array.isArray(set)) return set === value ? undefined : set
  const at = set.indexOf(value)
  if (at < 0) return set
  set[at] = set[set.length - 1]!
  set.length--
  return set.length === 1 ? set[0] : set
}

/** Whether a value is there. */
export function hasValue<T extends string | number>(set: SmallSet<T>, value: T): boolean {
  if (set instanceof TextSet) return set.has(value)
  return Array.isArray(set) ? set.includes(value) : set === value
}

/**
 * Returns the set's own copy of a string if that copy is cheap to find, and otherwise the given value. This lets watchers of
 * the same path share one copy of the string.
 */
export function intern<T extends string | number>(set: SmallSet<T>, value: T): T {
  if (set instanceof TextSet) return value
  return (Array.isArray(set) ? set.find((each) => each === value) : set === value ? set : undefined) ?? value
}

/** Any one value. */
export function anyOf<T extends string | number>(set: SmallSet<T>): T | undefined {
  if (set instanceof TextSet) return set[Symbol.iterator]().next().value
  return Array.isArray(set) ? set[0] : set
}

/** A copy of all values, in no particular order. */
export function valuesOf<T extends string | number>(set: SmallSet<T>): T[] {
  if (set === undefined) return []
  // V8 copies a Set's own iterator much faster than another iterable.
  if (set instanceof TextSet) return [...set[Symbol.iterator]()]
  return Array.isArray(set) ? [...set] : [set]
}

/** How many values there are. */
export function countOf<T extends string | number>(set: SmallSet<T>): number {
  if (set === undefined) return 0
  if (set instanceof TextSet) return set.size
  return Array.isArray(set) ? set.length : 1
}
