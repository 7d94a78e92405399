/** The small set's copies. The model test of watches compares its content with a Set. */
// runner: computes
import test from 'ava'
import { intern, valuesOf, withoutValue, withValue } from '../../../src/core/watcher/small-set.js'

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
