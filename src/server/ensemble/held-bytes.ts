/** WIRE-84: the types for a member's memory accounting, in bytes for each queue. Decoded transactions count by their estimated size in memory. */

export interface RoleBytes {
  /** Transactions that are proposed and not applied: a leader's window, or what a learner keeps. */
  readonly proposals: number
  /** Requests of all learners that wait at their leader for a zxid. */
  readonly forwarded: number
  /** Packets that wait to be sent, on the connection that has the most. */
  readonly backlog: number
  /** Received bytes that are not processed, on the connection that has the most. */
  readonly unread: number
}

export interface HeldBytes extends RoleBytes {
  /** Records that wait for the disk. */
  readonly unlogged: number
  readonly committedLog: number
  /** Earlier versions of znodes that the learners' unfinished snapshots need. */
  readonly oldVersions: number
  /** The longest chunk of a snapshot so far. */
  readonly snapshotChunk: number
}

export const withoutRole: RoleBytes = { proposals: 0, forwarded: 0, backlog: 0, unread: 0 }
