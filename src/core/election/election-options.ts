/**
 * The settings of an election. During a reconfiguration, the committed configuration is "active", and the proposed one is
 * "pending".
 */

/** Describes this server and its ensemble to the election (ELECTION-10). */
export interface ElectionOptions {
  readonly sid: bigint
  readonly isObserver: boolean
  /** Whether this server is a voter only in the pending configuration (ELECTION-26), or is in no configuration (ELECTION-27). */
  readonly isJoining: boolean
  readonly voters: ReadonlySet<bigint>
  /** Whether the ensemble has observers. If so, a looking server keeps the vote for its previous leader, to answer them with. */
  readonly hasObservers: boolean
  isQuorum(sids: ReadonlySet<bigint>): boolean
  /**
   * RECONFIGURATION-44: whether the given servers are a quorum of the active configuration, ignoring a pending one. This
   * method may be omitted if no configuration can be pending.
   */
  isActiveQuorum?(sids: ReadonlySet<bigint>): boolean
  /** Whether a server is a voter in the active configuration, and not only in a pending one. */
  isActive(sid: bigint): boolean
  /** Whether a voter may be elected: its weight is not 0 (ELECTION-14). */
  canLead(sid: bigint): boolean
  /** The ensemble's configuration as text. Every notification carries this text. */
  readonly configText: string
}
