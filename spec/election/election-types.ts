/**
 * This file defines the data types of fast leader election: votes, notifications and a server's state. A server "settles"
 * when it decides on a leader.
 */
import type { QuorumSystem, Sid } from '../quorum/quorum.js'

/** How recent a server's data is when it begins to look for a leader (ELECTION-12, ELECTION-20). */
export interface History {
  /**
   * The last logged zxid, as the number `epoch * 2 ** 32 + counter` (see `zxidOf`), which is exact for epochs below 2^21. It
   * is {@link unknownZxid} if the server may have lost its data.
   */
  readonly zxid: number
  /** The server's current epoch, which is the epoch of the last leader with which it has finished synchronizing. */
  readonly peerEpoch: number
}

/** A server's own history, and what it knows about the data behind it. */
export interface OwnHistory extends History {
  /** An `empty` server wasn't declared to be new, and presumes that its ensemble is new too (ELECTION-22). */
  readonly origin?: 'empty'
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
  /** The sender's round, which is called `electionEpoch` on the wire. */
  readonly round: number
}

/** The members of the ensemble and its quorums. */
export interface Ensemble {
  /** The quorums of the active configuration, followed during a reconfiguration by those of the pending one (QUORUM-30). */
  readonly quorums: readonly QuorumSystem[]
  readonly observers: readonly Sid[]
  /** The quorums of the lists of the server's last leaders, if any of them differs from its own (HISTORY-31). */
  readonly previous?: readonly QuorumSystem[]
}

/**
 * A server's id and its view of the ensemble (ELECTION-10). It is part of `ElectionContext`, and only the event RECONFIGURED
 * changes it.
 */
export interface Server {
  readonly sid: Sid
  readonly isVoter: boolean
  readonly ensemble: Ensemble
  /** The ensemble's voters, ascending. */
  readonly voters: readonly Sid[]
}

/**
 * What the history that comes with a vote shows: the candidate lacks the receiver's last committed change (HISTORY-22), or no
 * write was committed without it (HISTORY-32).
 */
export type Candidate = 'lacksCommitted' | 'isInEveryQuorum'

/** A received vote, with its sender's state. */
export interface Heard extends Notification {
  readonly from: Sid
}

/**
 * A server whose vote was counted toward another server's decision. `isLooking` says whether it was still looking for a
 * leader.
 */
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
  /** The number of this server's election round, Apache's `logicalclock`. It is 0 before the first round (ELECTION-16). */
  readonly round: number
  /** This server's own epoch and last zxid at the beginning of the round. */
  readonly own: OwnHistory
  /**
   * The server's current proposal while it looks for a leader, and its final vote afterwards. It is null before the first
   * round.
   */
  readonly vote: Vote | null
  /**
   * The server's final vote from before this round, with which it answers observers (ELECTION-62). It is kept only while the
   * server is looking for a leader, and only if the ensemble has observers.
   */
  readonly last: Vote | null
  /** The latest vote of each other server in this round, sorted by sid. The list is empty unless this server is looking. */
  readonly received: readonly Heard[]
  /**
   * The latest vote of each server that leads or follows, from any round, sorted by sid. The list is empty unless this server
   * is looking.
   */
  readonly established: readonly Heard[]
  /** The servers whose votes made this server decide on its leader, sorted by sid. The list is empty while it is looking. */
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
  | { readonly type: 'START' | 'LOOK'; readonly history: OwnHistory }
  | ({ readonly type: 'NOTIFICATION'; readonly candidate?: Candidate } & Heard)
  /** Nothing has arrived for some time (ELECTION-35). */
  | { readonly type: 'RESEND' }
  /** A quorum agrees with this server's vote, and the wait for a better vote has ended without one (ELECTION-46). */
  | { readonly type: 'SETTLE' }
  /** The leader's epoch is established (ELECTION-58). */
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: number }
  /** In a reconfiguration, the outgoing leader has chosen its successor, so no votes are counted (RECONFIGURATION-32). */
  | { readonly type: 'NAMED'; readonly leader: Sid }
  /**
   * The server's active or pending configuration has changed (ELECTION-77). If `history` is given, the next round uses it as
   * the server's epoch and last zxid.
   */
  | { readonly type: 'RECONFIGURED'; readonly ensemble: Ensemble; readonly history?: OwnHistory }
  | { readonly type: 'CRASH' }

export type On<Type extends ElectionEvent['type']> = Extract<ElectionEvent, { readonly type: Type }>
