/** Test cases of `zoospec conform peer` for a follower that must truncate its log (TRUNC). */
import { makeZxid } from '../../../core/tree/zxid.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { electServer, dropLeader } from '../electing.js'
import { expectSynchronized } from '../leading.js'
import type { LearnerConnection } from '../learner-connection.js'
import { peerCases } from '../peer-case.js'
import { expectServed, expectVote } from '../served.js'
import type { Stage } from '../stage.js'
import {
  acknowledgeNewLeader,
  finishSynchronization,
  followLeader,
  joinEpoch,
  logProposals,
  sendCommitted,
} from '../synchronizing.js'
import { write, writes } from '../transactions.js'
import { waitUntil } from '../../suite/wait-until.js'

/** The server has logged writes of epoch 1, of which `committed` are committed, and is looking for a leader. */
async function hasLogged(stage: Stage, committed: number, count: number): Promise<void> {
  const learner = await followLeader(stage, 1, writes(1, 1, committed))
  await logProposals(learner, writes(1, committed + 1, count))
  dropLeader(stage, learner)
}

/** A leader of epoch 2 sends TRUNC and nothing after it. */
async function isCut(stage: Stage, zxid: bigint): Promise<LearnerConnection> {
  const learner = await joinEpoch(stage, 2)
  learner.send({ type: 'TRUNC', zxid })
  return learner
}

/** After TRUNC, the server logs (2, 1) and `later` proposals, and is then elected. Returns its history. */
async function leadAfterTruncation(stage: Stage, later: number): Promise<readonly Transaction[]> {
  await hasLogged(stage, 1, 2)
  const learner = await isCut(stage, makeZxid(1, 1))
  sendCommitted(learner, [write(2, 1)])
  await finishSynchronization(learner, 2)
  const proposed = writes(2, 2, 1 + later)
  await logProposals(learner, proposed)
  for (const each of proposed) learner.commit(each)
  dropLeader(stage, learner)
  await electServer(stage)
  return [write(1, 1), write(2, 1), ...proposed]
}

export const truncationCases = peerCases('truncation-cases.ts', {
  'BROADCAST-41: TRUNC removes uncommitted writes, also from disk': async (stage) => {
    await hasLogged(stage, 2, 5)
    await acknowledgeNewLeader(await isCut(stage, makeZxid(1, 3)), 2)
    await stage.kill()
    await stage.start()
    await expectVote(stage, 'BROADCAST-41', 2, makeZxid(1, 3))
  },

  'BROADCAST-41, BROADCAST-44: clients see the remaining writes, and those after TRUNC': async (stage) => {
    await hasLogged(stage, 2, 5)
    const learner = await isCut(stage, makeZxid(1, 3))
    sendCommitted(learner, [write(2, 1)])
    await finishSynchronization(learner, 2)
    await expectServed(stage, learner, 'BROADCAST-41', 2, [...writes(1, 1, 3), write(2, 1)])
  },

  'BROADCAST-35: TRUNC to an epoch’s beginning leaves nothing of the epoch': async (stage) => {
    await hasLogged(stage, 0, 3)
    const learner = await isCut(stage, makeZxid(1, 0))
    await finishSynchronization(learner, 2)
    await expectServed(stage, learner, 'BROADCAST-35', 2, [])
  },

  'BROADCAST-41: TRUNC to a zxid after the log’s end does not stop the server': async (stage) => {
    await hasLogged(stage, 2, 2)
    const learner = await isCut(stage, makeZxid(1, 4))
    learner.send({ type: 'NEWLEADER', epoch: 2, config: null })
    // Both are allowed: to continue, or to leave the leader and start over.
    const isAlive = () =>
      learner.acks.length > 0 || stage.first.voter.newVotes.some(({ round }) => round > 2n)
    await waitUntil(() => isAlive() || !stage.isRunning || undefined, stage.replyTimeout)
    if (!isAlive())
      stage.deviates('BROADCAST-41', 'exits', 'its process exits', [
        'it continues, or looks for a leader again',
      ])
  },

  'BROADCAST-64: writes after TRUNC are discarded when the leader is lost': async (stage) => {
    await hasLogged(stage, 2, 5)
    const learner = await isCut(stage, makeZxid(1, 2))
    sendCommitted(learner, writes(1, 3, 4))
    await stage.pause(300)
    dropLeader(stage, learner)
    await expectVote(stage, 'BROADCAST-64', 1, makeZxid(1, 2))
  },

  'BROADCAST-58, BROADCAST-41: an uncommitted write does not survive in a snapshot': async (stage) => {
    await hasLogged(stage, 1, 2)
    await electServer(stage)
    const follower = await stage.first.follow('ELECTION-47', { acceptedEpoch: 1 })
    await follower.next('BROADCAST-23', 'LEADERINFO')
    await stage.kill()
    await stage.start()
    const learner = await joinEpoch(stage, 5)
    learner.send({ type: 'TRUNC', zxid: makeZxid(1, 1) })
    await finishSynchronization(learner, 5)
    await expectServed(stage, learner, 'BROADCAST-58', 5, writes(1, 1, 1))
  },

  'BROADCAST-16, BROADCAST-33: a leader passes on the writes that it got after TRUNC': async (stage) => {
    const history = await leadAfterTruncation(stage, 1)
    await expectSynchronized(stage, 'BROADCAST-33', writes(1, 1, 1), history)
  },

  'BROADCAST-16, BROADCAST-33: a leader truncates no learner that has the writes after TRUNC': async (
    stage,
  ) => {
    const history = await leadAfterTruncation(stage, 0)
    await expectSynchronized(stage, 'BROADCAST-33', history, history)
  },

  'BROADCAST-16, BROADCAST-33: a leader truncates no learner that lacks only a later write': async (
    stage,
  ) => {
    const history = await leadAfterTruncation(stage, 1)
    await expectSynchronized(stage, 'BROADCAST-33', history.slice(0, 2), history)
  },
})
