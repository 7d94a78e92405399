/** BROADCAST-36: servers that don't say that they are zoospec's get nothing between NEWLEADER and UPTODATE. */
// runner: computes
import test from 'ava'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ensemble } from '../../spec/broadcast/store-of.js'
import { accepted, ackOf, epochAck, established, propose } from './established-leader.js'
import { info, type LeaderRig } from './leader-rig.js'

const zxid = (counter: bigint) => makeZxid(1, counter)

/** Server 2 or observer 4 connects and accepts the epoch. It lacks nothing if `lastZxid` is the epoch's beginning. */
function connects(rig: LeaderRig, sid: number, lastZxid = zxid(0n), mark: { dropsLog?: true } = {}): void {
  rig.connect(sid)
  rig.say(sid, { ...info(sid, 0, ensemble), ...mark })
  rig.say(sid, { ...accepted, lastZxid })
}

/** A write that a quorum has. */
function commits(rig: LeaderRig, counter: bigint): void {
  propose(rig, Number(counter))
  rig.leader.logged(zxid(counter))
  rig.say(3, ackOf(counter))
}

test('BROADCAST-36: an outstanding proposal and later ones follow UPTODATE, each with its commit', (t) => {
  const rig = established()
  propose(rig, 1)
  connects(rig, 2)
  t.deepEqual(rig.streamOf(2).slice(1), ['DIFF 4294967296', 'NEWLEADER 1'])
  rig.leader.logged(zxid(1n))
  rig.say(3, ackOf(1n))
  commits(rig, 2n)
  propose(rig, 3)
  t.is(rig.streamOf(2).at(-1), 'NEWLEADER 1')
  rig.say(2, epochAck)
  t.deepEqual(rig.streamOf(2).slice(3), [
    'UPTODATE',
    `PROPOSAL ${zxid(1n)} 1`,
    `COMMIT ${zxid(1n)}`,
    `PROPOSAL ${zxid(2n)} 2`,
    `COMMIT ${zxid(2n)}`,
    `PROPOSAL ${zxid(3n)} 3`,
  ])
  // From here on at once; and its acknowledgement counts.
  rig.say(2, ackOf(1n))
  rig.say(2, ackOf(2n))
  rig.say(2, ackOf(3n))
  rig.leader.logged(zxid(3n))
  t.is(rig.streamOf(2).at(-1), `COMMIT ${zxid(3n)}`)
  t.deepEqual(rig.closed, [])
})

test('BROADCAST-36, BROADCAST-37: commits during a snapshot precede NEWLEADER, and the rest waits', (t) => {
  const rig = established()
  connects(rig, 2, 0n)
  commits(rig, 1n)
  propose(rig, 2, 3)
  rig.say(3, ackOf(2n))
  rig.leader.logged(zxid(2n))
  rig.snapshotSent(2)
  t.deepEqual(rig.streamOf(2).slice(2), [
    `PROPOSAL ${zxid(1n)} 1`,
    `COMMIT ${zxid(1n)}`,
    `PROPOSAL ${zxid(2n)} 2`,
    `COMMIT ${zxid(2n)}`,
    'NEWLEADER 1',
  ])
  rig.say(2, epochAck)
  t.deepEqual(rig.streamOf(2).slice(7), ['UPTODATE', `PROPOSAL ${zxid(3n)} 3`])
})

test('BROADCAST-36: an observer gets writes that are committed meanwhile after UPTODATE', (t) => {
  const rig = established()
  connects(rig, 4)
  commits(rig, 1n)
  t.is(rig.streamOf(4).at(-1), 'NEWLEADER 1')
  rig.say(4, epochAck)
  t.deepEqual(rig.streamOf(4).slice(-2), ['UPTODATE', `INFORM ${zxid(1n)} 1`])
})

test('BROADCAST-36: zoospec’s own followers get everything at once', (t) => {
  const rig = established()
  propose(rig, 1)
  connects(rig, 2, zxid(0n), { dropsLog: true })
  rig.leader.logged(zxid(1n))
  rig.say(3, ackOf(1n))
  t.deepEqual(rig.streamOf(2).slice(2), [`PROPOSAL ${zxid(1n)} 1`, 'NEWLEADER 1', `COMMIT ${zxid(1n)}`])
})

test('BROADCAST-69: the packets that wait for UPTODATE are bounded, too', (t) => {
  const rig = established({ backlogLimit: 1000 })
  connects(rig, 2)
  propose(rig, ...Array.from({ length: 8 }, (_, at) => at + 1))
  t.deepEqual(rig.closed, [])
  propose(rig, 9)
  t.deepEqual(rig.closed, [2])
  t.regex(rig.whys[0]!, /server 2 reads too slowly: 1116 bytes are waiting/)
})
