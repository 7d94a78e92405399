/** Helpers for the cases of `zoospec conform peer`: scripted members vote so that one of them, or the server under test, becomes the leader. */
import type { Notification } from '../../core/wire/peer/notification.js'
import type { LearnerConnection } from './learner-connection.js'
import type { ScriptedMember } from './scripted-member.js'
import type { Vote } from './scripted-voter.js'
import type { Stage } from './stage.js'
import { waitUntil } from '../suite/wait-until.js'

/** Milliseconds between votes that ask for the leader: a shorter time than an election's wait would never let it end (ELECTION-44). */
const askInterval = 500

/** The server's first proposal, as a scripted member receives it. */
export function firstVote(
  stage: Stage,
  rule = 'ELECTION-31',
  { voter } = stage.first,
): Promise<Notification> {
  return voter.expectVote(rule, 'LOOKING', ({ state }) => state === 'LOOKING')
}

/** The server joins scripted members that already have a leader. Returns its connection to the leader. */
export async function joinLeader(
  stage: Stage,
  leader: ScriptedMember = stage.last,
  vote: { readonly zxid?: bigint; readonly peerEpoch?: bigint } = {},
): Promise<LearnerConnection> {
  const { round } = await firstVote(stage)
  const listed = stage.others.filter(({ sid }) => stage.setup.listed?.includes(sid) ?? true)
  for (const { sid, voter } of listed)
    await voter.sendVote({
      state: sid === leader.sid ? 'LEADING' : 'FOLLOWING',
      leader: BigInt(leader.sid),
      zxid: 0n,
      peerEpoch: 0n,
      round,
      ...vote,
    })
  return leader.learner('ELECTION-52')
}

/** Members vote for the server, by default all. Returns that vote. */
export async function electServer(stage: Stage, voters = stage.others): Promise<Notification> {
  const vote = await firstVote(stage)
  for (const { voter } of voters) await voter.sendVote({ ...vote, state: 'LOOKING' })
  return vote
}

/**
 * The server answers a looking member that it leads. An open connection doesn't show that: a server that still looks may let learners wait
 * (BROADCAST-65).
 */
export async function expectLeading(stage: Stage, vote: Vote, { voter } = stage.last): Promise<void> {
  stage.mark()
  const isLeading = ({ state, leader }: Vote) => state === 'LEADING' && leader === BigInt(stage.sid)
  const found = await waitUntil(async () => {
    await voter.sendVote({ ...vote, state: 'LOOKING' })
    return waitUntil(() => voter.newVotes.find(isLeading), askInterval)
  }, stage.replyTimeout)
  if (found === undefined)
    stage.deviates(
      'ELECTION-36',
      `does-not-lead ${voter.newVotes.at(-1)?.state ?? 'none'}`,
      voter.newVotes.at(-1) ?? `the server sends ${voter.sid} no vote`,
      [`LEADING, for server ${stage.sid}`],
    )
}

/** Closes a learner's connection; from then on, only new notifications count. */
export function dropLeader(stage: Stage, learner: LearnerConnection): void {
  stage.mark()
  stage.transcript.note('the leader closes the connection')
  learner.close()
}
