/** The hosted classes pass on the rarer calls too. The other tests of this folder use the common ones. */
// runner: computes
import test from 'ava'
import { emptyDisk } from '../../../spec/broadcast/store.js'
import { makeZxid } from '../../../src/core/tree/zxid.js'
import { ensemble } from '../../spec/broadcast/store-of.js'
import { ackOf, established, propose } from './established-leader.js'
import { info } from './leader-rig.js'
import { LearnerRig } from './learner-rig.js'
import { abstract, transaction } from './transactions.js'
import { CommittedLog } from '../../../src/core/broadcast/committed-log.js'

const [first, second] = [transaction(makeZxid(1, 1n), 1), transaction(makeZxid(1, 2n), 2)]

test('ENSEMBLE-61: a hosted leader lists its learners, and retires after its last commit', (t) => {
  const rig = established()
  const { leader } = rig
  propose(rig, 1)
  leader.retire('enough')
  t.like(leader, { state: 'broadcast', lastProposed: first.header.zxid, learners: [{ sid: 3n }] })
  t.deepEqual([...leader.upToDate], [1n, 3n])
  rig.say(3, ackOf(1n))
  leader.logged(first.header.zxid)
  t.deepEqual([rig.commits.at(-1), rig.whys.at(-1)], [first, 'enough'])
})

test('BROADCAST-34: a hosted leader asks its host for the log before its committed log', (t) => {
  const rig = established({ committedLog: new CommittedLog(1) })
  const logFrom = (from: bigint, before: bigint) =>
    [first, second].filter(({ header }) => from <= header.zxid && header.zxid < before)
  Object.assign(rig, { logFrom })
  propose(rig, 1, 2, 3)
  for (const counter of [1n, 2n, 3n]) rig.say(3, ackOf(counter))
  rig.leader.logged(makeZxid(1, 3n))
  rig.connect(2)
  rig.say(2, info(2, 0))
  rig.say(2, { type: 'ACKEPOCH', currentEpoch: 1, lastZxid: first.header.zxid })
  t.deepEqual(rig.streamOf(2).slice(1, 3), [`DIFF ${makeZxid(1, 3n)}`, `PROPOSAL ${second.header.zxid} 2`])
})

test('BROADCAST-41, RECONFIGURATION-22: a hosted learner has its host drop the tree, store the members, and decide on its role', (t) => {
  const rig = new LearnerRig(ensemble, { ...emptyDisk, log: [abstract(first)] }, { startsOver: true })
  const { learner } = rig
  const stored: string[] = []
  Object.assign(rig, {
    configured: (text: string) => stored.push(text),
    isMovedBy: (text: string) => text === 'new',
  })
  learner.follow()
  learner.received({ type: 'LEADERINFO', epoch: 3, protocolVersion: 0x10000 })
  learner.received({ type: 'DIFF', zxid: 0n })
  learner.received({ type: 'NEWLEADER', epoch: 3, config: 'new' })
  learner.received({ type: 'UPTODATE', zxid: -1n })
  while (rig.writes !== undefined) rig.write()
  t.deepEqual([rig.server.applied, stored, learner.state], [[], ['new'], 'left'])
})
