/**
 * This file contains the invariants of leader election, for the model checker. Each `broken` function returns a description
 * of the violation, or null. `local` is one server's state, and `local.value` is the state of its machine. `world` is the
 * environment, which holds the channels and each server's history (its epoch and last zxid). Once a server has a quorum, it
 * "waits" for a better vote, and then "settles" on a leader.
 *
 * A server's "proposal" is its current vote, not a Zab proposal. `order(a, b)` compares votes, and is positive if `a` is
 * better. A user may replace that function. `world.established` counts the leaders that have established an epoch.
 */
import { isQuorumOfAll, type Sid } from '../quorum/quorum.js'
import type { Invariant } from '../notation/invariant.js'
import { type ElectionLocal, isLooking } from './process-state.js'
import type { BrokenByStep, ElectionWorld } from './election-world.js'
import { isEnough, supportersOfProposal } from './tally.js'
import type { ElectionEvent, Server } from './election-types.js'
import {
  compareHistories,
  compareVotes,
  firstVote,
  isBetter,
  isJoining,
  isSameVote,
  nobody,
  orderIn,
  type VoteOrder,
  zxidOf,
} from './vote.js'
import { formatVote } from './format-election.js'
import { isWithin } from '../notation/is-within.js'

/** An invariant of one server's state. */
export type ServerInvariant = Invariant<[server: Server, local: ElectionLocal, order?: VoteOrder]>

/** An invariant of one server that also reads the environment. `processOf` returns a server's index in the arrays of `world`. */
export type KnownInvariant = Invariant<
  [
    server: Server,
    local: ElectionLocal,
    world: ElectionWorld,
    processOf: (sid: Sid) => number,
    order?: VoteOrder,
  ]
>

/** An invariant of every pair of servers. */
export type PairInvariant = Invariant<[one: ElectionLocal, other: ElectionLocal]>

/** An invariant of all servers together. */
export type WholeInvariant = Invariant<[servers: readonly Server[], locals: readonly ElectionLocal[]]>

const hasSettled = ({ value }: ElectionLocal): boolean =>
  isWithin(value, 'following') || isWithin(value, 'leading') || isWithin(value, 'observing')

/**
 * A user's order of votes might be correct only for the few histories that occur in a bounded model. So the invariant for
 * ELECTION-89 also tests the order on these sample histories.
 */
const sampleHistories = [1, 2].flatMap((peerEpoch) =>
  [0, zxidOf(1, 1), zxidOf(1, 2), zxidOf(peerEpoch, 1)].map((zxid) => ({ zxid, peerEpoch })),
)

export const serverInvariants: readonly ServerInvariant[] = [
  {
    rule: 'ELECTION-80',
    name: 'a proposal is never worse than what a server itself has',
    broken(server, local, order = compareVotes) {
      if (!isLooking(local) || local.vote === null) return null
      const first = firstVote(server, local.own)
      if (orderIn(server.ensemble, order)(local.vote, first) >= 0) return null
      return `server ${server.sid} proposes ${formatVote(local.vote)} and has ${formatVote(first)}`
    },
  },
  {
    rule: 'ELECTION-80',
    name: 'a proposal is never worse than what was heard of its round',
    broken(server, { vote, received }, order) {
      const heard = received.find(
        (each) => each.state === 'looking' && vote !== null && isBetter(server, each.vote, vote, order),
      )
      if (heard === undefined || vote === null) return null
      return `server ${server.sid} proposes ${formatVote(vote)} and has heard ${formatVote(heard.vote)} of ${heard.from}`
    },
  },
  {
    rule: 'ELECTION-82',
    name: 'a server that has settled was supported by a quorum',
    broken(server, local) {
      if (!hasSettled(local)) return null
      const sids = local.supporters.map(({ sid }) => sid)
      // RECONFIGURATION-44: a server that joins an existing leader needs a quorum only in the active configuration.
      const hasJoined = local.supporters.every((each) => !each.isLooking)
      const { quorums } = server.ensemble
      if (isQuorumOfAll(hasJoined ? quorums.slice(0, 1) : quorums, sids)) return null
      return `server ${server.sid} is ${local.value} with the support of [${sids.join(' ')}]`
    },
  },
  {
    rule: 'ELECTION-82',
    name: 'a server that waits is supported by a quorum',
    broken(server, local) {
      const context = { ...local, server, outbox: [] }
      if (!isWithin(local.value, 'looking.settling') || isEnough(context, supportersOfProposal(context)))
        return null
      const sids = supportersOfProposal(context).map(({ sid }) => sid)
      return `server ${server.sid} waits with the support of [${sids.join(' ')}]`
    },
  },
  {
    rule: 'ELECTION-85',
    name: 'a server leads if and only if it has settled on itself, and only voters lead',
    broken(server, local) {
      if (!hasSettled(local) || local.vote === null) return null
      const { leader } = local.vote
      const expectedRole = leader === server.sid ? 'leading' : server.isVoter ? 'following' : 'observing'
      if (isWithin(local.value, expectedRole) && server.voters.includes(leader)) return null
      return `server ${server.sid} is ${local.value} and has settled on ${leader}`
    },
  },
  {
    rule: 'ELECTION-89',
    name: 'a vote with a later history is better',
    broken({ sid, isVoter, voters }, { value }, order = compareVotes) {
      // The result doesn't depend on the server's state, so checking it in one state is enough.
      if (!isVoter || value !== 'stopped') return null
      const votesFor = (leader: Sid) => sampleHistories.map((history) => ({ leader, ...history }))
      for (const own of votesFor(sid))
        for (const other of voters.flatMap(votesFor))
          if (compareHistories(own, other) > 0 && (order(own, other) <= 0 || order(other, own) >= 0))
            return `${formatVote(own)} doesn't win over ${formatVote(other)}`
      return null
    },
  },
]

export const knownInvariants: readonly KnownInvariant[] = [
  {
    rule: 'ELECTION-83',
    name: 'a leader has at least what those had that voted for it',
    broken: (server, local, world, processOf, order) =>
      findBetterSupporter(server, local, world, processOf, orderIn(server.ensemble, order)),
  },
  {
    rule: 'ELECTION-49',
    name: 'who waits and has heard all other voters has nothing better to wait for',
    broken(server, local, world, processOf, order) {
      const { value, vote, round, received } = local
      // This invariant justifies skipping the wait for a better vote. Once a server has every voter's vote of this round, no
      // better vote may still be on its way to that server. The check stops once a leader is established, because that
      // changes the servers' epochs and zxids.
      if (!isWithin(value, 'looking.settling') || vote === null || world.established > 0) return null
      const others = server.voters.filter((sid) => sid !== server.sid)
      const hasVoted = (sid: Sid) => received.some(({ from, state }) => from === sid && state === 'looking')
      if (!server.isVoter || !others.every(hasVoted)) return null
      for (const from of others)
        for (const each of world.channels[processOf(from)]![processOf(server.sid)]!)
          if (each.state === 'looking' && each.round === round && isBetter(server, each.vote, vote, order))
            return `server ${server.sid} waits with ${formatVote(vote)}, has heard all, and ${formatVote(each.vote)} of ${from} is on its way`
      return null
    },
  },
  {
    rule: 'ELECTION-89',
    name: 'no server votes for a leader with an earlier history than its own',
    broken: (server, local, world, processOf) =>
      findBetterSupporter(server, local, world, processOf, compareHistories),
  },
]

/**
 * Reports a server that voted for the elected leader although its own first vote was better. The check stops once a leader
 * is established, because that changes the servers' epochs and zxids.
 */
function findBetterSupporter(
  ...[server, local, world, processOf, order = compareVotes]: Parameters<KnownInvariant['broken']>
): string | null {
  const { vote } = local
  // Observers are not checked, because a looking voter can answer an observer with the vote of an earlier round (ELECTION-62).
  if (!server.isVoter || !hasSettled(local) || vote === null || world.established > 0) return null
  // A supporter that was already following or leading has only reported its leader, and hasn't compared votes.
  for (const { sid, isLooking: voted } of local.supporters) {
    const first = firstVote({ ...server, sid, isVoter: true }, world.histories[processOf(sid)]!)
    if (voted && order(vote, first) < 0)
      return `server ${server.sid} has settled on ${formatVote(vote)} with the vote of ${formatVote(first)}`
  }
  return null
}

export const pairInvariants: readonly PairInvariant[] = [
  {
    rule: 'ELECTION-86',
    name: 'the same leader in the same round is the same vote',
    broken(one, other) {
      if (!hasSettled(one) || !hasSettled(other) || one.vote === null || other.vote === null) return null
      const isComparable = one.round === other.round && one.vote.leader === other.vote.leader
      if (!isComparable || one.vote.peerEpoch !== other.vote.peerEpoch || isSameVote(one.vote, other.vote))
        return null
      return `${formatVote(one.vote)} and ${formatVote(other.vote)} in round ${one.round}`
    },
  },
]

export const wholeInvariants: readonly WholeInvariant[] = [
  {
    rule: 'ELECTION-84',
    name: 'at most one server leads and is followed by a quorum',
    broken(servers, locals) {
      const followed = servers.filter(({ sid, ensemble }, at) => {
        if (!isWithin(locals[at]!.value, 'leading')) return false
        const followers = servers.filter((_, process) => {
          const { value, vote } = locals[process]!
          return (isWithin(value, 'following') || isWithin(value, 'leading')) && vote?.leader === sid
        })
        return isQuorumOfAll(
          ensemble.quorums,
          followers.map((each) => each.sid),
        )
      })
      return followed.length <= 1
        ? null
        : `servers ${followed.map(({ sid }) => sid).join(' and ')} lead a quorum`
    },
  },
]

/** The rules that are checked on each transition rather than on each state, with their descriptions. */
export const stepRules: Readonly<Record<string, string>> = {
  'ELECTION-80': 'no step makes a proposal worse',
  'ELECTION-81': 'no step takes a round back',
  'ELECTION-88': 'every notification that arrives is handled by a rule',
  'ELECTION-55': 'no server joins a leader that has not announced itself',
}

/** Checks one transition of a server (ELECTION-80, ELECTION-81), and returns the violation, or null if there is none. */
export function brokenByStep(
  server: Server,
  before: ElectionLocal,
  event: ElectionEvent,
  after: ElectionLocal,
  rules: readonly string[],
  order = compareVotes,
): BrokenByStep | null {
  if (event.type === 'CRASH') return null
  const { sid, ensemble } = server
  // ELECTION-27: a server that a reconfig is adding votes for nobody at first. No server counts that vote, so its sender may
  // move to a looking voter's round, even an earlier one.
  const joinsVoter =
    before.vote?.leader === nobody &&
    isJoining(server) &&
    event.type === 'NOTIFICATION' &&
    event.state === 'looking' &&
    after.round === event.round
  // `rules` lists the rules that the transition applied. A server that joins an established ensemble may go back to an
  // earlier round.
  if (after.round < before.round && !rules.includes('ELECTION-54') && !joinsVoter)
    return {
      rule: 'ELECTION-81',
      found: `the round of server ${sid} goes from ${before.round} back to ${after.round}`,
    }
  const staysInRound = isLooking(before) && isLooking(after) && before.round === after.round
  if (
    staysInRound &&
    before.vote !== null &&
    after.vote !== null &&
    orderIn(ensemble, order)(after.vote, before.vote) < 0
  )
    return {
      rule: 'ELECTION-80',
      found: `the proposal of server ${sid} goes from ${formatVote(before.vote)} to ${formatVote(after.vote)}`,
    }
  return findUnannouncedLeader(sid, before, event, after)
}

/**
 * Reports a server that has joined a leader which never announced that it leads. A server "joins" a leader if a notification
 * from a server that has already decided makes it accept a leader other than its own proposal.
 */
function findUnannouncedLeader(
  sid: Sid,
  before: ElectionLocal,
  event: ElectionEvent,
  after: ElectionLocal,
): BrokenByStep | null {
  if (event.type !== 'NOTIFICATION' || event.state === 'looking' || !isLooking(before) || !hasSettled(after))
    return null
  const leader = after.vote?.leader
  const heard = [event, ...before.received, ...before.established]
  const hasAnnounced = heard.some(({ from, state }) => from === leader && state === 'leading')
  if (hasAnnounced || leader === sid || leader === before.vote?.leader) return null
  return { rule: 'ELECTION-55', found: `server ${sid} joins ${leader}, which has not told it that it leads` }
}
