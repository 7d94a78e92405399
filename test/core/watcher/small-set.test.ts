/** The small set behaves like a Set. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import {
  anyOf,
  intern,
  countOf,
  type SmallSet,
  hasValue,
  valuesOf,
  withoutValue,
  withValue,
} from '../../../src/core/watcher/small-set.js'

const change = fc.record({ adds: fc.boolean(), value: fc.nat(24) })

test('added and removed values leave the content of a Set, from none to many', async (t) => {
  await fc.assert(
    fc.property(fc.nat(24), fc.array(change, { maxLength: 120 }), (size, later) => {
      // Random changes alone seldom fill it enough to become a Set.
      const changes = [...Array.from({ length: size }, (_, value) => ({ adds: true, value })), ...later]
      let few: SmallSet<number>
      const model = new Set<number>()
      for (const { adds, value } of changes) {
        few = adds ? withValue(few, value) : withoutValue(few, value)
        if (adds) model.add(value)
        else model.delete(value)
        t.deepEqual(valuesOf(few).sort(), [...model].sort())
        t.is(countOf(few), model.size)
        t.is(valuesOf(few).length, model.size)
        t.is(hasValue(few, value), adds)
        t.is(anyOf(few) === undefined, model.size === 0)
        t.is(model.has(anyOf(few)!), model.size > 0)
        t.is(few === undefined, model.size === 0)
      }
    }),
  )
})

test('a list of the values does not change later', (t) => {
  const few = withValue(withValue<string>('a', 'b'), 'c')
  const values = valuesOf(few)
  withoutValue(few, 'a')
  t.deepEqual(values, ['a', 'b', 'c'])
})

test('an equal value is returned as it is stored, or as it was given', (t) => {
  const few = withValue<string>('/a', '/b')
  t.deepEqual([intern(few, '/b'), intern(few, '/c'), intern<string>('/a', '/a')], ['/b', '/c', '/a'])
  t.is(intern<string>('/a', '/c'), '/c')
})
