/**
 * The result of a leader or learner whose role has ended: why, and how the server must repair its tree before the next role
 * (BROADCAST-63 to 66).
 */

/**
 * The host's treatment of the tree in memory. `kept`: nothing. `fromDisk`: loads it from disk again, because it may have
 * transactions that are not on disk (BROADCAST-64). `withLog`: flushes its log and applies all logged transactions; if
 * it has applied more than that, it loads the tree from disk (BROADCAST-63). Transactions that could not be written are
 * lost (BROADCAST-66).
 */
export type DatabaseAfter = 'kept' | 'fromDisk' | 'withLog'

/** Disk writes may still be in progress. The server waits for them before its next role. */
export interface Leaving {
  readonly why: string
  readonly database: DatabaseAfter
  /** RECONFIGURATION-32: the leader that the last one has named. There is no election then. */
  readonly nextLeader?: bigint | undefined
}

export interface LearnerLeaving extends Leaving {
  /** The learner's snapshot can't be truncated: its next role begins as an empty server (BROADCAST-41). */
  readonly startsOver: boolean
}
