/** A leader's behaviour beyond the spec's machine: which learners it rejects, and when it answers. */
// runner: computes
import test from 'ava'
import { emptyDisk as nothing } from '../../../spec/broadcast/store.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { Leader } from '../../../src/core/broadcast/hosted/hosted-leader.js'
import type { Quorums } from '../../../src/core/broadcast/quorums.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ensemble } from '../../spec/broadcast/store-of.js'
import { accepted, ackOf, epochAck, established, joins, propose } from './established-leader.js'
import { info, LeaderRig, limits, request } from './leader-rig.js'
import { majority } from './majority.js'
import { transaction } from './transactions.js'

test('BROADCAST-68: a leader rejects learners that it can’t lead, with the reason', (t) => {
  for (const [said, why] of [
    [{ ...info(2, 0), protocolVersion: 1 }, /protocol version 0x1; this leader speaks 0x10000/],
    [info(1, 0), /this leader's myid, 1: each server needs its own/],
    [{ ...info(2, 0), configVersion: 1n }, /configuration 1, later than this leader's 0/],
    [info(2, 0x7fffffff), /accepted epoch 2147483647: must be -1 to 2147483646/],
    [info(2, -2), /accepted epoch -2/],
  ] as const) {
    const rig = new LeaderRig(ensemble, nothing)
    rig.leader.lead()
    rig.connect(2)
    rig.say(2, said)
    t.deepEqual(rig.closed, [2])
    t.regex(rig.whys[0]!, why)
    t.is(rig.leader.state, 'discovery.awaitingLearners')
    t.is(rig.leader.epoch, 1)
  }
  t.throws(() => new LeaderRig(ensemble, { ...nothing, acceptedEpoch: 0x7fffffff }), {
    instanceOf: RangeError,
    message: /accepted epoch 2147483647/,
  })
})

test('BROADCAST-20, BROADCAST-25: a follower that lost its disk is accepted, but its acceptance of the epoch does not count', (t) => {
  const acceptedBy = (lastZxid: bigint) => {
    const rig = new LeaderRig(ensemble, nothing)
    rig.leader.lead()
    rig.connect(2)
    rig.say(2, info(2, -1))
    rig.write()
    rig.say(2, { ...accepted, lastZxid })
    t.deepEqual([rig.closed, rig.leader.epoch], [[], 1])
    return rig.leader.state
  }
  t.not(acceptedBy(-1n), acceptedBy(0n))
})

test('BROADCAST-68: a follower that is no participant gets proposals, but has no vote', (t) => {
  const rig = new LeaderRig(ensemble, nothing)
  rig.leader.lead()
  for (const sid of [4, 7]) {
    rig.connect(sid)
    rig.say(sid, info(sid, 0))
  }
  t.is(rig.leader.state, 'discovery.awaitingLearners')
  rig.connect(2)
  rig.say(2, info(2, 0))
  rig.write()
  for (const sid of [4, 7]) rig.say(sid, accepted)
  t.is(rig.leader.state, 'discovery.awaitingEpochAcks')
  rig.say(2, accepted)
  rig.write()
  for (const sid of [4, 7]) rig.say(sid, epochAck)
  t.is(rig.leader.state, 'synchronization.awaitingNewLeaderAcks')
  rig.say(2, epochAck)
  t.is(rig.leader.state, 'broadcast')
  propose(rig, 1)
  for (const sid of [4, 7]) {
    t.is(rig.streamOf(sid).at(-1), rig.streamOf(2).at(-1))
    rig.say(sid, ackOf(1n))
  }
  t.is(rig.leader.census.withoutVote, 2)
  t.is(rig.leader.census.followers, 3)
  t.deepEqual(rig.closed, [])
})

test('BROADCAST-68: an observer need not be listed, and one without a number not be alone', (t) => {
  const rig = established()
  const observer = { ...info(4, 0, ensemble), sid: 2n ** 63n - 1n }
  for (const sid of [5, 6]) {
    rig.connect(sid)
    rig.say(sid, observer)
    rig.say(sid, accepted)
  }
  t.deepEqual(rig.closed, [])
  t.is(rig.streamOf(5)[0], 'LEADERINFO 1')
})

test('BROADCAST-68: a participant that connects as an observer gets no proposals, and has no vote', (t) => {
  const rig = new LeaderRig(ensemble, nothing)
  rig.leader.lead()
  rig.connect(2)
  rig.say(2, { ...info(2, 0), type: 'OBSERVERINFO' })
  t.is(rig.leader.state, 'discovery.awaitingLearners')
  rig.connect(3)
  rig.say(3, info(3, 0))
  t.is(rig.leader.state, 'discovery.acceptingEpoch')
  rig.write()
  rig.say(2, accepted)
  t.is(rig.leader.state, 'discovery.awaitingEpochAcks')
  rig.say(3, accepted)
  rig.write()
  rig.say(2, epochAck)
  t.is(rig.leader.state, 'synchronization.awaitingNewLeaderAcks')
  rig.say(3, epochAck)
  propose(rig, 1)
  rig.leader.logged(makeZxid(1, 1n))
  rig.say(2, ackOf(1n))
  t.deepEqual(rig.commits, ['established 1'])
  t.is(rig.streamOf(2).at(-1), 'UPTODATE')
  rig.say(3, ackOf(1n))
  t.is(rig.streamOf(2).at(-1), `INFORM ${makeZxid(1, 1n)} 1`)
})

test('BROADCAST-68, BROADCAST-61: a server that reconnects has one connection, without its earlier acknowledgements', (t) => {
  const rig = established()
  joins(rig, 2)
  propose(rig, 1)
  rig.say(2, ackOf(1n))
  rig.connect(2)
  rig.say(2, info(2, 0))
  t.deepEqual(rig.closed, [2])
  t.is(rig.whys[0], 'server 2 has reconnected')
  rig.say(2, accepted)
  rig.leader.logged(makeZxid(1, 1n))
  t.deepEqual(rig.commits, ['established 1'])
  rig.say(3, ackOf(1n))
  t.is(rig.commits.length, 2)
})

test('BROADCAST-61: a closed connection takes its acknowledgements with it', (t) => {
  const rig = new LeaderRig({ ...ensemble, participants: [1, 2, 3, 4, 5], observers: [] }, nothing)
  rig.leader.lead()
  for (const sid of [2, 3]) {
    rig.connect(sid)
    rig.say(sid, info(sid, 0))
  }
  rig.write()
  for (const sid of [2, 3]) rig.say(sid, accepted)
  rig.write()
  for (const sid of [2, 3]) rig.say(sid, epochAck)
  propose(rig, 1)
  rig.leader.logged(makeZxid(1, 1n))
  rig.say(2, ackOf(1n))
  rig.disconnect(2)
  rig.say(3, ackOf(1n))
  t.deepEqual(rig.commits, ['established 1'])
  rig.connect(2)
  rig.say(2, { ...info(2, 1), dropsLog: true })
  rig.say(2, { type: 'ACKEPOCH', currentEpoch: -1, lastZxid: makeZxid(1, 1n) })
  t.deepEqual(rig.streamOf(2).slice(1), [
    `TRUNC ${makeZxid(1, 0n)}`,
    `PROPOSAL ${makeZxid(1, 1n)} 1`,
    'NEWLEADER 1',
  ])
  rig.say(2, epochAck)
  rig.say(2, ackOf(1n))
  t.is(rig.commits.length, 2)
})

test('BROADCAST-59, ANSWERS-22: a sync is answered once all earlier proposals are committed, or at once', (t) => {
  const rig = established()
  const sync = (cxid: number) => ({ type: 'SYNC', sessionId: 1n, cxid, body: Buffer.alloc(0) }) as const
  const own: string[] = []
  rig.say(3, sync(1))
  t.is(rig.streamOf(3).at(-1), 'SYNC')
  propose(rig, 1, 2)
  rig.say(3, sync(2))
  rig.leader.whenCommitted(() => own.push('own'))
  propose(rig, 3)
  const before = rig.streamOf(3).length
  rig.leader.logged(makeZxid(1, 3n))
  rig.say(3, ackOf(1n))
  t.deepEqual([rig.streamOf(3).slice(before), own], [[`COMMIT ${makeZxid(1, 1n)}`], []])
  rig.say(3, ackOf(2n))
  t.deepEqual(rig.streamOf(3).slice(before + 1), [`COMMIT ${makeZxid(1, 2n)}`, 'SYNC'])
  t.deepEqual(own, ['own'])
  t.deepEqual(rig.asked, ['sync 1', 'sync 2'])
  // A disconnected learner gets no answer.
  propose(rig, 4)
  joins(rig, 2)
  rig.say(2, sync(3))
  rig.disconnect(2)
  rig.say(3, ackOf(3n))
  rig.say(3, ackOf(4n))
  rig.leader.logged(makeZxid(1, 4n))
  t.is(rig.commits.length, 5)
})

test('BROADCAST-59: a learner asks for sessions, and reports active ones', (t) => {
  const rig = established()
  rig.say(3, { type: 'REVALIDATE', sessionId: 5n, timeout: 4000 })
  rig.say(3, { type: 'PING', touched: [{ sessionId: 6n, timeout: 4000 }] })
  t.deepEqual(rig.asked, ['revalidate 5 4000', 'touched 6'])
  t.is(rig.streamOf(3).at(-1), 'REVALIDATE')
  rig.leader.answerRevalidate(99, 5n, true)
})

test('a host’s call during a step waits until the step has ended', (t) => {
  const rig = new LeaderRig({ ...ensemble, participants: [1] }, nothing)
  const told: string[] = []
  const leader: Leader = new Leader(
    Object.assign(Object.create(rig) as LeaderRig, {
      writeAcceptedEpoch: () => leader.acceptedEpochWritten(),
      writeCurrentEpoch: () => leader.currentEpochWritten(),
      established: () => propose({ leader } as LeaderRig, 1),
      append: ({ header }: { header: { zxid: bigint } }) => {
        told.push(`append ${header.zxid & 0xffn}`)
        leader.logged(header.zxid)
      },
      commit: ({ header }: { header: { zxid: bigint; cxid: number } }) => {
        told.push(`commit ${header.zxid & 0xffn}`)
        if (header.cxid < 3) propose({ leader } as LeaderRig, header.cxid + 1)
        else leader.giveUp('done')
      },
      left: ({ why }: { why: string }) => told.push(why),
    }),
    {
      ...limits,
      sid: 1n,
      quorums: { isVoter: () => true, isQuorum: (sids) => sids.has(1n) },
      acceptedEpoch: 0,
      currentEpoch: 0,
      lastZxid: 0n,
      committedLog: rig.server.committedLog,
    },
  )
  leader.lead()
  t.deepEqual(told, ['append 1', 'commit 1', 'append 2', 'commit 2', 'append 3', 'commit 3', 'done'])
  t.is(leader.state, 'left')
})

test('RECONFIGURATION-23, RECONFIGURATION-31: a host activates a configuration after the writes before it, and can refuse to lead by it', (t) => {
  const rig = established()
  const activated = (config: string) => {
    rig.commits.push(`active ${config}`)
    return false
  }
  Object.assign(rig, { activated })
  const txn = { op: 'setData', path: '/zookeeper/config', data: Buffer.from('new'), version: -1 } as const
  const change = (zxid: bigint): Transaction => {
    const { header } = transaction(zxid, 2)
    return { header: { ...header, type: OpCode.reconfig }, txn }
  }
  propose(rig, 1)
  rig.leader.propose(change)
  propose(rig, 3)
  for (const counter of [1n, 2n, 3n]) rig.say(3, ackOf(counter))
  rig.leader.logged(makeZxid(1, 3n))
  const [first, second] = [transaction(makeZxid(1, 1n), 1), change(makeZxid(1, 2n))]
  t.deepEqual(rig.commits, ['established 1', first, 'active new', second])
  t.is(rig.whys.at(-1), 'the new configuration makes server 3 the leader')
})

test('BROADCAST-51: a transaction must have the assigned zxid', (t) => {
  const rig = established()
  t.throws(() => rig.leader.propose(() => transaction(5n, 1)), {
    instanceOf: RangeError,
    message: /0x5: must be 0x100000001/,
  })
  // It was no proposal, and the next one is.
  rig.say(3, request(8))
  t.is(rig.streamOf(3).at(-1), `PROPOSAL ${makeZxid(1, 1n)} 8`)
})

test('BROADCAST-51: a write that finds no zxid is not built', (t) => {
  const rig = established({ counterLimit: 2n })
  propose(rig, 1)
  rig.leader.propose(() => t.fail('the epoch is used up') as never)
  t.is(rig.leader.state, 'left')
  t.is(rig.whys.at(-1), 'epoch 1 has used all its zxids')
})

test('BROADCAST-53: only proposed transactions can be logged', (t) => {
  const rig = established()
  propose(rig, 1)
  t.throws(() => rig.leader.logged(makeZxid(1, 2n)), {
    instanceOf: RangeError,
    message: /have 0x100000002, and 0x100000001 is the last proposal/,
  })
})

test('RECONFIGURATION-45: a leader refuses who is ahead of it, but not who will vote only with the pending members', (t) => {
  const [active, pending] = [majority([1, 2]), majority([2, 3])]
  const quorums: Quorums = {
    active,
    isVoter: (sid) => active.isVoter(sid) || pending.isVoter(sid),
    isQuorum: (sids) => active.isQuorum(sids) && pending.isQuorum(sids),
  }
  const rig = new LeaderRig(ensemble, nothing, { quorums })
  rig.leader.lead()
  for (const sid of [2, 3]) {
    rig.connect(sid)
    rig.say(sid, info(sid, 0))
  }
  rig.write()
  for (const sid of [3, 2]) rig.say(sid, { type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 1n })
  t.deepEqual(rig.closed, [2])
})
