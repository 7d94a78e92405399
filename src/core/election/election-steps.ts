/** An election's inputs, and its effects, which the server performs in order. */
import type { Notification } from '../wire/peer/notification.js'
import type { ElectionEvent } from './election-event.js'
import type { History, Vote } from './vote.js'

export type ElectionInput =
  /** There is no leader (ELECTION-23, ELECTION-24). */
  | { readonly type: 'LOOK'; readonly history: History }
  | { readonly type: 'HEARD'; readonly from: bigint; readonly notification: Notification }
  /** No connection to a server can be made (ELECTION-49). */
  | { readonly type: 'UNREACHABLE'; readonly sid: bigint }
  /** The leader's epoch is established (ELECTION-58). */
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: bigint }
  /** The last leader has named the next one, so no votes are counted (RECONFIGURATION-32). */
  | { readonly type: 'NAMED'; readonly leader: bigint }
  /** The voters have changed: a looking server begins a round with them (ELECTION-77). */
  | { readonly type: 'RESTART'; readonly history?: History }
  /** Time has passed. */
  | { readonly type: 'TICK' }

export type SentNotification = Omit<Notification, 'version'>

export type ElectionEffect =
  /** Replaces a notification that still waits (ELECTION-75). */
  | { readonly type: 'SEND'; readonly to: bigint; readonly notification: SentNotification }
  /** Connect to the voters to which there is no connection (ELECTION-35). */
  | { readonly type: 'CONNECT_ALL' }
  /** For traces: a step of the machine. */
  | {
      readonly type: 'STEPPED'
      readonly event: ElectionEvent
      readonly before: string
      readonly after: string
      readonly vote: Vote | undefined
      readonly round: bigint
    }
  /** This server has settled on a leader, which may be itself. */
  | { readonly type: 'DECIDED'; readonly leader: bigint }
  /** This server leads, but has lost the votes of its quorum (ELECTION-48). */
  | { readonly type: 'DESERTED' }
