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
   * Whether this server joins a leader on which the given servers have settled. They must be a quorum of the active
   * configuration (RECONFIGURATION-44), or of the remembered lists (HISTORY-31). By default, `isQuorum` decides.
   */
  isQuorumToJoin?(sids: ReadonlySet<bigint>): boolean
  /** Whether a server is a voter in the active configuration, and not only in a pending one. */
  isActive(sid: bigint): boolean
  /** Whether a voter may be elected: its weight is not 0 (ELECTION-14). */
  canLead(sid: bigint): boolean
  /** The ensemble's configuration as text. Every notification carries this text. */
  readonly configText: string
}
