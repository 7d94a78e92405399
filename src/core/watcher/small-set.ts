/**
 * A set that saves memory while it is small. It is stored as a single value, then as an array, and finally as a Set.
 *
 * `TextSet` is a Set that stays fast with very long strings. An update can change the representation, so callers must store
 * the result of each update.
 */
import { TextSet } from '../../base/collections/text-map.js'

/** A set of distinct values, or undefined if it is empty. The values themselves must not be arrays or Sets. */
export type SmallSet<T extends string | number> = T | T[] | TextSet<T> | undefined

/** A set with up to this many values is stored as an array, which is searched linearly. */
const arrayLimit = 16

/** Adds a value and returns the resulting set. The given set may be modified, so use only the result afterwards. */
export function withValue<T extends string | number>(set: SmallSet<T>, value: T): SmallSet<T> {
  if (set === undefined) return value
  if (set instanceof TextSet) return set.add(value)
  if (hasValue(set, value)) return set
  if (!Array.isArray(set)) return [set, value]
  if (set.length === arrayLimit) return new TextSet(set).add(value)
  set.push(value)
  return set
}

/** Removes a value and returns the resulting set. The given set may be modified, so use only the result afterwards. */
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

/** Whether the set contains a value. */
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

/** Returns an arbitrary value of the set, or undefined if the set is empty. */
export function anyOf<T extends string | number>(set: SmallSet<T>): T | undefined {
  if (set instanceof TextSet) return set[Symbol.iterator]().next().value
  return Array.isArray(set) ? set[0] : set
}

/** A copy of all values, in no particular order. */
export function valuesOf<T extends string | number>(set: SmallSet<T>): T[] {
  if (set === undefined) return []
  // The iterator is passed explicitly, because V8 spreads a built-in Set iterator much faster than any other iterable.
  if (set instanceof TextSet) return [...set[Symbol.iterator]()]
  return Array.isArray(set) ? [...set] : [set]
}

/** How many values there are. */
export function countOf<T extends string | number>(set: SmallSet<T>): number {
  if (set === undefined) return 0
  if (set instanceof TextSet) return set.size
  return Array.isArray(set) ? set.length : 1
}
