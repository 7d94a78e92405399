/**
 * This file contains the guards of `election-machine.ts` (fast leader election). They are pure functions of a server's state
 * and a notification. A "round" is Apache's `electionEpoch`, and a "proposal" is the current vote of a server that is looking
 * for a leader.
 *
 * `own` is the server's epoch and last zxid. `received` stores the votes of this round, and `established` stores the votes of
 * servers that already lead or follow. `isEnough` tests for a quorum. The parameter `order` lets a user replace the
 * comparison of votes.
 */
import {
  isEnough,
  isEnoughToJoin,
  leads,
  supportersInRound,
  supportersOfProposal,
  supportersOutside,
} from './tally.js'
import type { ElectionContext, Notification, On } from './election-types.js'
import {
  compareVotes,
  firstVote,
  isActive,
  isBetter,
  isJoining,
  nobody,
  unknownZxid,
  type VoteOrder,
} from './vote.js'

type NotificationEvent = On<'NOTIFICATION'>

/** Whether the sender is an observer, or doesn't belong to the ensemble (ELECTION-62, ELECTION-63). */
export function isFromNonVoter({ server }: ElectionContext, { from }: NotificationEvent): boolean {
  return !server.voters.includes(from)
}

/** ELECTION-36: a looking sender needs an answer, or it would never learn of an existing leader. */
export function isFromLooking(_: ElectionContext, { state }: NotificationEvent): boolean {
  return state === 'looking'
}

/**
 * Whether an empty server learns that its ensemble has had a leader before (ELECTION-22). It may then have acknowledged
 * writes on a disk that has been replaced since. That doesn't matter if the candidate has every committed write (HISTORY-32).
 */
export function disprovesNewEnsemble(
  { own }: ElectionContext,
  { vote, candidate }: NotificationEvent,
): boolean {
  return own.origin === 'empty' && vote.peerEpoch > 0 && candidate !== 'isInEveryQuorum'
}

/** Whether the sender is looking for a leader in an earlier round. Its vote may be stale, so it doesn't count (ELECTION-33). */
export function isLagging(context: ElectionContext, notification: NotificationEvent): boolean {
  return notification.state === 'looking' && notification.round < context.round && !joinsAnyRound(context)
}

/**
 * A server that a reconfig is adding, and that still votes for nobody, adopts the sender's round even if that round is
 * earlier (ELECTION-27). The other servers ignore a vote for nobody, so they would never move up to the new server's round.
 */
const joinsAnyRound = ({ server, vote }: ElectionContext): boolean =>
  vote?.leader === nobody && isJoining(server)

/**
 * Whether a notification is ignored (ELECTION-32), as it is if the sender is observing or votes for a non-voter. A looking
 * sender is also ignored if either server may have lost its data (`unknownZxid`). Such a server must not take part in a
 * round, because it could help to elect a leader that lacks a write which the server once acknowledged.
 */
export function isIgnored(context: ElectionContext, notification: NotificationEvent): boolean {
  const { server, own } = context
  const { state, vote } = notification
  if (state === 'observing') return true
  if (!server.voters.includes(vote.leader) && !isFromObserverAhead(context, notification)) return true
  if (endangersCommitted(context, notification)) return true
  return state === 'looking' && (own.zxid === unknownZxid || vote.zxid === unknownZxid)
}

/**
 * Whether a vote could make this server follow a leader that lacks its last committed change (HISTORY-22). A worse vote of a
 * looking server is harmless, because it isn't adopted.
 */
const endangersCommitted = (
  { server, own }: ElectionContext,
  { state, vote, candidate }: NotificationEvent,
): boolean =>
  candidate === 'lacksCommitted' && (state !== 'looking' || compareVotes(vote, firstVote(server, own)) > 0)

/**
 * Whether this is a first vote in a later round, sent by an observer that doesn't know yet that it is being promoted to a
 * voter (ELECTION-28). This server must join that round, because it may need the sender's vote, and the sender adopts no
 * proposal from an earlier round.
 */
const isFromObserverAhead = ({ server, round }: ElectionContext, heard: NotificationEvent): boolean =>
  heard.state === 'looking' &&
  heard.vote.zxid === nobody &&
  heard.round > round &&
  !isActive({ sid: heard.from, ensemble: server.ensemble })

/**
 * Whether the server must switch to the sender's round (ELECTION-34). That is normally a later round, but it can be an
 * earlier one if `joinsAnyRound` holds.
 */
export function isOfLaterRound(context: ElectionContext, notification: NotificationEvent): boolean {
  const { state, round } = notification
  return state === 'looking' && (round > context.round || (round < context.round && joinsAnyRound(context)))
}

/**
 * Whether a looking sender's vote beats this server's proposal (ELECTION-40). The rounds aren't compared here, because
 * earlier guards have already handled votes of other rounds.
 */
export function isBetterProposal(
  context: ElectionContext,
  notification: NotificationEvent,
  order?: VoteOrder,
): boolean {
  return notification.state === 'looking' && isBetterThanMine(context, notification, order)
}

/**
 * Whether a notification is dropped while this server waits for a better vote, because the notification's vote isn't better
 * (ELECTION-44). That applies even if it has a later round or comes from a leader. Notifications from non-voters and from
 * earlier rounds aren't dropped, because their senders still need a response. Nor is a vote that shows an empty server that its ensemble isn't new.
 */
export function isNothingBetter(
  context: ElectionContext,
  notification: NotificationEvent,
  order?: VoteOrder,
): boolean {
  return (
    !isFromNonVoter(context, notification) &&
    !disprovesNewEnsemble(context, notification) &&
    !isLagging(context, notification) &&
    !isBetterThanMine(context, notification, order)
  )
}

/**
 * Whether a quorum agrees with this server's proposal (ELECTION-42). A server that may have lost its data counts no votes,
 * not even its own (ELECTION-22).
 */
export function hasQuorum(context: ElectionContext): boolean {
  return context.own.zxid !== unknownZxid && isEnough(context, supportersOfProposal(context))
}

/** ELECTION-52: a quorum of this round supports the sender's leader, and that leader is known to lead. */
export function isDecidedInRound(context: ElectionContext, notification: NotificationEvent): boolean {
  return (
    leadsOrFollows(notification) &&
    notification.round === context.round &&
    isEnough(context, supportersInRound(context, notification)) &&
    leads(context, context.received, notification)
  )
}

/**
 * Whether a quorum already follows the sender's leader, regardless of the round (ELECTION-54, RECONFIGURATION-44; Apache's
 * `outofelection`). The leader itself must confirm that it leads, because it may have crashed without its followers noticing
 * yet.
 */
export function isDecidedOutside(context: ElectionContext, notification: NotificationEvent): boolean {
  return (
    leadsOrFollows(notification) &&
    isEnoughToJoin(context, supportersOutside(context, notification)) &&
    leads(context, context.established, notification)
  )
}

/** ELECTION-50: the sender has finished its election. */
export function isFromDecided(_: ElectionContext, notification: NotificationEvent): boolean {
  return leadsOrFollows(notification)
}

/** ELECTION-47: a server that has elected itself leads. */
export function isMyself({ server, vote }: ElectionContext): boolean {
  return vote?.leader === server.sid
}

/** ELECTION-47: a voter that has elected another server follows it. */
export function isVoter({ server }: ElectionContext): boolean {
  return server.isVoter
}

function leadsOrFollows({ state }: Notification): boolean {
  return state === 'following' || state === 'leading'
}

function isBetterThanMine(
  { server, vote }: ElectionContext,
  notification: Notification,
  order?: VoteOrder,
): boolean {
  return vote !== null && isBetter(server, notification.vote, vote, order)
}
