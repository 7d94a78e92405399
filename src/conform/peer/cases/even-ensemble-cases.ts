/** Test cases of `zoospec conform peer` with four voters: exactly half of them is never a quorum. The server under test has sid 2. */
import { makeZxid } from '../../../core/tree/zxid.js'
import { electServer, firstVote } from '../electing.js'
import type { LeaderConnection } from '../leader-connection.js'
import { peerCases } from '../peer-case.js'
import type { Stage } from '../stage.js'

/** Time to wait for a message that must not come, in milliseconds. */
const silenceMs = 300

/** Server 1 takes a step of the protocol, and nothing follows. Then server 3 takes it too. */
async function halfThenQuorum(
  learners: readonly LeaderConnection[],
  what: string,
  step: (learner: LeaderConnection) => void,
): Promise<void> {
  const [one, three] = learners as [LeaderConnection, LeaderConnection]
  step(one)
  await one.expectNothing('QUORUM-12', silenceMs, `nothing: only two of four ${what}`)
  step(three)
}

/** Server 4 has a better vote, and the server supports it. */
async function voteForLast(stage: Stage) {
  const { round } = await firstVote(stage)
  return { leader: 4n, zxid: makeZxid(1, 1), peerEpoch: 1n, round }
}

export const evenElectionCases = peerCases(
  'even-ensemble-cases.ts',
  {
    'QUORUM-12, ELECTION-42: two of four voters elect no leader': async (stage) => {
      const vote = { ...(await voteForLast(stage)), state: 'LOOKING' } as const
      await stage.last.voter.sendVote(vote)
      await stage.expectLooking('QUORUM-12', stage.last)
      await stage.first.voter.sendVote(vote)
      await stage.last.learner('ELECTION-46')
    },

    'QUORUM-12, ELECTION-54: a leader with one follower among four voters is not joined': async (stage) => {
      const vote = { ...(await voteForLast(stage)), round: 40n }
      await stage.last.voter.sendVote({ ...vote, state: 'LEADING' })
      await stage.first.voter.sendVote({ ...vote, state: 'FOLLOWING' })
      await stage.expectLooking('QUORUM-12', stage.last)
      await stage.other(3).voter.sendVote({ ...vote, state: 'FOLLOWING' })
      await stage.last.learner('ELECTION-54')
    },
  },
  4,
)

export const evenLeaderCases = peerCases(
  'even-ensemble-cases.ts',
  {
    'QUORUM-12, BROADCAST-21, BROADCAST-28, BROADCAST-39, BROADCAST-54: two of four voters decide nothing':
      async (stage) => {
        await electServer(stage)
        const one = await stage.first.follow('ELECTION-47')
        await one.expectNothing('QUORUM-12', silenceMs, 'nothing: only two of four have connected')
        const learners = [one, await stage.other(3).follow('ELECTION-47')]
        let epoch = 0
        for (const learner of learners) ({ epoch } = await learner.next('BROADCAST-23', 'LEADERINFO'))

        await halfThenQuorum(learners, 'have accepted the epoch', (learner) =>
          learner.send({ type: 'ACKEPOCH', currentEpoch: 0, lastZxid: 0n }),
        )
        for (const learner of learners) await learner.synchronized(epoch, [])

        const acknowledge = (counter: number) => (learner: LeaderConnection) =>
          learner.send({ type: 'ACK', zxid: makeZxid(epoch, counter) })
        await halfThenQuorum(learners, 'are synchronized', acknowledge(0))
        for (const learner of learners) await learner.next('BROADCAST-39', 'UPTODATE')
        learners.forEach(acknowledge(0))

        one.requestSession()
        for (const learner of learners) await learner.expect('BROADCAST-51', 'PROPOSAL', makeZxid(epoch, 1))
        await halfThenQuorum(learners, 'have the write', acknowledge(1))
        await one.expect('BROADCAST-54', 'COMMIT', makeZxid(epoch, 1))

        learners[1]!.close()
        await one.expectClosed('QUORUM-12', 'only two of four are connected, so the leader steps down')
      },
  },
  4,
)
