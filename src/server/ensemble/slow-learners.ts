/**
 * Decides whether a leader delays writes for a slow learner, or drops it (BROADCAST-69, BROADCAST-86).
 *
 * Writes wait while a learner's send queue is full, so that it survives a burst. A leaky bucket limits that delay: waiting fills it,
 * and reading one full queue empties it. Buckets are kept by sid, so reconnecting empties none.
 */
import type { Link } from '../../base/platform/peer-network.js'
import type { ConnectedLearner, LeaderCore } from '../../core/broadcast/leader-core.js'
import type { SnapshotMemory } from '../storage/snapshot/snapshot-memory.js'
import type { LearnerLag } from './learner-lag.js'
import type { RequestBrake } from './request-brake.js'
import type { RoleParts } from './role.js'

export interface WatchedLearner {
  readonly link: Link
  readonly sid: bigint
  readonly lag: LearnerLag
  /** Its `oldVersions` are the bytes of overwritten znodes that stay in memory until the learner's snapshot has sent them. */
  readonly snapshot: SnapshotMemory
  readonly brake: RequestBrake
}

export class SlowLearners {
  /** Each bucket's level: the milliseconds for which writes have waited for that learner. It is full at `limits.stallMs`. */
  private readonly delays = new Map<bigint, number>()

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: LeaderCore,
    private readonly learners: ReadonlyMap<number, WatchedLearner>,
    private readonly drop: (id: number, why: string) => void,
  ) {}

  /** Whether writes have to wait for a learner. */
  get isCongested(): boolean {
    for (const [id, learner] of this.learners)
      if (this.isFull(id, learner) && this.mayDelayWrites(learner.sid)) return true
    return false
  }

  /** WIRE-84: called after each input, because nothing else bounds the memory of a learner that writes don't wait for. */
  enforceLimits(): void {
    const { learnerBacklog, oldVersions: maxOldVersionBytes } = this.parts.limits
    for (const [id, { sid, link, snapshot }] of this.learners) {
      const bytes = Math.max(link.unsent, this.leader.keptBy(id))
      if ((bytes > learnerBacklog || snapshot.oldVersions >= maxOldVersionBytes) && !this.mayDelayWrites(sid))
        this.drop(id, `server ${sid} reads too slowly: ${bytes + snapshot.oldVersions} bytes are waiting`)
    }
  }

  /** Updates the buckets, and drops lagging followers. @param isDelaying whether a learner is the cause of the writes' wait */
  tick(passedMs: number, isDelaying: boolean): void {
    for (const learner of this.leader.learners) {
      const watched = this.learners.get(learner.id)
      if (watched === undefined) continue
      this.charge(learner, watched, isDelaying ? passedMs : 0)
      // The brake is on while the leader has paused this connection. Late answers are then the leader's own fault.
      if (!watched.brake.isOn()) this.watch(learner, watched.lag, passedMs)
    }
  }

  /** Updates a bucket. `learnerLag` bytes are one full queue, so reading them drains all of `stallMs`. */
  private charge({ id, sid, isServing }: ConnectedLearner, learner: WatchedLearner, waitedMs: number): void {
    const { stallMs, learnerLag } = this.parts.limits
    const before = this.delays.get(sid) ?? 0
    const read = learner.lag.takeRead(learner.link.unsent)
    const added = before < stallMs && this.isFull(id, learner) ? waitedMs : 0
    const delay = Math.max(0, before + added - (isServing ? (stallMs * read) / learnerLag : 0))
    this.delays.set(sid, delay)
    if (before < stallMs && delay >= stallMs) this.parts.metrics.slowLearners.value++
  }

  /**
   * Drops a follower that stays behind for `syncLimit`. A new learner first gets a grace period, because UPTODATE may be queued
   * behind other packets.
   */
  private watch(learner: ConnectedLearner, lag: LearnerLag, passedMs: number): void {
    const { id, sid, isServing, isFollower, logged } = learner
    const { sync } = this.parts.timeouts
    lag.advanceTransit(passedMs, isServing)
    if (!isServing || !lag.hasTransitBegun) return
    if (lag.isInTransit) this.leader.progress(id) // BROADCAST-62: restarts the learner's timeout
    else if (isFollower && lag.hasFallenBehind(passedMs, sync, logged, this.leader))
      this.drop(id, `server ${sid} is more than ${sync} ms behind`)
  }

  /** Whether a learner's send queue is full, or its unfinished snapshot retains too many old versions of znodes. */
  private isFull(id: number, { link, snapshot }: WatchedLearner): boolean {
    const { learnerLag, oldVersions: maxOldVersionBytes } = this.parts.limits
    return this.leader.waitsFor(id, link.unsent, learnerLag) || snapshot.oldVersions >= maxOldVersionBytes
  }

  private mayDelayWrites(sid: bigint): boolean {
    return (this.delays.get(sid) ?? 0) < this.parts.limits.stallMs && this.parts.mayIntervene()
  }
}
