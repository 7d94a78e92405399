/** Equal values have equal hashes. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { canonical } from '../../../src/check/values/canonical.js'
import { hashValue } from '../../../src/check/values/value-hash.js'
import { inGate } from '../../support/skips.js'

const key = (value: unknown): string => {
  const { low, high } = hashValue(value)
  return `${low} ${high}`
}

inGate(test)('two values have the same hash when they have the same text, and only then', async (t) => {
  const leaf = fc.constantFrom<unknown>(
    null,
    true,
    false,
    0,
    -0,
    1,
    -1,
    0.5,
    2 ** 32,
    2 ** 33,
    '',
    '1',
    'a',
    'b',
  )
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 3 }, leaf, tie('list'), tie('fields')),
    list: fc.array(tie('value'), { maxLength: 3 }),
    fields: fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.option(tie('value'), { nil: undefined })),
  }))
  const seen = new Map<string, string>()
  const textOf = new Map<string, string>()
  await fc.assert(
    fc.property(value, (value) => {
      const [text, hash] = [canonical(value), key(value)]
      t.is(seen.get(text) ?? hash, hash, text)
      t.is(textOf.get(hash) ?? text, text)
      seen.set(text, hash)
      textOf.set(hash, text)
    }),
    { numRuns: 20_000 },
  )
  t.true(seen.size > 1000, `${seen.size} different values`)
})

test('swapped values are distinguished', (t) => {
  const values = [
    { a: 'b' },
    { b: 'a' },
    { a: 'a', b: 'b' },
    { a: 'b', b: 'a' },
    ['a', 'b'],
    ['b', 'a'],
    [['a'], 'b'],
    ['a', ['b']],
    [],
    [[]],
    {},
    [{}],
    { a: {}, b: [] },
    { a: [], b: {} },
    '1',
    1,
    [1, 2],
    [2, 1],
    [0x100000002],
    [0x200000001],
  ]
  t.is(new Set(values.map(key)).size, values.length)
})

test('each half of the hashes is spread as chance would spread it', (t) => {
  const count = 200_000
  const values = Array.from({ length: count }, (_, at) => ({
    sid: at % 5,
    log: [{ zxid: 2 ** 32 + (at % 1000) }, { zxid: 2 ** 33 + Math.floor(at / 1000) }],
  }))
  const hashes = values.map(hashValue)
  // By chance about 5 of so many meet in 32 bits.
  for (const half of ['low', 'high'] as const)
    t.true(count - new Set(hashes.map((hash) => hash[half])).size < 25, half)
})

test('a value that is not plain data is refused by name', (t) => {
  for (const value of [new Map(), NaN, () => 0, Symbol('x'), 1n, undefined])
    t.throws(() => hashValue([value]), { message: /not plain data/ })
})
