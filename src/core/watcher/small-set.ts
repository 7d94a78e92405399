/** A set that saves memory while it is small: a single value, then an array, then a Set. */
import { TextSet } from '../../base/collections/text-map.js'

/** Some values, each once; undefined when there are none. Not for values that are arrays or Sets. */
export type SmallSet<T extends string | number> = T | T[] | TextSet<T> | undefined

/** Values up to which an array is looked through. */
const arrayLimit = 16

/** The set with another value. May change the given one. */
export function withValue<T extends string | number>(few: SmallSet<T>, value: T): SmallSet<T> {
  if (few === undefined) return value
  if (few instanceof TextSet) return few.add(value)
  if (hasValue(few, value)) return few
  if (!Array.isArray(few)) return [few, value]
  if (few.length === arrayLimit) return new TextSet(few).add(value)
  few.push(value)
  return few
}

/** The set without a value. May change the given one. */
export function withoutValue<T extends string | number>(few: SmallSet<T>, value: T): SmallSet<T> {
  if (few instanceof TextSet) {
    few.delete(value)
    return few.size === 0 ? undefined : few
  }
  if (!Array.isArray(few)) return few === value ? undefined : few
  const at = few.indexOf(value)
  if (at < 0) return few
  few[at] = few[few.length - 1]!
  few.length--
  return few.length === 1 ? few[0] : few
}

/** Whether a value is there. */
export function hasValue<T extends string | number>(few: SmallSet<T>, value: T): boolean {
  if (few instanceof TextSet) return few.has(value)
  return Array.isArray(few) ? few.includes(value) : few === value
}

/** The equal string that is in the set already, if it is found cheaply; otherwise the value itself. */
export function asKnown<T extends string | number>(few: SmallSet<T>, value: T): T {
  if (few instanceof TextSet) return value
  return (Array.isArray(few) ? few.find((each) => each === value) : few === value ? few : undefined) ?? value
}

/** Any one value. */
export function anyOf<T extends string | number>(few: SmallSet<T>): T | undefined {
  if (few instanceof TextSet) return few[Symbol.iterator]().next().value
  return Array.isArray(few) ? few[0] : few
}

/** A copy of all values, in no particular order. */
export function valuesOf<T extends string | number>(few: SmallSet<T>): T[] {
  if (few === undefined) return []
  // V8 copies a Set's own iterator much faster than another iterable.
  if (few instanceof TextSet) return [...few[Symbol.iterator]()]
  return Array.isArray(few) ? [...few] : [few]
}

/** How many values there are. */
export function countOf<T extends string | number>(few: SmallSet<T>): number {
  if (few === undefined) return 0
  if (few instanceof TextSet) return few.size
  return Array.isArray(few) ? few.length : 1
}
