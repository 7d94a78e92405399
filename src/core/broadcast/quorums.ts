/** Which servers vote, and which sets of them are quorums (QUORUM-10 to 30). Both can change while a leader leads. */
import type { Zxid } from '../../../spec/vocabulary/index.js'

export interface Quorums {
  /** Whether a server is a participant. */
  isVoter(sid: bigint): boolean
  /**
   * Whether a set is, or contains, a quorum. The set is only valid during the call. `zxid`: of the proposal that it has
   * acknowledged, because a pending configuration decides about itself and later proposals only (RECONFIGURATION-21).
   */
  isQuorum(sids: ReadonlySet<bigint>, zxid?: Zxid): boolean
  /** Those of the active configuration alone, while another one is pending. */
  readonly active?: Quorums | undefined
}
