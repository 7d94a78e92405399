/**
 * These types tell a leader which servers vote, and which sets of them are quorums (QUORUM-10 to 30). A reconfiguration can
 * change both while the leader leads.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'

export interface Quorums {
  /** Whether a server is a participant. */
  isVoter(sid: bigint): boolean
  /**
   * Whether a set contains a quorum. An implementation must not keep the set, which is only valid during the call.
   * @param zxid the proposal that the set has acknowledged. A pending configuration applies only to its own proposal and to
   * later ones (RECONFIGURATION-21)
   */
  isQuorum(sids: ReadonlySet<bigint>, zxid?: Zxid): boolean
  /** While a configuration is pending, this holds the quorums of the active configuration, ignoring the pending one. */
  readonly active?: Quorums | undefined
  /** HISTORY-31: whether the list has changed by a restart, and a server had no vote in any list of an earlier leader. */
  isNewVoter?(sid: bigint): boolean
}

/**
 * A set of voters that have completed one step of joining the leader, such as accepting its epoch. A voter stays in it when
 * its connection closes.
 */
export class VotersSet {
  private readonly sids = new Set<bigint>()

  constructor(private readonly quorums: Quorums) {}

  /** @param sid undefined for a learner that doesn't count */
  add(sid: bigint | undefined): void {
    if (sid !== undefined) this.sids.add(sid)
  }

  /** Whether the set is a quorum, also counting a given server. */
  isQuorumWith(sid: bigint | undefined): boolean {
    return this.quorums.isQuorum(sid === undefined ? this.sids : new Set(this.sids).add(sid))
  }

  /** Lists the sids for a log message, as in `1, 2`, or returns `nobody` if the set is empty. */
  toString(): string {
    return [...this.sids].join(', ') || 'nobody'
  }
}
