// runner: computes
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import test from 'ava'
import { isSameValue } from '../../../src/core/machine/same-value.js'

test("two values are equal where Node's own comparison says so", async (t) => {
  const value = fc.oneof(
    fc.jsonValue(),
    fc.uint8Array(),
    fc.uniqueArray(fc.nat()).map((all) => new Set(all)),
  )
  await t.notThrowsAsync(async () => {
    await fc.assert(fc.property(value, value, (a, b) => isSameValue(a, b) === isDeepStrictEqual(a, b)))
    await fc.assert(fc.property(value, (a) => isSameValue(a, structuredClone(a))))
  })
})

test('a key that is there with nothing in it differs from none; maps are compared by key', (t) => {
  t.false(isSameValue({ a: undefined }, {}))
  t.false(isSameValue({ a: undefined }, { b: undefined }))
  t.true(isSameValue(new Map([['a', [1]]]), new Map([['a', [1]]])))
  t.false(isSameValue(new Map([['a', [1]]]), new Map([['a', [2]]])))
  t.false(isSameValue([], {}))
})
