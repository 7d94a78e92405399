/** A leader's steps return what is to be done, in the order that all durability rests on. */
// runner: computes
import test from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { CommittedLog } from '../../../src/core/broadcast/committed-log.js'
import { LeaderCore } from '../../../src/core/broadcast/leader-core.js'
import type { LeaderEffect } from '../../../src/core/broadcast/leader-effects.js'
import type { LeaderQueries } from '../../../src/core/broadcast/hosted/leader-host.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { accepted, ackOf, epochAck } from './established-leader.js'
import { info, limits } from './leader-rig.js'
import { majority } from './majority.js'
import { transaction } from './transactions.js'

/** Without notes for the log. */
const doneBy = (effects: readonly LeaderEffect[]) => effects.filter(({ type }) => type !== 'SYNCHRONIZES')

const [first, second] = [1n, 2n].map((counter) => transaction(makeZxid(1, counter), Number(counter))) as [
  Transaction,
  Transaction,
]
const propose = (proposed: Transaction) => ({ type: 'PROPOSE', build: () => proposed }) as const

function created(queries?: LeaderQueries): LeaderCore {
  const [quorums, committedLog] = [majority([1, 2, 3]), new CommittedLog()]
  const disk = { acceptedEpoch: 0, currentEpoch: 0, lastZxid: 0n }
  return new LeaderCore({ ...limits, ...disk, sid: 1n, quorums, committedLog }, queries)
}

function elected(queries?: LeaderQueries): LeaderCore {
  const leader = created(queries)
  leader.step({ type: 'LEAD' })
  leader.connected(2)
  return leader
}

function established(queries?: LeaderQueries): LeaderCore {
  const leader = elected(queries)
  leader.received(2, info(2, 0))
  leader.step({ type: 'ACCEPTED_EPOCH_WRITTEN' })
  leader.received(2, accepted)
  leader.step({ type: 'CURRENT_EPOCH_WRITTEN' })
  leader.received(2, epochAck)
  return leader
}

test('a step ends with its states if it is traced', (t) => {
  const event = { type: 'LEAD' } as const
  const states = { before: 'elected', after: 'discovery.awaitingLearners' }
  t.deepEqual(created({ isTraced: true }).step(event), [{ type: 'STEPPED', event, ...states }])
  t.deepEqual(created().step(event), [])
})

test('BROADCAST-22, BROADCAST-30, BROADCAST-39: an epoch is sent once it is written, and begins once a quorum has it', (t) => {
  const leader = elected()
  t.deepEqual(doneBy(leader.received(2, info(2, 0))), [{ type: 'WRITE_ACCEPTED_EPOCH', epoch: 1 }])
  t.deepEqual(doneBy(leader.step({ type: 'ACCEPTED_EPOCH_WRITTEN' })), [
    { type: 'SEND', to: 2, message: { type: 'LEADERINFO', epoch: 1, protocolVersion: 0x10000 } },
  ])
  t.deepEqual(doneBy(leader.received(2, accepted)), [
    { type: 'SEND', to: 2, message: { type: 'DIFF', zxid: 0n } },
    { type: 'SEND', to: 2, message: { type: 'NEWLEADER', epoch: 1, config: null } },
    { type: 'WRITE_CURRENT_EPOCH', epoch: 1 },
  ])
  t.deepEqual(doneBy(leader.received(2, epochAck)), [])
  t.deepEqual(doneBy(leader.step({ type: 'CURRENT_EPOCH_WRITTEN' })), [
    { type: 'ESTABLISHED', epoch: 1 },
    { type: 'SEND', to: 2, message: { type: 'UPTODATE', zxid: -1n } },
  ])
})

test('BROADCAST-51, BROADCAST-52, BROADCAST-53, BROADCAST-54: a write is logged and proposed, and committed once a quorum has it on disk', (t) => {
  const leader = established()
  t.deepEqual(doneBy(leader.step(propose(first))), [
    { type: 'APPEND', transaction: first },
    { type: 'SEND', to: 2, message: { type: 'PROPOSAL', transaction: first } },
  ])
  t.deepEqual(doneBy(leader.received(2, ackOf(1n))), [])
  t.deepEqual(doneBy(leader.step({ type: 'LOGGED', zxid: first.header.zxid })), [
    { type: 'COMMIT', transaction: first },
    { type: 'SEND', to: 2, message: { type: 'COMMIT', zxid: first.header.zxid } },
  ])
})

test('BROADCAST-59, ENSEMBLE-61: a sync is answered after the writes before it, and a leader that retires ends after them', (t) => {
  const leader = established()
  t.deepEqual(leader.sync(), [{ type: 'SYNCED' }])
  leader.step(propose(first))
  t.deepEqual([leader.sync(2), leader.sync(), doneBy(leader.retire('enough'))], [[], [], []])
  t.deepEqual(leader.step(propose(second)), [])
  leader.received(2, ackOf(1n))
  t.deepEqual(doneBy(leader.step({ type: 'LOGGED', zxid: first.header.zxid })), [
    { type: 'COMMIT', transaction: first },
    { type: 'SEND', to: 2, message: { type: 'COMMIT', zxid: first.header.zxid } },
    { type: 'SEND', to: 2, message: { type: 'SYNC' } },
    { type: 'SYNCED' },
    { type: 'CLOSE', to: 2, why: 'this server stops leading' },
    { type: 'LEFT', leaving: { why: 'enough', database: 'withLog', nextLeader: undefined } },
  ])
  t.deepEqual(leader.tick(1e9), [])
})

test('RECONFIGURATION-30, RECONFIGURATION-31: a leader that the new members exclude names another, and commits nothing more', (t) => {
  const leader = established({ canLead: (sid) => sid !== 1n })
  const { zxid } = first.header
  const txn = { op: 'setData', path: '/zookeeper/config', data: Buffer.from('new'), version: -1 } as const
  const change: Transaction = { header: { ...first.header, type: OpCode.reconfig }, txn }
  leader.step(propose(change))
  leader.step(propose(second))
  for (const counter of [1n, 2n]) leader.received(2, ackOf(counter))
  t.deepEqual(doneBy(leader.step({ type: 'LOGGED', zxid: second.header.zxid })), [
    { type: 'ACTIVATED', text: 'new' },
    { type: 'COMMIT', transaction: change },
    { type: 'SEND', to: 2, message: { type: 'COMMITANDACTIVATE', zxid, nextLeader: 2n } },
    { type: 'CLOSE', to: 2, why: 'this server stops leading' },
    {
      type: 'LEFT',
      leaving: {
        why: 'the new configuration makes server 2 the leader',
        database: 'withLog',
        nextLeader: 2n,
      },
    },
  ])
})
