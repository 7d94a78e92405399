/** The guards of the election's machine: pure functions of a server's state and a notification, under the machine's names. */
import {
  isEnough,
  isEnoughToJoin,
  leads,
  supportersInRound,
  supportersOfProposal,
  supportersOutside,
} from './tally.js'
import type { ElectionContext, Notification, On } from './election-types.js'
import { isBetter, isJoining, nobody, unknownZxid, type VoteOrder } from './vote.js'

type Notified = On<'NOTIFICATION'>

/** Observers, and servers that don't belong to the ensemble (ELECTION-62, ELECTION-63). */
export function isFromNonVoter({ server }: ElectionContext, { from }: Notified): boolean {
  return !server.voters.includes(from)
}

/** ELECTION-36 */
export function isFromLooking(_: ElectionContext, { state }: Notified): boolean {
  return state === 'looking'
}

/** ELECTION-33 */
export function isLagging(context: ElectionContext, notification: Notified): boolean {
  return notification.state === 'looking' && notification.round < context.round && !joinsAnyRound(context)
}

/** ELECTION-27 */
const joinsAnyRound = ({ server, vote }: ElectionContext): boolean =>
  vote?.leader === nobody && isJoining(server)

/** ELECTION-32 */
export function isIgnored({ server, own }: ElectionContext, { state, vote }: Notified): boolean {
  if (state === 'observing' || !server.voters.includes(vote.leader)) return true
  return state === 'looking' && (own.zxid === unknownZxid || vote.zxid === unknownZxid)
}

/** ELECTION-34 */
export function isOfLaterRound(context: ElectionContext, notification: Notified): boolean {
  const { state, round } = notification
  return state === 'looking' && (round > context.round || (round < context.round && joinsAnyRound(context)))
}

/** ELECTION-40: of this round, from a looking server, and better than the own proposal. */
export function isBetterProposal(
  context: ElectionContext,
  notification: Notified,
  order?: VoteOrder,
): boolean {
  return notification.state === 'looking' && isBetterThanMine(context, notification, order)
}

/** ELECTION-44: while a server waits, notifications that aren't better change nothing, whatever their round and state. */
export function isNothingBetter(
  context: ElectionContext,
  notification: Notified,
  order?: VoteOrder,
): boolean {
  return (
    !isFromNonVoter(context, notification) &&
    !isLagging(context, notification) &&
    !isBetterThanMine(context, notification, order)
  )
}

/** ELECTION-42. A server that may have lost its data counts no votes, not even its own (ELECTION-22). */
export function hasQuorum(context: ElectionContext): boolean {
  return context.own.zxid !== unknownZxid && isEnough(context, supportersOfProposal(context))
}

/** ELECTION-52 */
export function isDecidedInRound(context: ElectionContext, notification: Notified): boolean {
  return (
    leadsOrFollows(notification) &&
    notification.round === context.round &&
    isEnough(context, supportersInRound(context, notification)) &&
    leads(context, context.received, notification)
  )
}

/** ELECTION-54, RECONFIGURATION-44 */
export function isDecidedOutside(context: ElectionContext, notification: Notified): boolean {
  return (
    leadsOrFollows(notification) &&
    isEnoughToJoin(context, supportersOutside(context, notification)) &&
    leads(context, context.established, notification)
  )
}

/** ELECTION-50 */
export function isFromDecided(_: ElectionContext, notification: Notified): boolean {
  return leadsOrFollows(notification)
}

/** ELECTION-47 */
export function isMyself({ server, vote }: ElectionContext): boolean {
  return vote?.leader === server.sid
}

/** ELECTION-47 */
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
