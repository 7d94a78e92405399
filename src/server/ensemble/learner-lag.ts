/** Measures how a learner keeps up on one connection (BROADCAST-62, BROADCAST-69). */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'

export class LearnerLag {
  /** Bytes that were handed to the connection. */
  private sent = 0
  /**
   * The grace period in which UPTODATE may still be queued behind other packets, in milliseconds. It counts up
   * while NEWLEADER is unanswered, and down afterwards: a learner that is catching up needs less time for UPTODATE. Undefined
   * before NEWLEADER.
   */
  private transitMs: number | undefined
  private read = 0
  /**
   * The last proposal at the first check. It may have come with the synchronization, and need no ACK, so only later ones are
   * timed.
   */
  private synchronized: Zxid | undefined
  /** The proposal that has been timed for `ms`, with the follower's last ACK and its distance from the commits at the start. */
  private timed: { readonly zxid: Zxid; readonly logged: Zxid; readonly behind: Zxid; ms: number } | undefined

  /** Whether the grace period has begun. It may be over. */
  get hasTransitBegun(): boolean {
    return this.transitMs !== undefined
  }

  get isInTransit(): boolean {
    return this.transitMs !== undefined && this.transitMs > 0
  }

  /** NEWLEADER is sent, or the learner has answered a PING: earlier time earns it no grace. */
  restartTransit(): void {
    this.transitMs = 0
  }

  advanceTransit(passedMs: number, isServing: boolean): void {
    if (this.transitMs !== undefined) this.transitMs += isServing ? -passedMs : passedMs
  }

  countSent(bytes: number): void {
    this.sent += bytes
  }

  /** The bytes that the learner has read since the last call. */
  takeRead(unsent: number): number {
    const before = this.read
    this.read = Math.max(before, this.sent - unsent)
    return this.read - before
  }

  /**
   * Whether a follower has left a proposal unacknowledged until the timeout, and hasn't gained on the commits meanwhile. One that
   * was 900 commits behind and is now 500 behind gets a new timeout.
   * @param logged the last zxid that the follower has acknowledged
   */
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
