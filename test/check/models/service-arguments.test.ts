/** The arguments that the model `service` varies. */
// runner: computes
import test from 'ava'
import type { Request } from '../../../spec/vocabulary/index.js'
import { buildValues, varyEach, varyPairs } from '../../../src/check/models/service/scenes/arguments.js'

const requestWith = (args: object) => ({ op: 'mine', ...args }) as unknown as Request
const values = buildValues(2)

test('versions, switches and sessions vary, also in lists, and other arguments stay', (t) => {
  const othersOf = (args: object) => varyEach(requestWith(args), values).map((each) => Object.values(each)[1])
  t.deepEqual(othersOf({ expected: -1 }), [0, 1])
  t.deepEqual(othersOf({ cversion: 3 }), [-1, 0, 1])
  t.deepEqual(othersOf({ parts: [{ force: false }] }), [[{ force: true }]])
  t.deepEqual(othersOf({ heir: 2n }), [0n, 1n, 3n])
  t.deepEqual(othersOf({ limit: 2, name: 'b', data: Uint8Array.of(0) }), [])
})

test('two paths vary together, so a znode can move into its own subtree', (t) => {
  const pairs = varyPairs(requestWith({ from: '/a/d', to: '/a/x' }), values)
  t.true(pairs.some((each) => Object.values(each).join() === 'mine,/a/b,/a/b/c/y'))
})
