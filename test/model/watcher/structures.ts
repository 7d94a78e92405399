/**
 * The tables save memory and work by choosing a representation by size (WATCHER-82, WIRE-85). A wrong choice changes no
 * notification, so these comparisons look at the structures themselves, beside plain sets.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { TextSet } from '../../../src/base/collections/text-map.js'
import { JointIndex } from '../../../src/core/watcher/joint-index.js'
import { PathTable } from '../../../src/core/watcher/path-table.js'
import {
  anyOf,
  countOf,
  hasValue,
  intern,
  type SmallSet,
  valuesOf,
  withoutValue,
  withValue,
} from '../../../src/core/watcher/small-set.js'

/** The server's limit for searching a set linearly. */
const arrayLimit = 16

interface SetChange {
  readonly adds: boolean
  readonly value: number
}

/** Random changes alone would seldom fill a set beyond the limit, or empty it. */
export const setChanges: fc.Arbitrary<readonly SetChange[]> = fc
  .tuple(
    fc.constantFrom(0, 1, 2, arrayLimit, arrayLimit + 1),
    fc.array(fc.record({ adds: fc.boolean(), value: fc.nat(3) })),
  )
  .map(([size, later]) => {
    const all = (adds: boolean) => Array.from({ length: size }, (_, value) => ({ adds, value }))
    return [...all(true), ...later, ...all(false)]
  })

export function compareSmallSet(changes: readonly SetChange[]): void {
  let found: SmallSet<number>
  const expected = new Set<number>()
  let isLarge = false
  for (const { adds, value } of changes) {
    found = adds ? withValue(found, value) : withoutValue(found, value)
    if (adds) expected.add(value)
    else expected.delete(value)
    isLarge = expected.size > (isLarge ? 0 : arrayLimit)
    assert.deepEqual(
      [valuesOf(found).sort(), countOf(found), hasValue(found, value), expected.has(anyOf(found)!)],
      [[...expected].sort(), expected.size, adds, expected.size > 0],
    )
    assert.deepEqual(
      [found instanceof TextSet, Array.isArray(found)],
      [isLarge, !isLarge && expected.size > 1],
    )
    // Two copies of a string can't be told apart, but 0 and -0 can, and they are equal too.
    assert.equal(intern(found, -0), !isLarge && expected.has(0) ? 0 : -0)
  }
}

/** A table knows the lengths of exactly those paths that are watched. */
export function compareLengths(changes: readonly SetChange[]): void {
  const table = new PathTable('recursive')
  const paths = ['/p', '/q', '/pq']
  for (const { adds, value } of changes) {
    table[adds ? 'set' : 'drop'](paths[value % paths.length]!, value)
    const watched = paths.filter((path) => table.isWatched(path))
    for (const { length } of paths)
      assert.equal(
        table.hasPathOfLength(length),
        watched.some((path) => path.length === length),
      )
  }
}

/** Some tables, each with the values of some keys. */
export const multimaps = fc.array(
  fc.dictionary(fc.constantFrom('a', 'b', 'c', 'd'), fc.subarray([1, 2, 3, 4], { minLength: 1 })),
  { minLength: 1, maxLength: 3 },
)

/** Counting must merge neither the largest table nor a key's largest set, and must not search an empty table. */
export function compareJointIndex(tables: readonly Readonly<Record<string, readonly number[]>>[]): void {
  const sizes = tables.map((table) => Object.keys(table).length)
  const valuesAt = (key: string) => tables.map((table) => table[key] ?? [])
  let [mergedKeys, mergedValues] = [0, 0]
  const toSet = (values: readonly number[]) =>
    Object.assign(new TextSet(values), {
      [Symbol.iterator]: () => ((mergedValues += values.length), values.values()),
    })
  const indexes = tables.map((table, at) =>
    Object.assign(new Map(Object.entries(table).map(([key, values]) => [key, toSet(values)])), {
      keys: () => ((mergedKeys += sizes[at]!), Object.keys(table).values()),
      has: (key: string) => (assert.notEqual(sizes[at], 0), key in table),
    }),
  )
  const counts: [string, number][] = []
  new JointIndex<string, number>(indexes).eachCount((key, count) => counts.push([key, count]))
  const keys = [...new Set(tables.flatMap(Object.keys))].sort()
  const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0)
  const sumOfSmaller = (numbers: readonly number[]) => sum(numbers) - Math.max(...numbers)
  assert.deepEqual(
    [counts.sort(), mergedKeys, mergedValues],
    [
      keys.map((key) => [key, new Set(valuesAt(key).flat()).size]),
      sumOfSmaller(sizes),
      sum(keys.map((key) => sumOfSmaller(valuesAt(key).map(({ length }) => length)))),
    ],
  )
}
