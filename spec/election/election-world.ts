/**
 * This is the part of the election model's state that lies outside the servers. It holds the notifications in flight, and
 * facts that the invariants need.
 */
import { contains } from '../history/history.js'
import type { Sid } from '../quorum/quorum.js'
import type { Notification, On, OwnHistory } from './election-types.js'

/** A server's data. The election has no writes, so one term stands for its entire history. */
export interface ServerData extends OwnHistory {
  /** The id of the term that has written the data (HISTORY-10). It is absent if the server has committed no change. */
  readonly term?: number
  /** Whether no write was committed without this server (HISTORY-32). */
  readonly isInEveryQuorum?: boolean
}

/** The arrays in this state are indexed by "process", which is a server's position when the servers are sorted by sid. */
export interface ElectionWorld {
  /** How many leaders have established an epoch so far. */
  readonly established: number
  /**
   * For each server, whether it has been synchronized since it took its current role, and so has the epoch in `histories`.
   * The field is missing until a leader is established.
   */
  readonly synchronized?: readonly boolean[]
  /** Each server's current epoch and last zxid. */
  readonly histories: readonly ServerData[]
  /** `channels[from][to]` lists the notifications that are in transit from one server to another, the oldest first. */
  readonly channels: readonly (readonly (readonly Notification[])[])[]
  /** `sent[from][to]` is the last notification sent. It is kept only if the model resends it to a restarted server (`repeats`). */
  readonly sent: readonly (readonly (Notification | null)[])[]
  /** The first violation that a server's transition has caused, or null if there is none (ELECTION-80, ELECTION-81). */
  readonly broken: BrokenByStep | null
}

/**
 * A violation that can only be seen by comparing two consecutive states, such as a round that decreases. `found` describes
 * it.
 */
export interface BrokenByStep {
  readonly rule: string
  readonly found: string
}

/**
 * The event of a notification, with what the candidate's history shows to the receiver (HISTORY-40). The vote of a server that
 * follows or observes has no history.
 */
export function arrival(
  from: Sid,
  notification: Notification,
  receiver: ServerData,
  candidate: ServerData | undefined,
): On<'NOTIFICATION'> {
  const event = { type: 'NOTIFICATION', from, ...notification } as const
  const { state } = notification
  if (candidate === undefined || (state !== 'looking' && state !== 'leading')) return event
  const terms = candidate.term === undefined ? [] : [{ id: candidate.term, first: 0, after: 0 }]
  const { term, zxid } = receiver
  if (term !== undefined && !contains({ terms, last: candidate.zxid }, { term, zxid }))
    return { ...event, candidate: 'lacksCommitted' }
  return candidate.isInEveryQuorum === true ? { ...event, candidate: 'isInEveryQuorum' } : event
}
