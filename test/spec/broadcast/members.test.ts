/** Each configuration has its own groups and weights (QUORUM-30). */
// runner: computes
import test from 'ava'
import type { Configuration, Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { alsoNeeding, isAcked, mayReconfigure } from '../../../spec/broadcast/leader-members.js'
import { leaderOf, type LeaderContext, newcomer, at } from '../../../spec/broadcast/leader-context.js'
import { isQuorum, mayLead } from '../../../spec/broadcast/ensemble-quorums.js'
import { activate, activeOf } from '../../../spec/broadcast/members.js'
import { storeOf, txn } from './store-of.js'

const weighing = (weights: readonly number[]) => [weights.map((weight, at) => ({ sid: at + 1, weight }))]
const first = { participants: [1, 2, 3], observers: [], version: 1 }
const heavy: Configuration = { ...first, version: 5, groups: weighing([3, 1, 0]) }
const ensemble: Ensemble = { ...storeOf({}, 1).ensemble, ...first, pending: null }
const changing = { ...ensemble, pending: heavy }

test('QUORUM-30: pending members decide by their own weights, beside the active ones by theirs', (t) => {
  t.false(isQuorum(changing, [2, 3]))
  t.false(isQuorum(changing, [1]))
  t.true(isQuorum(changing, [1, 3]))
  t.true(mayLead(changing, 3))
  t.false(mayLead(activate(ensemble, heavy), 3))
})

test('RECONFIGURATION-23: members become active with their groups, and without those before them', (t) => {
  const active = activate(ensemble, heavy)
  t.deepEqual(activeOf(active), heavy)
  t.true(isQuorum(active, [1]))
  t.deepEqual(activeOf(activate(active, { ...first, version: 9 })), { ...first, version: 9 })
})

test('RECONFIGURATION-11, RECONFIGURATION-21: a leader counts new and earlier members by their own weights', (t) => {
  const leader: LeaderContext = { ...leaderOf(storeOf({}, 2)), ensemble }
  const synced = at(newcomer(leader, 3), 3, { stage: 'uptodate' })
  const ask = (groups: Configuration['groups']) =>
    mayReconfigure(synced, {
      type: 'RECONFIG',
      request: 1,
      members: { participants: [1, 2, 3], observers: [], ...(groups && { groups }) },
    })
  t.true(ask(undefined))
  t.false(ask(heavy.groups))
  const { earlier } = alsoNeeding({ ...activate(ensemble, heavy), pending: { ...first, version: 9 } })
  const proposal = { txn: txn(1, 1), acks: [2, 3], ...(earlier && { earlier }) }
  t.false(isAcked(leader, proposal))
  t.true(isAcked(leader, { ...proposal, acks: [1, 2] }))
})
