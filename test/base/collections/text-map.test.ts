/** Maps and sets of long texts behave as Map and Set do. */
// runner: computes
import { isDeepStrictEqual } from 'node:util'
import test from 'ava'
import * as fc from 'fast-check'
import { TextMap, TextSet } from '../../../src/base/collections/text-map.js'

/** They begin with each other, and end at and beside the borders of chunks. */
const texts = [1, 16_383, 16_384, 32_766, 32_767].flatMap((length) =>
  ['a', 'b'].map((last) => last.padStart(length, 'a')),
)

test('WIRE-85: texts of any length are added, found, listed and deleted as in a Map', async (t) => {
  const steps = fc.array(fc.tuple(fc.nat(texts.length - 1), fc.boolean()), { minLength: 20 })
  const agrees = fc.property(steps, (changes) => {
    const [model, map, set] = [new Map<string, number>(), new TextMap<number>(), new TextSet()]
    for (const [value, [at, isAdded]] of changes.entries()) {
      const text = texts[at]!
      const had = model.has(text)
      if (map.get(text) !== model.get(text) || map.has(text) !== had || set.has(text) !== had) return false
      if (isAdded) {
        model.set(text, value)
        map.set(text, value)
        set.add(text)
      } else if (map.delete(text) !== model.delete(text) || set.delete(text) !== had) return false
    }
    const keys = [...model.keys()]
    return isDeepStrictEqual([[...map], [...map.keys()], [...set]], [[...model], keys, keys])
  })
  await t.notThrowsAsync(() => fc.assert(agrees, { numRuns: 30 }))
})
