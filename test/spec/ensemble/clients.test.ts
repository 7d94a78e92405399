/** What clients are promised about the order of their writes. */
// runner: computes
import test from 'ava'
import type { Txn } from '../../../spec/broadcast/broadcast-types.js'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import { ofWorld } from '../../../spec/ensemble/ensemble-invariants.js'
import { ask, ignore, recordNote, newWorld, type World } from '../../../spec/ensemble/ensemble-world.js'

const first: World = { ...newWorld([]), asked: [] }
const asking = (...servers: readonly number[]): World => servers.reduce(ask, first)

/** The broken rules after the requests were committed in this order. */
function brokenBy(world: World, ...requests: readonly number[]): readonly string[] {
  const txns = requests.map((request, at): Txn => ({ zxid: makeZxid(1, at + 1), request }))
  const after = txns.reduce((known, txn) => recordNote(known, { type: 'committed', txn }), world)
  return ofWorld.filter(({ broken }) => broken(after) !== null).map(({ rule }) => rule)
}

test('SERVICE-23: the writes of one client are committed in their order, those of two in any', (t) => {
  t.deepEqual(brokenBy(asking(1, 1, 1), 1, 3), [])
  t.deepEqual(brokenBy(asking(1, 2), 2, 1), [])
  t.deepEqual(brokenBy(asking(1, 2, 1), 3, 2, 1), ['SERVICE-23'])
})

test('SERVICE-28: a write is committed once', (t) => {
  t.deepEqual(brokenBy(asking(1, 2), 1, 2), [])
  t.deepEqual(brokenBy(asking(1, 2), 1, 2, 1), ['SERVICE-28'])
})

test('SERVICE-12: a leader ignores no request that it has not proposed', (t) => {
  const txn: Txn = { zxid: makeZxid(1, 1), request: 1 }
  const proposed = recordNote(asking(1), { type: 'proposed', epoch: 1, txn })
  t.is(ignore(proposed, 1).broken, null)
  t.is(ignore(asking(1), 1).broken?.rule, 'SERVICE-12')
})
