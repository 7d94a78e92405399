/** Test cases of `zoospec conform peer` for a follower that receives DIFF or SNAP: what is durable at each step, and when it starts to serve. */
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { electServer, dropLeader, firstVote } from '../electing.js'
import { expectSynchronized } from '../leading.js'
import { peerCases } from '../peer-case.js'
import { expectServed, expectVote } from '../served.js'
import {
  acknowledgeNewLeader,
  becomeUpToDate,
  finishSynchronization,
  followLeader,
  joinEpoch,
  logProposals,
  sendCommitted,
  sendDiff,
} from '../synchronizing.js'
import { write, writes } from '../transactions.js'
import { waitUntil } from '../../suite/wait-until.js'
import { placesIn } from '../../suite/oracle/failure-code.js'

/** Enough transactions that the server is killed before it has logged all. */
const many = 1500

export const synchronizationCases = peerCases('synchronization-cases.ts', {
  'BROADCAST-46, BROADCAST-49: the writes of a DIFF are served after UPTODATE': async (stage) => {
    const history = writes(1, 1, 3)
    await expectServed(stage, await followLeader(stage, 1, history), 'BROADCAST-46', 1, history)
  },

  'BROADCAST-46, BROADCAST-47: all writes before NEWLEADER are on disk when it is acknowledged': async (
    stage,
  ) => {
    const learner = await joinEpoch(stage, 3)
    sendDiff(learner, writes(3, 1, many), 0n)
    await acknowledgeNewLeader(learner, 3)
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-46', 3, makeZxid(3, many))
  },

  'BROADCAST-47: after a crash during NEWLEADER no epoch is on disk without its writes': async (stage) => {
    const learner = await joinEpoch(stage, 3)
    // Writes of an earlier epoch: only currentEpoch puts epoch 3 into the vote.
    sendDiff(learner, writes(1, 1, 3), 0n)
    learner.send({ type: 'NEWLEADER', epoch: 3, config: null })
    // The ACK ends NEWLEADER. A fast server would have written everything after a fixed pause.
    await waitUntil(() => learner.acks.find((zxid) => zxid === makeZxid(3, 0)), 150, 1)
    await stage.kill()
    await stage.start()
    const vote = await firstVote(stage)
    if (vote.peerEpoch === 3n && vote.zxid < makeZxid(1, 3))
      stage.deviates(
        'BROADCAST-47',
        `epoch-before-history ${vote.state} ${placesIn([makeZxid(1, 3)], [vote.zxid])}`,
        vote,
        ['epoch 3 with 0x100000003, or an earlier epoch'],
      )
  },

  'BROADCAST-38, BROADCAST-47: the first ACK is of NEWLEADER': async (stage) => {
    const learner = await joinEpoch(stage, 3)
    sendDiff(learner, writes(3, 1, many), 0n)
    await acknowledgeNewLeader(learner, 3)
    const [first] = learner.acks
    if (first !== makeZxid(3, 0))
      stage.deviates('BROADCAST-38', 'wrong-first-ack', `the first ACK is of ${formatHex(first!)}`, [
        'ACK 0x300000000',
      ])
  },

  'BROADCAST-48: no client is served before UPTODATE': async (stage) => {
    const learner = await joinEpoch(stage, 1)
    sendDiff(learner, writes(1, 1, 1), 0n)
    await acknowledgeNewLeader(learner, 1)
    learner.answerSessions(makeZxid(1, 1))
    if ((await stage.client(500)) !== undefined)
      stage.deviates('BROADCAST-48', 'serves-early', 'a client gets a session before UPTODATE', [
        'no session',
      ])
    await becomeUpToDate(learner, 1)
    if ((await stage.client()) === undefined)
      stage.deviates('BROADCAST-49', 'does-not-serve', 'it serves no client after UPTODATE', ['a session'])
  },

  'BROADCAST-48: proposals between NEWLEADER and UPTODATE are acknowledged after it': async (stage) => {
    const learner = await joinEpoch(stage, 1)
    sendDiff(learner, writes(1, 1, 1), 0n)
    await acknowledgeNewLeader(learner, 1)
    learner.propose(write(1, 2))
    learner.commit(write(1, 2))
    learner.propose(write(1, 3))
    await becomeUpToDate(learner, 1)
    await learner.expectAck('BROADCAST-48', makeZxid(1, 2))
    await learner.expectAck('BROADCAST-48', makeZxid(1, 3))
    learner.commit(write(1, 3))
    await expectServed(stage, learner, 'BROADCAST-49', 1, writes(1, 1, 3))
  },

  'BROADCAST-36, BROADCAST-46: an outstanding proposal after DIFF is committed later': async (stage) => {
    const learner = await joinEpoch(stage, 1)
    sendDiff(learner, writes(1, 1, 2), 0n)
    learner.propose(write(1, 3))
    await finishSynchronization(learner, 1)
    await learner.expectAck('BROADCAST-46', makeZxid(1, 3))
    learner.commit(write(1, 3))
    await expectServed(stage, learner, 'BROADCAST-46', 1, writes(1, 1, 3))
  },

  'BROADCAST-42: SNAP replaces the server’s whole history': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 5)))
    const learner = await joinEpoch(stage, 2)
    const history = [...writes(1, 1, 2), ...writes(2, 1, 2)]
    learner.sendSnapshot(makeZxid(2, 2), history)
    await finishSynchronization(learner, 2)
    await expectServed(stage, learner, 'BROADCAST-42', 2, history)
  },

  'BROADCAST-16, BROADCAST-34: a leader passes on the writes that it got by SNAP': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 2)))
    const learner = await joinEpoch(stage, 2)
    const history = [...writes(1, 1, 2), ...writes(2, 1, 3)]
    learner.sendSnapshot(makeZxid(2, 2), history.slice(0, 4))
    await finishSynchronization(learner, 2)
    await logProposals(learner, history.slice(4))
    learner.commit(history[4]!)
    dropLeader(stage, learner)
    await electServer(stage)
    await expectSynchronized(stage, 'BROADCAST-34', writes(1, 1, 1), history)
  },

  'BROADCAST-45: a received snapshot is on disk when NEWLEADER is acknowledged': async (stage) => {
    const learner = await joinEpoch(stage, 2)
    const history = writes(2, 1, 3)
    learner.sendSnapshot(makeZxid(2, 2), history.slice(0, 2))
    sendCommitted(learner, history.slice(2))
    await acknowledgeNewLeader(learner, 2)
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-45', 2, makeZxid(2, 3))
    const next = await joinEpoch(stage, 3)
    sendDiff(next, [], makeZxid(2, 3))
    await finishSynchronization(next, 3)
    await expectServed(stage, next, 'BROADCAST-45', 3, history)
  },

  'BROADCAST-64: a snapshot without NEWLEADER is discarded': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 2)))
    const learner = await joinEpoch(stage, 3)
    learner.sendSnapshot(makeZxid(2, 5), writes(2, 1, 5))
    await stage.pause(300)
    dropLeader(stage, learner)
    await expectVote(stage, 'BROADCAST-64', 1, makeZxid(1, 2))
  },

  'BROADCAST-43: a DIFF that leaves a hole is refused': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, writes(1, 1, 2)))
    const learner = await joinEpoch(stage, 2)
    sendDiff(learner, writes(1, 5, 6), 0n)
    learner.send({ type: 'NEWLEADER', epoch: 2, config: null })
    await learner.expectRefusal('BROADCAST-43', 'it has 0x100000002, and was sent 0x100000005')
  },

  'BROADCAST-47: NEWLEADER of another epoch than LEADERINFO is refused': async (stage) => {
    const learner = await joinEpoch(stage, 2)
    sendDiff(learner, [], 0n)
    learner.send({ type: 'NEWLEADER', epoch: 3, config: null })
    await learner.expectRefusal('BROADCAST-47', 'it accepted epoch 2, and NEWLEADER was of epoch 3')
  },

  'BROADCAST-47: UPTODATE without NEWLEADER is refused': async (stage) => {
    const learner = await joinEpoch(stage, 2)
    sendDiff(learner, [], 0n)
    learner.send({ type: 'UPTODATE', zxid: -1n })
    await learner.expectRefusal('BROADCAST-47', 'UPTODATE came, and no NEWLEADER before it')
  },
})
