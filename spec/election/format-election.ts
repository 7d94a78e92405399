/** These functions format a vote, a notification or a server's state as one line, for scenarios, traces and diagrams. */
import { addedFields, formatFields, showFields } from '../notation/added-fields.js'
import { nothingKnown, type Notification, type On, type Vote } from './election-types.js'
import { epochOf, nobody } from './vote.js'

/**
 * Formats a vote as its leader and zxid, as in `(3, 0x200000009)`. If the vote's epoch differs from the zxid's epoch, it is
 * added, as in `(3, 0x200000009, epoch 4)`.
 */
export function formatVote({ leader, zxid, peerEpoch }: Vote): string {
  if (leader === nobody) return '(nobody)'
  return `(${leader}, ${formatZxid(zxid)}${peerEpoch === epochOf(zxid) ? '' : `, epoch ${peerEpoch}`})`
}

/** Formats a zxid of epoch 0 as a decimal number, such as `9`, and any other in hexadecimal, such as `0x200000009`. */
export const formatZxid = (zxid: number): string => (zxid < 2 ** 32 ? String(zxid) : `0x${zxid.toString(16)}`)

/**
 * The fields of a notification, and of a server's state, that the spec itself defines. Any other field was added by a
 * variant (a user's change of the protocol), and is printed after these.
 */
const notificationFields = ['state', 'vote', 'round', 'from', 'type', 'candidate']
const localFields = ['value', 'server', 'outbox', ...Object.keys(nothingKnown)]

/**
 * Formats a notification, for example as `looking (3, 9) in round 1` for a vote for server 3 with the last zxid 9. If a user's
 * variant of the protocol has added fields, they follow at the end.
 */
export function formatNotification(notification: Notification): string {
  const { state, vote, round } = notification
  const added = formatFields(addedFields(notification, notificationFields))
  return `${state} ${formatVote(vote)} in round ${round}${added === '' ? '' : `, ${added}`}`
}

/** The fields of a server's state that are shown. */
export interface Shown {
  readonly value: string
  readonly round: number
  readonly vote: Vote | null
  readonly received: readonly { readonly from: number; readonly state: string; readonly vote: Vote }[]
  readonly established: readonly { readonly from: number; readonly state: string; readonly vote: Vote }[]
}

/**
 * Formats a server's state, its own vote, and the votes that it has received. An example is
 * `looking.collecting (3, 9) in round 1, heard 2 (2, 9)`, in which each vote is a candidate's id and its last zxid.
 */
export function formatServer(shown: Shown): string {
  const { value, round, vote, received, established } = shown
  const added = formatFields(addedFields(shown, localFields))
  if (vote === null) return added === '' ? value : `${value}, ${added}`
  const heard = received.map(({ from, vote: other }) => `${from} ${formatVote(other)}`)
  const settled = established.map(({ from, state, vote: other }) => `${from} ${state} ${formatVote(other)}`)
  return [
    `${value} ${formatVote(vote)} in round ${round}`,
    ...(heard.length === 0 ? [] : [`heard ${heard.join(' ')}`]),
    ...(settled.length === 0 ? [] : [`told ${settled.join(' ')}`]),
    ...(added === '' ? [] : [added]),
  ].join(', ')
}

/** Returns a server's state as labelled fields, so that a counterexample can show which fields each event changed. */
export function showElection(shown: Shown): Readonly<Record<string, string | readonly string[]>> {
  const { value, round, vote, received, established } = shown
  const added = showFields(addedFields(shown, localFields))
  if (vote === null) return { election: value, ...added }
  const heard = received.map(({ from, vote: other }) => `${from} ${formatVote(other)}`)
  const settled = established.map(({ from, state, vote: other }) => `${from} ${state} ${formatVote(other)}`)
  return {
    election: value,
    vote: formatVote(vote),
    round: String(round),
    ...(heard.length === 0 ? {} : { 'votes of those that look': heard }),
    ...(settled.length === 0 ? {} : { 'votes of those that have settled': settled }),
    ...added,
  }
}

/** Describes a server's event, as a sentence without its subject. `named` gives the name of the sender. */
export function tellNotified(
  event: On<'NOTIFICATION' | 'RESEND' | 'SETTLE'>,
  named: (sid: number) => string,
): string {
  switch (event.type) {
    case 'SETTLE':
      return 'has waited long enough, and settles'
    case 'RESEND':
      return 'has heard nothing for a while, and tells all again'
    case 'NOTIFICATION':
      return `takes "${formatNotification(event)}" from ${named(event.from)}`
  }
}
