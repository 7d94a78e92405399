/**
 * The settings of an election. During a reconfiguration, the committed configuration is "active", and the proposed one is
 * "pending".
 */

/** The server and its ensemble (ELECTION-10). */
export interface ElectionOptions {
  readonly sid: bigint
  readonly isObserver: boolean
  /** Whether this server votes only once a pending configuration is active (ELECTION-26), or is in no configuration (ELECTION-27). */
  readonly isJoining: boolean
  readonly voters: ReadonlySet<bigint>
  /** Whether the ensemble has observers. They need the vote of the previous round. */
  readonly hasObservers: boolean
  isQuorum(sids: ReadonlySet<bigint>): boolean
  /** RECONFIGURATION-44: whether servers are a quorum of the active configuration alone. Absent where none can be pending. */
  isActiveQuorum?(sids: ReadonlySet<bigint>): boolean
  /** Whether a server votes by the active configuration, and not only by a pending one. */
  isActive(sid: bigint): boolean
  /** Whether a voter may be elected: its weight is not 0 (ELECTION-14). */
  canLead(sid: bigint): boolean
  /** The ensemble's configuration as text, a part of every notification. */
  readonly configText: string
}
