/** These types are the inputs that a server passes to its election, and the effects that it gets back and executes in order. */
import type { Notification } from '../wire/peer/notification.js'
import type { Candidate, ElectionEvent } from './election-event.js'
import type { OwnHistory, Vote } from './vote.js'

export type ElectionInput =
  /** This server has started or has lost its leader, and must look for one (ELECTION-23, ELECTION-24). */
  | { readonly type: 'LOOK'; readonly history: OwnHistory }
  | {
      readonly type: 'HEARD'
      readonly from: bigint
      readonly notification: Notification
      readonly candidate?: Candidate | undefined
    }
  /** An attempt to connect to the server `sid` has failed (ELECTION-49). */
  | { readonly type: 'UNREACHABLE'; readonly sid: bigint }
  /** The leader's epoch is established (ELECTION-58). */
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: bigint }
  /** In a reconfiguration, the outgoing leader has chosen its successor, so no votes are counted (RECONFIGURATION-32). */
  | { readonly type: 'NAMED'; readonly leader: bigint }
  /** The set of voters has changed. If this server is looking for a leader, it begins a new round (ELECTION-77). */
  | { readonly type: 'RESTART'; readonly history?: OwnHistory }
  /** Time has passed. */
  | { readonly type: 'TICK' }

export type SentNotification = Omit<Notification, 'version'>

export type ElectionEffect =
  /** Send a notification. It replaces any earlier one that is still waiting to be sent to the same server (ELECTION-75). */
  | { readonly type: 'SEND'; readonly to: bigint; readonly notification: SentNotification }
  /** Connect to the voters to which there is no connection (ELECTION-35). */
  | { readonly type: 'CONNECT_ALL' }
  /** Reports a transition of the election's state machine for traces, with the paths of the states before and after it. */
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
