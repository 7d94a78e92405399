/**
 * These types describe the end of a leader's or learner's role. They say why it ended, and what the server must do with its
 * tree before it takes the next role (BROADCAST-63 to 66).
 */

/**
 * What the server must do with the tree in memory. With `kept`, it does nothing. With `fromDisk`, it reloads the tree, which
 * may contain transactions that are not on disk (BROADCAST-64). With `withLog`, it flushes its log and applies all logged
 * transactions, or reloads the tree if it has already applied more than the log contains (BROADCAST-63). Transactions that
 * could not be written are lost (BROADCAST-66).
 */
export type DatabaseAfter = 'kept' | 'fromDisk' | 'withLog'

/**
 * Describes how a leader's or learner's role has ended. Disk writes may still be in progress, and the server must wait for
 * them before it takes its next role.
 */
export interface Leaving {
  readonly why: string
  readonly database: DatabaseAfter
  /** RECONFIGURATION-32: the successor that the outgoing leader has chosen. If this is set, no election takes place. */
  readonly nextLeader?: bigint | undefined
}

export interface LearnerLeaving extends Leaving {
  /** Whether the learner must reconnect as an empty server, because its snapshot can't be truncated (BROADCAST-41). */
  readonly startsOver: boolean
}
