/** BROADCAST-85: what must stay possible, and who may be away on the way there. */
// runner: computes
import test from 'ava'
import { newWorld, type View, type World } from '../../../spec/ensemble/ensemble-world.js'
import { livenessOf } from '../../../spec/ensemble/liveness.js'
import { specEnsemble } from '../broadcast/store-of.js'

const ensemble = specEnsemble({ counterLimit: 2 ** 32 })
const { holds, endures, lacks } = livenessOf(ensemble)

const down: View = {
  life: 'down',
  leader: 0,
  epoch: 0,
  zxid: 0,
  isServing: false,
  acceptedEpoch: 1,
  served: 0,
  isBehind: false,
  isStuck: false,
  isUnaccepted: false,
  hasToSave: false,
  onDisk: [],
}
const looks: View = { ...down, life: 'looking' }
const leads: View = { ...down, life: 'leading', leader: 1, isServing: true }
const follows: View = { ...leads, life: 'following' }
const world = newWorld([])
const apart = (...cut: World['cut']): World => ({ ...world, cut })

test('BROADCAST-85: a quorum that serves is enough, whoever is down', (t) => {
  t.true(holds(world, [leads, follows, follows]))
  t.true(holds(world, [leads, follows, down]))
  t.false(holds(world, [leads, follows, looks]))
  t.false(holds(world, [leads, down, down]))
  t.false(holds(world, [down, looks, looks]))
  // BROADCAST-26: who promised itself to a later epoch waits for the next election.
  t.true(holds(world, [leads, follows, { ...looks, acceptedEpoch: 2 }]))
})

test('BROADCAST-85: nothing has to come back where servers that are a quorum reach each other', (t) => {
  t.true(endures(world, [looks, looks, down]))
  t.false(endures(world, [looks, down, down]))
  t.true(endures(apart([1, 3]), [looks, looks, looks]))
  t.false(endures(apart([1, 2]), [looks, looks, down]))
  t.false(endures(apart([1, 2], [1, 3], [2, 3]), [looks, looks, looks]))
})

test('BROADCAST-85: what never comes is named, and who is missed', (t) => {
  const proposed = { ...world, proposed: [{ zxid: 2 ** 32 + 1, request: 1 }] }
  t.is(
    lacks(proposed, [{ ...leads, isBehind: true }, follows, down]),
    '0x100000001 (write 1) is proposed, and never committed while server 3 stays down, though server 1 and server 2 are a quorum',
  )
  t.is(lacks(world, [looks, looks, looks]), 'no leader is ever established')
  t.is(lacks(world, [leads, follows, looks]), 'server 3 never serves all that was committed')
  t.regex(lacks(world, [leads, follows, down]), /^server 1 leads, and commits no other write while server 3/)
})
