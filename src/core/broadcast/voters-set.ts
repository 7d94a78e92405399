/** A set of voters that have reached a point of the protocol. A voter stays in it when its connection closes. */
import type { Quorums } from './quorums.js'

export class VotersSet {
  private readonly sids = new Set<bigint>()

  constructor(private readonly quorums: Quorums) {}

  /** Words of observers never count: only voters are added. */
  add(sid: bigint): void {
    this.sids.add(sid)
  }

  /** Whether the set is a quorum, also counting a given server. */
  isQuorumWith(sid: bigint | undefined): boolean {
    return this.quorums.isQuorum(sid === undefined ? this.sids : new Set(this.sids).add(sid))
  }

  /** For the log: `1, 2`, or `nobody`. */
  toString(): string {
    return [...this.sids].join(', ') || 'nobody'
  }
}
