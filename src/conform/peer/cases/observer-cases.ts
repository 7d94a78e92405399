/** Test cases of `zoospec conform peer` in which the server under test is an observer of three scripted voters. */
import type { Transaction } from '../../../core/tree/txn.js'
import { formatHex, makeZxid } from '../../../core/tree/zxid.js'
import { dropLeader, firstVote, joinLeader } from '../electing.js'
import type { LearnerConnection } from '../learner-connection.js'
import { peerCases } from '../peer-case.js'
import { expectServed } from '../served.js'
import type { Stage } from '../stage.js'
import {
  acceptEpoch,
  acknowledgeNewLeader,
  becomeUpToDate,
  followLeader,
  joinEpoch,
  sendCommitted,
  sendDiff,
  synchronizeFrom,
} from '../synchronizing.js'
import { write, writes } from '../transactions.js'
import { clientScripts, serveClient } from './follower-client-cases.js'

/** The leader commits one write before NEWLEADER, one before UPTODATE and one after it. Returns them. */
async function informThroughout(
  learner: LearnerConnection,
  epoch: number,
  first: number,
): Promise<readonly Transaction[]> {
  learner.inform(write(epoch, first))
  await acknowledgeNewLeader(learner, epoch)
  learner.inform(write(epoch, first + 1))
  await becomeUpToDate(learner, epoch)
  learner.inform(write(epoch, first + 2))
  return writes(epoch, first, first + 2)
}

/** An observer's log may lag. So after a crash the next leader sends what follows the zxid that it reports. */
async function expectAfterCrash(stage: Stage, epoch: number, history: readonly Transaction[]): Promise<void> {
  await stage.kill()
  await stage.start()
  const learner = await joinLeader(stage)
  const { lastZxid } = await acceptEpoch(learner, epoch)
  await synchronizeFrom(learner, epoch, lastZxid, history)
  await expectServed(stage, learner, 'BROADCAST-56', epoch, history)
}

export const observerCases = peerCases(
  'observer-cases.ts',
  {
    'ELECTION-21, ELECTION-60: an observer does not count its own vote': async (stage) => {
      const { round } = await firstVote(stage)
      const vote = { state: 'LOOKING', leader: 4n, zxid: 0n, peerEpoch: 0n, round } as const
      await stage.last.voter.sendVote(vote)
      await stage.expectLooking('ELECTION-60', stage.last)
      await (await joinLeader(stage)).next('BROADCAST-20', 'OBSERVERINFO')
    },

    'BROADCAST-49, BROADCAST-56: an observer serves and logs the writes of DIFF and of INFORM': async (
      stage,
    ) => {
      const learner = await joinEpoch(stage, 1)
      sendDiff(learner, writes(1, 1, 2), 0n)
      const history = [...writes(1, 1, 2), ...(await informThroughout(learner, 1, 3))]
      await expectServed(stage, learner, 'BROADCAST-49', 1, history)
      const ack = learner.acks.find((zxid) => zxid !== makeZxid(1, 0))
      if (ack !== undefined)
        stage.deviates('BROADCAST-56', 'observer-acknowledges', `an observer sends ACK ${formatHex(ack)}`, [
          'no ACK',
        ])
      await expectAfterCrash(stage, 2, history)
    },

    'BROADCAST-42, BROADCAST-56: an observer serves and stores a snapshot, and the writes after it': async (
      stage,
    ) => {
      const learner = await joinEpoch(stage, 1)
      learner.sendSnapshot(makeZxid(1, 2), writes(1, 1, 2))
      const history = [...writes(1, 1, 2), ...(await informThroughout(learner, 1, 3))]
      await expectServed(stage, learner, 'BROADCAST-42', 1, history)
      await expectAfterCrash(stage, 2, history)
    },

    'BROADCAST-41, BROADCAST-56: an observer obeys TRUNC': async (stage) => {
      const first = await followLeader(stage, 1, writes(1, 1, 4))
      await expectServed(stage, first, 'BROADCAST-49', 1, writes(1, 1, 4))
      // Time for its log: an observer acknowledges nothing.
      await stage.pause(500)
      dropLeader(stage, first)
      const learner = await joinEpoch(stage, 2)
      learner.send({ type: 'TRUNC', zxid: makeZxid(1, 2) })
      sendCommitted(learner, [write(2, 1)])
      const history = [...writes(1, 1, 2), write(2, 1), ...(await informThroughout(learner, 2, 2))]
      await expectServed(stage, learner, 'BROADCAST-41', 2, history)
    },

    'BROADCAST-59, BROADCAST-90, SESSION-53, ANSWERS-20: an observer reports and forwards for its clients':
      async (stage) => {
        const learner = await serveClient(stage)
        const { reportsSessions, waitsForSync, asksAboutSession, forwardsIdentities } = clientScripts
        for (const run of [reportsSessions, waitsForSync, asksAboutSession, forwardsIdentities])
          await run(stage, learner, stage.latestClient)
      },
  },
  4,
  { isObserver: true },
)
