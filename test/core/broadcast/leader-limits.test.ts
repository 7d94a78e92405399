/** The timeouts and limits of a leader. */
// runner: computes
import test from 'ava'
import { emptyDisk as nothing } from '../../../spec/broadcast/store.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ensemble } from '../../spec/broadcast/store-of.js'
import { accepted, ackOf, epochAck, established, joins, propose } from './established-leader.js'
import { info, LeaderRig, limits } from './leader-rig.js'

/** Lets time pass in small steps, with messages at each. */
function pass(rig: LeaderRig, from: number, ticks: number, meanwhile: () => void = () => undefined): number {
  for (let now = from; now < from + ticks * limits.tickTime; now += 250) {
    rig.leader.tick(now)
    meanwhile()
  }
  return from + ticks * limits.tickTime
}

test('BROADCAST-59, BROADCAST-62: a leader pings twice a tick, drops silent learners after syncLimit ticks, and stops leading without a quorum', (t) => {
  const rig = established()
  joins(rig, 2)
  rig.leader.tick(0)
  const pings = (sid: number) => rig.streamOf(sid).filter((text) => text === 'PING').length
  let now = pass(rig, 1, 1, () => rig.say(3, { type: 'PING', touched: [] }))
  t.is(pings(3), 1)
  now = pass(rig, now, 2, () => rig.say(3, { type: 'PING', touched: [] }))
  t.is(pings(3), 5)
  now = pass(rig, now, 3.5, () => rig.say(3, { type: 'PING', touched: [] }))
  t.deepEqual(rig.closed, [2])
  t.is(rig.whys[0], 'no message from server 2 for 5 ticks in state uptodate')
  t.is(rig.leader.state, 'broadcast')
  now = pass(rig, now, 4.5)
  t.is(rig.leader.state, 'broadcast')
  pass(rig, now, 2)
  t.is(rig.leader.state, 'left')
  t.is(rig.whys.at(-1), 'lost the quorum: left are servers 1')
})

test('BROADCAST-82: a learner gets no PING during discovery, where it has no rule for one', (t) => {
  const rig = established()
  rig.connect(2)
  let now = 0
  for (const message of [info(2, 0), accepted]) {
    now = pass(rig, now, 1, () => rig.say(3, { type: 'PING', touched: [] }))
    t.false(rig.streamOf(2).includes('PING'))
    rig.say(2, message)
  }
  rig.snapshotSent(2)
  rig.say(2, epochAck)
  pass(rig, now, 1)
  t.true(rig.streamOf(2).includes('PING'))
})

test('BROADCAST-62: a process that was stopped has not been left alone for so long', (t) => {
  const rig = established()
  for (let hour = 0; hour < 8; hour++) rig.leader.tick(hour * 3_600_000)
  t.is(rig.leader.state, 'broadcast')
})

test('BROADCAST-62: discovery, and synchronization, end after initLimit ticks', (t) => {
  const rig = new LeaderRig(ensemble, nothing)
  rig.leader.lead()
  rig.leader.tick(0)
  let now = pass(rig, 1, 10)
  rig.connect(3)
  rig.say(3, info(3, 0))
  rig.write()
  rig.say(3, accepted)
  t.is(rig.leader.state, 'synchronization.writingEpoch')
  rig.write()
  now = pass(rig, now, 10)
  t.is(rig.leader.state, 'synchronization.awaitingNewLeaderAcks')
  pass(rig, now, 2)
  t.is(rig.leader.state, 'left')

  const alone = new LeaderRig(ensemble, nothing)
  alone.leader.lead()
  alone.leader.tick(0)
  now = pass(alone, 1, 10)
  t.is(alone.leader.state, 'discovery.awaitingLearners')
  pass(alone, now, 2)
  t.is(alone.leader.state, 'left')
  t.regex(alone.whys.at(-1)!, /connected 1; accepted epoch 1: nobody; synchronized: nobody/)
})

test('BROADCAST-62: a silent connection is dropped, but not while it receives a snapshot', (t) => {
  const rig = established()
  const ping = () => rig.say(3, { type: 'PING', touched: [] })
  rig.connect(5)
  const id = rig.connect(2)
  rig.say(2, info(2, 0))
  rig.say(2, accepted)
  rig.leader.tick(0)
  let now = pass(rig, 1, 9.5, ping)
  rig.leader.progress(id)
  now = pass(rig, now, 5, ping)
  t.deepEqual(rig.closed, [5])
  pass(rig, now, 10, ping)
  t.deepEqual(rig.closed, [5, 2])
  t.is(rig.whys[1], 'no message from server 2 for 10 ticks in state synchronizing')
})

test('a follower that answers but does not log is reported as lagging, and later as caught up', (t) => {
  const said: string[] = []
  const rig = established()
  Object.assign(rig, { lagged: (sid: bigint, isBehind: boolean) => said.push(`${sid} ${isBehind}`) })
  joins(rig, 2)
  rig.leader.tick(0)
  let [last, acked] = [0n, 0n]
  const write = (isLogging: boolean) => () => {
    propose(rig, Number(++last))
    rig.say(3, ackOf(last))
    rig.say(2, { type: 'PING', touched: [] })
    while (isLogging && acked < last) rig.say(2, ackOf(++acked))
  }
  let now = pass(rig, 1, 1, write(true))
  t.deepEqual(said, [])
  now = pass(rig, now, 3, write(false))
  t.deepEqual(said, ['2 true'])
  pass(rig, now, 7, write(true))
  t.deepEqual(said, ['2 true', '2 false'])
})

test('BROADCAST-69: the queue behind a snapshot is bounded', (t) => {
  const rig = established({ backlogLimit: 1000 })
  rig.connect(2)
  rig.say(2, info(2, 0))
  rig.say(2, accepted)
  propose(rig, 1, 2, 3, 4, 5, 6, 7, 8)
  t.deepEqual(rig.closed, [])
  propose(rig, 9)
  t.deepEqual(rig.closed, [2])
  t.is(rig.whys[0], 'server 2 reads too slowly: 1116 bytes are waiting')
  t.is(rig.streamOf(3).filter((text) => text.startsWith('PROPOSAL')).length, 9)
})

test("BROADCAST-69: with stallTimeout, a learner that answers may exceed the backlog's limit", (t) => {
  const rig = established({ backlogLimit: 1000, stallTimeout: 5000 })
  rig.leader.backlog(rig.ids.get(3)!, 2000)
  t.deepEqual(rig.closed, [])
})

test('BROADCAST-69: the backlog of a connection is bounded, not counting its synchronization', (t) => {
  const rig = established({ backlogLimit: 1000 })
  propose(rig, 1, 2, 3, 4)
  for (const counter of [1n, 2n, 3n, 4n]) rig.say(3, ackOf(counter))
  rig.leader.logged(makeZxid(1, 4n))
  const id = rig.connect(2)
  rig.say(2, info(2, 1))
  rig.say(2, { type: 'ACKEPOCH', currentEpoch: -1, lastZxid: makeZxid(1, 1n) })
  // DIFF, and three proposals with their commits.
  const lacking = 24 + 3 * (24 + 100 + 24)
  rig.leader.backlog(id, 1000 + lacking)
  t.deepEqual(rig.closed, [])
  rig.say(2, epochAck)
  rig.leader.backlog(id, 1000)
  t.deepEqual(rig.closed, [])
  rig.leader.backlog(id, 1001)
  t.deepEqual(rig.closed, [2])
  t.is(rig.leader.state, 'broadcast')
})
