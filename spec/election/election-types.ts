/** The data types of fast leader election: votes, notifications, a server's state. A server "settles" when it decides on a leader. */
import type { QuorumSystem, Sid } from '../quorum/quorum.js'

/** How recent a server's data is when it begins to look for a leader (ELECTION-12, ELECTION-20). */
export interface History {
  /**
   * The last logged zxid as a number: `epoch * 2 ** 32 + counter` (`zxidOf`), exact for epochs below 2^21.
   * {@link unknownZxid} if the server may have lost its data.
   */
  readonly zxid: number
  /** The current epoch: that of the last leader with which the server has finished synchronizing. */
  readonly peerEpoch: number
}

/** The proposed leader, and how recent its data is (ELECTION-11). */
export interface Vote extends History {
  readonly leader: Sid
}

/** The states that notifications contain (ELECTION-15). */
export type ServerState = 'looking' | 'following' | 'leading' | 'observing'

/** A message between servers (ELECTION-30). */
export interface Notification {
  readonly state: ServerState
  readonly vote: Vote
  /** The sender's round: the wire's `electionEpoch`. */
  readonly round: number
}

/** The members of the ensemble and its quorums. */
export interface Ensemble {
  /** One quorum system, or two while the configuration changes (QUORUM-30). */
  readonly quorums: readonly QuorumSystem[]
  readonly observers: readonly Sid[]
}

/** A server's identity (ELECTION-10). Only RECONFIGURED changes it; the machine's context refers to it. */
export interface Server {
  readonly sid: Sid
  readonly isVoter: boolean
  readonly ensemble: Ensemble
  /** The ensemble's voters, ascending. */
  readonly voters: readonly Sid[]
}

/** A received vote, with its sender's state. */
export interface Heard extends Notification {
  readonly from: Sid
}

/** A server whose vote was counted when another settled, and whether it was still looking. */
export interface Supporter {
  readonly sid: Sid
  readonly isLooking: boolean
}

/** A notification to send. */
export interface Send {
  readonly to: Sid
  readonly notification: Notification
}

/** A server's state in the election. */
export interface ElectionContext {
  readonly server: Server
  /** The logical clock; 0 before the first round (ELECTION-16). */
  readonly round: number
  /** Its history at the round's start. */
  readonly own: History
  /** While looking, its proposal; afterwards, the vote on which it has settled. Null before the first round. */
  readonly vote: Vote | null
  /**
   * The vote on which it settled before this round, for observers (ELECTION-62). Kept only while looking, and only if there are
   * observers.
   */
  readonly last: Vote | null
  /** Others' votes of this round, by sid ascending; one each. Empty when not looking. */
  readonly received: readonly Heard[]
  /** Votes of servers that lead or follow, in any round, by sid ascending; one each. Empty when not looking. */
  readonly established: readonly Heard[]
  /** The supporters when it settled, by sid ascending. Empty while looking. */
  readonly supporters: readonly Supporter[]
  /** The notifications that the last event sent. */
  readonly outbox: readonly Send[]
}

/** The state before a first start, and after a crash (ELECTION-25). */
export const nothingKnown: Omit<ElectionContext, 'server' | 'outbox'> = {
  round: 0,
  own: { zxid: 0, peerEpoch: 0 },
  vote: null,
  last: null,
  received: [],
  established: [],
  supporters: [],
}

export type ElectionEvent =
  /** The server starts, or has lost its leader, and looks for a new one. */
  | { readonly type: 'START' | 'LOOK'; readonly history: History }
  | ({ readonly type: 'NOTIFICATION' } & Heard)
  /** Nothing has arrived for some time (ELECTION-35). */
  | { readonly type: 'RESEND' }
  /** The wait is over, and no better vote has arrived (ELECTION-46). */
  | { readonly type: 'SETTLE' }
  /** The leader's epoch is established (ELECTION-58). */
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: number }
  /** The last leader has named the next one, so no votes are counted (RECONFIGURATION-32). */
  | { readonly type: 'NAMED'; readonly leader: Sid }
  /** Other servers are in its active or pending configuration (ELECTION-77). That may change the history in its vote. */
  | { readonly type: 'RECONFIGURED'; readonly ensemble: Ensemble; readonly history?: History }
  | { readonly type: 'CRASH' }

export type On<Type extends ElectionEvent['type']> = Extract<ElectionEvent, { readonly type: Type }>
