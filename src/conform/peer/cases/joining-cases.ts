/** Test cases of `zoospec conform peer` for a server that joins an ensemble which already has a leader. */
import { makeZxid } from '../../../core/tree/zxid.js'
import { joinLeader, dropLeader, firstVote } from '../electing.js'
import { peerCases } from '../peer-case.js'
import type { Vote } from '../scripted-voter.js'
import type { Stage } from '../stage.js'

const leader = 5

/** The notification of a server that follows {@link leader}. */
const settled = (sid: number, round: bigint): Vote => ({
  state: sid === leader ? 'LEADING' : 'FOLLOWING',
  leader: BigInt(leader),
  zxid: 0n,
  peerEpoch: 0n,
  round,
})

async function settle(
  stage: Stage,
  sids: readonly number[],
  roundOf: (sid: number) => bigint,
): Promise<void> {
  for (const sid of sids) await stage.other(sid).voter.sendVote(settled(sid, roundOf(sid)))
}

export const joiningCases = peerCases(
  'joining-cases.ts',
  {
    'ELECTION-52: a server joins a leader that a quorum of its round follows': async (stage) => {
      const { round } = await firstVote(stage)
      await settle(stage, [5, 1, 2], () => round)
      await stage.other(leader).learner('ELECTION-52')
    },

    'ELECTION-54: a server joins servers of other rounds, and takes over the round': async (stage) => {
      await firstVote(stage)
      await settle(stage, [5, 1, 2], () => 40n)
      await stage.other(leader).learner('ELECTION-54')
      const { voter } = stage.other(4)
      voter.mark()
      await voter.sendVote({ ...settled(4, 1n), state: 'LOOKING', leader: 4n })
      await voter.expectVote(
        'ELECTION-54',
        'FOLLOWING, for server 5, round 40',
        (vote) => vote.state === 'FOLLOWING' && vote.leader === 5n && vote.round === 40n,
      )
    },

    'ELECTION-55: a leader is followed only after its own LEADING vote': async (stage) => {
      const { round } = await firstVote(stage)
      await settle(stage, [1, 2, 4], () => round)
      await stage.expectLooking('ELECTION-55', stage.other(leader))
    },

    'ELECTION-50, ELECTION-52: a leader with fewer followers than a quorum is not joined': async (stage) => {
      const { round } = await firstVote(stage)
      await settle(stage, [5, 1], () => round + 5n)
      await stage.expectLooking('ELECTION-50', stage.other(leader))
    },

    'ELECTION-36, ELECTION-37: a follower answers a looking server, and keeps its leader': async (stage) => {
      const learner = await joinLeader(stage)
      const { voter } = stage.other(1)
      voter.mark()
      const better: Vote = { state: 'LOOKING', leader: 1n, zxid: makeZxid(9, 9), peerEpoch: 9n, round: 50n }
      await voter.sendVote(better)
      const wanted = 'FOLLOWING, for server 5'
      const isWanted = ({ state, leader: followed }: Vote) => state === 'FOLLOWING' && followed === 5n
      await voter.expectVote('ELECTION-36', wanted, isWanted)
      // A server that got a notification a moment ago needs no other (ELECTION-63).
      await stage.pause(100)
      voter.mark()
      await voter.sendVote(better)
      await voter.expectVote('ELECTION-37', wanted, isWanted)
      await learner.next('ELECTION-37', 'FOLLOWERINFO')
      await learner.expectNothing('ELECTION-37', 100, 'it keeps its leader')
    },

    'ELECTION-23, ELECTION-24: a server that has lost its leader starts the next round with its own vote':
      async (stage) => {
        const learner = await joinLeader(stage)
        const { voter } = stage.first
        voter.mark()
        await voter.sendVote({ ...settled(1, 1n), state: 'LOOKING', leader: 1n })
        const { round } = await voter.expectVote(
          'ELECTION-36',
          'its round',
          ({ state }) => state === 'FOLLOWING',
        )
        dropLeader(stage, learner)
        await voter.expectVote(
          'ELECTION-23',
          `LOOKING, for server ${stage.sid} in round ${round + 1n}`,
          (vote) =>
            vote.state === 'LOOKING' && vote.leader === BigInt(stage.sid) && vote.round === round + 1n,
        )
      },

    'ELECTION-25: a crash loses the round': async (stage) => {
      await firstVote(stage)
      await stage.other(1).voter.sendVote({ ...settled(1, 9n), state: 'LOOKING', leader: 1n })
      const { voter } = stage.first
      await voter.expectVote('ELECTION-34', 'LOOKING in round 9', ({ round }) => round === 9n)
      await stage.kill()
      await stage.start()
      await voter.expectVote('ELECTION-25', 'LOOKING in round 1', ({ round }) => round === 1n)
    },
  },
  5,
)
