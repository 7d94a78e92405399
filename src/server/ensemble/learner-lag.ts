/** Measures how a learner keeps up on one connection (BROADCAST-62, BROADCAST-69). */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'

export class LearnerLag {
  /** Bytes that were handed to the connection. */
  sent = 0
  /**
   * Milliseconds that UPTODATE may still spend behind other packets. For a learner that gains on the leader, that is less than
   * NEWLEADER took. Undefined before NEWLEADER.
   */
  transitMs: number | undefined
  private read = 0
  /** The last proposal of its synchronization, which it need not acknowledge. */
  private synchronized: Zxid | undefined
  /** The proposal that is being timed, and the follower's position when that began. */
  private timed: { readonly zxid: Zxid; readonly logged: Zxid; readonly behind: Zxid; ms: number } | undefined

  /** The bytes that it has read since the last call. */
  takeRead(unsent: number): number {
    const before = this.read
    this.read = Math.max(before, this.sent - unsent)
    return this.read - before
  }

  /** Whether a follower has left a proposal unacknowledged until the timeout, and hasn't gained on the commits meanwhile. */
  hasFallenBehind(passedMs: number, timeout: number, logged: Zxid, leader: LeaderCore): boolean {
    const { lastProposed, lastCommitted } = leader
    const { timed } = this
    const behind = lastCommitted - logged
    if (timed !== undefined && logged < timed.zxid) {
      if ((timed.ms += passedMs) < timeout) return false
      if (logged === timed.logged || (behind > 0n && behind >= timed.behind)) return true
    }
    this.synchronized ??= lastProposed
    if (lastProposed > this.synchronized) this.timed = { zxid: lastProposed, logged, behind, ms: 0 }
    return false
  }
}
