/** A leader with an earlier write that only a learner without UPTODATE could acknowledge. */
// runner: computes
import test from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { ackOf, established, joins, propose } from './established-leader.js'
import { limits } from './leader-rig.js'
import { majority } from './majority.js'
import { transaction } from './transactions.js'

const reconfiguration = (zxid: bigint): Transaction => {
  const { header } = transaction(zxid, 1)
  const txn = {
    op: 'setData',
    path: '/zookeeper/config',
    data: Buffer.from('version=1'),
    version: -1,
  } as const
  return { header: { ...header, type: OpCode.reconfig }, txn }
}

for (const isSilent of [true, false])
  test(`RECONFIGURATION-35: a leader ${isSilent ? 'soon stops' : 'continues'} if an earlier write needs a voter that ${isSilent ? 'is silent' : 'responds'}`, (t) => {
    // Server 2 was a voter, and servers 1 and 3 are now.
    const rig = established({ quorums: { ...majority([1, 3]), active: majority([1, 2]) } })
    joins(rig, 2)
    rig.leader.propose(reconfiguration)
    propose(rig, 2)
    rig.leader.logged(ackOf(2n).zxid)
    for (const counter of [1n, 2n]) rig.say(3, ackOf(counter))
    t.is(rig.commits.filter((each) => typeof each !== 'string').length, 1, 'the write needs server 2 too')
    for (let halfTicks = 0; halfTicks <= 5; halfTicks++) {
      t.is(rig.leader.state, 'broadcast', `after ${halfTicks} half ticks`)
      rig.leader.tick((halfTicks * limits.tickTime) / 2)
      for (const sid of isSilent ? [3] : [2, 3]) rig.say(sid, { type: 'PING', touched: [] })
    }
    t.is(rig.leader.state, isSilent ? 'left' : 'broadcast')
  })

test('RECONFIGURATION-35: a leader stops if an earlier write needs a voter that waits for UPTODATE', (t) => {
  const rig = established({ quorums: { ...majority([1, 2, 3]), active: majority([1, 2]) } })
  rig.leader.propose(reconfiguration)
  propose(rig, 2)
  rig.leader.logged(ackOf(2n).zxid)
  for (const counter of [1n, 2n]) rig.say(3, ackOf(counter))
  t.is(rig.commits.filter((each) => typeof each !== 'string').length, 1, 'the write needs server 2 too')
  rig.leader.propose(reconfiguration)
  joins(rig, 2)
  t.false(rig.streamOf(2).includes('UPTODATE'))
  for (const ticks of [0, 1]) rig.leader.tick(ticks * limits.tickTime)
  t.is(rig.leader.state, 'left')
})
