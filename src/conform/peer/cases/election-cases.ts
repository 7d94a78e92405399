/** Test cases of `zoospec conform peer` for leader election: the server's votes, and their recipients. Of five servers, two are no quorum. */
import { makeZxid } from '../../../core/tree/zxid.js'
import type { Notification } from '../../../core/wire/peer/notification.js'
import { electServer, expectLeading, firstVote } from '../electing.js'
import { peerCases } from '../peer-case.js'
import type { ScriptedMember } from '../scripted-member.js'
import type { Vote } from '../scripted-voter.js'
import type { Stage } from '../stage.js'
import { checkVote } from '../wrong-vote.js'

/** A server's first proposal. */
const looking = (leader: number, peerEpoch: number, zxid: bigint, round: bigint): Vote => ({
  state: 'LOOKING',
  leader: BigInt(leader),
  zxid,
  peerEpoch: BigInt(peerEpoch),
  round,
})

const isSame = (vote: Vote, { leader, zxid, peerEpoch, round }: Vote): boolean =>
  vote.leader === leader && vote.zxid === zxid && vote.peerEpoch === peerEpoch && vote.round === round

/** Expects a vote in the notifications to all other servers. */
async function expectVoteToAll(stage: Stage, rule: string, wanted: Vote): Promise<void> {
  const words = `LOOKING, for server ${wanted.leader} in round ${wanted.round}, to each of the others`
  const isProposal = ({ state, leader, round }: Vote): boolean =>
    state === 'LOOKING' && leader === wanted.leader && round === wanted.round
  for (const { voter } of stage.others)
    checkVote('ELECTION-11', 'a proposal', await voter.expectVote(rule, words, isProposal), wanted)
}

/** A member votes for itself, and the server adopts the vote. */
async function adopts(stage: Stage, rule: string, vote: Vote): Promise<void> {
  await stage.other(Number(vote.leader)).voter.sendVote(vote)
  await expectVoteToAll(stage, rule, vote)
}

/** The server's current proposal, which it sends to servers with an older round (ELECTION-33). */
async function currentVote(member: ScriptedMember): Promise<Notification> {
  member.voter.mark()
  await member.voter.sendVote(looking(member.sid, 0, 0n, 0n))
  return member.voter.expectVote('ELECTION-33', 'its own proposal, to one of an earlier round', () => true)
}

/** The server keeps its proposal after the last notification. */
async function expectUnchanged(
  stage: Stage,
  rule: string,
  member: ScriptedMember,
  wanted: Vote,
): Promise<void> {
  const found = await currentVote(member)
  if (isSame(found, wanted)) return
  stage.deviates(rule, `proposal-changed ${found.state}`, found, [
    `LOOKING, for server ${wanted.leader} in round ${wanted.round}`,
  ])
}

export const electionCases = peerCases(
  'election-cases.ts',
  {
    'ELECTION-20, ELECTION-23, ELECTION-31: a new server proposes itself in round 1, to every other voter':
      async (stage) => {
        await expectVoteToAll(stage, 'ELECTION-20', looking(stage.sid, 0, 0n, 1n))
      },

    'ELECTION-40, ELECTION-31: a better vote becomes the proposal, and all voters are told': async (
      stage,
    ) => {
      const { round } = await firstVote(stage)
      await adopts(stage, 'ELECTION-40', looking(1, 1, makeZxid(1, 5), round))
    },

    'ELECTION-13: the later epoch is the better vote, whatever the zxids': async (stage) => {
      const { round } = await firstVote(stage)
      await adopts(stage, 'ELECTION-40', looking(5, 1, makeZxid(1, 9), round))
      await adopts(stage, 'ELECTION-13', looking(1, 2, makeZxid(1, 1), round))
    },

    'ELECTION-13: of one epoch the later zxid is better, and of equal ones the greater sid': async (
      stage,
    ) => {
      const { round } = await firstVote(stage)
      await adopts(stage, 'ELECTION-13', looking(2, 1, makeZxid(1, 1), round))
      await adopts(stage, 'ELECTION-13', looking(1, 1, makeZxid(1, 2), round))
      await adopts(stage, 'ELECTION-13', looking(4, 1, makeZxid(1, 2), round))
    },

    'ELECTION-40: a vote that is not better changes nothing': async (stage) => {
      const { round } = await firstVote(stage)
      const best = looking(4, 1, makeZxid(1, 3), round)
      await adopts(stage, 'ELECTION-40', best)
      await stage.other(5).voter.sendVote(looking(5, 1, makeZxid(1, 2), round))
      await expectUnchanged(stage, 'ELECTION-40', stage.other(5), best)
    },

    'ELECTION-34: the server joins a later round, and keeps its own vote if that is better': async (
      stage,
    ) => {
      await firstVote(stage)
      await stage.other(1).voter.sendVote(looking(1, 0, 0n, 7n))
      await expectVoteToAll(stage, 'ELECTION-34', looking(stage.sid, 0, 0n, 7n))
    },

    'ELECTION-34: a later round forgets the votes of the round before': async (stage) => {
      const { round } = await firstVote(stage)
      await adopts(stage, 'ELECTION-40', looking(5, 3, makeZxid(3, 9), round))
      await adopts(stage, 'ELECTION-34', looking(4, 1, makeZxid(1, 1), round + 3n))
    },

    'ELECTION-33: a vote of an earlier round does not count, and is answered': async (stage) => {
      await firstVote(stage)
      const own = looking(stage.sid, 0, 0n, 7n)
      await stage.other(1).voter.sendVote(looking(1, 0, 0n, 7n))
      await expectVoteToAll(stage, 'ELECTION-34', own)
      const late = stage.other(5)
      late.voter.mark()
      await late.voter.sendVote(looking(5, 9, makeZxid(9, 9), 3n))
      const answer = await late.voter.expectVote('ELECTION-33', 'its own proposal and round', () => true)
      if (!isSame(answer, own))
        stage.deviates('ELECTION-33', `wrong-answer ${answer.state}`, answer, [
          `LOOKING, for server ${stage.sid}, round 7`,
        ])
    },

    'ELECTION-32: a vote for one that is no voter is ignored': async (stage) => {
      const { round } = await firstVote(stage)
      await stage.other(5).voter.sendVote(looking(99, 9, makeZxid(9, 9), round))
      await expectUnchanged(stage, 'ELECTION-32', stage.other(5), looking(stage.sid, 0, 0n, round))
    },

    'ELECTION-35: a server that gets no votes repeats its own': async (stage) => {
      await firstVote(stage)
      await stage.pause(300)
      stage.mark()
      const { voter } = stage.first
      await voter.expectVote(
        'ELECTION-35',
        'the same again, within some seconds',
        ({ state }) => state === 'LOOKING',
      )
    },

    'ELECTION-42: without an agreeing quorum the server follows nobody': async (stage) => {
      const { round } = await firstVote(stage)
      await adopts(stage, 'ELECTION-40', looking(5, 1, makeZxid(1, 1), round))
      await stage.expectLooking('ELECTION-42', stage.other(5))
    },

    'ELECTION-46, ELECTION-47, BROADCAST-20: a server follows the leader that a quorum proposes': async (
      stage,
    ) => {
      const { round } = await firstVote(stage)
      const best = looking(4, 1, makeZxid(1, 1), round)
      for (const sid of [4, 1, 5]) await stage.other(sid).voter.sendVote(best)
      await stage.other(4).learner('ELECTION-46')
    },

    'ELECTION-45: a better vote ends the wait': async (stage) => {
      const { round } = await firstVote(stage)
      const best = looking(4, 1, makeZxid(1, 1), round)
      for (const sid of [4, 1]) await stage.other(sid).voter.sendVote(best)
      const better = looking(5, 1, makeZxid(1, 2), round)
      for (const sid of [5, 2]) await stage.other(sid).voter.sendVote(better)
      await stage.other(5).learner('ELECTION-45')
    },

    'ELECTION-47, ELECTION-36: a server that a quorum proposes leads, and answers a looking server': async (
      stage,
    ) => {
      // The last member is no supporter: for the other vote of one, the leader may look again (ELECTION-48).
      const vote = await electServer(stage, stage.others.slice(0, -1))
      await stage.first.follow('ELECTION-47')
      await expectLeading(stage, vote, stage.first)
      await expectLeading(stage, looking(5, 9, makeZxid(9, 9), vote.round))
    },
  },
  5,
)
