/**
 * Decides whether a leader delays writes for a slow learner, or drops it (BROADCAST-69, BROADCAST-86).
 *
 * Writes wait while a learner's send queue is full. That time adds to the learner's "debt", which shrinks while it keeps up.
 * Too much debt puts it on "probation": writes don't wait for it, and it is dropped when its queue reaches the memory limit. A
 * learner that the quorum needs is exempt. Debt and probation are kept by sid, so reconnecting doesn't reset them.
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
  readonly snapshot: SnapshotMemory
  readonly brake: RequestBrake
}

export class SlowLearners {
  /** Milliseconds that writes have waited, by sid. */
  private readonly debts = new Map<bigint, number>()
  /** Milliseconds that a learner still has to keep up, by sid. */
  private readonly probations = new Map<bigint, number>()
  /** Milliseconds for which a voter still counts as lagging, after it has disconnected with a lag. */
  private readonly recoveries = new Map<bigint, number>()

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

  /** BROADCAST-87: whether the followers are a quorum by themselves, but too few of them keep up. The leader's links are then the likely cause. */
  get isQuorumBehind(): boolean {
    const { quorums } = this.parts.members
    const followers = this.leader.learners.filter(({ isFollower }) => isFollower).map(({ sid }) => sid)
    const timely = [...this.findTimely()].filter(
      (sid) => !this.probations.has(sid) && !this.recoveries.has(sid),
    )
    return quorums.isQuorum(new Set(followers)) && !quorums.isQuorum(new Set(timely))
  }

  /** A new connection starts without lag. So followers that time out in turns would hide a leader's slow links. */
  disconnected({ sid, lag }: WatchedLearner): void {
    const { members, timeouts } = this.parts
    if (lag.ms >= timeouts.quorumLag && members.quorums.isVoter(sid))
      this.recoveries.set(sid, timeouts.learnerLag)
  }

  /** WIRE-84: called after each input, because no back pressure bounds the memory of a learner on probation. */
  enforceLimits(): void {
    if (this.probations.size === 0) return
    const { learnerBacklog, oldVersions } = this.parts.limits
    for (const [id, { sid, link, snapshot }] of this.learners) {
      const bytes = Math.max(link.unsent, this.leader.keptBy(id))
      if ((bytes > learnerBacklog || snapshot.oldVersions >= oldVersions) && !this.mayDelayWrites(sid))
        this.drop(id, `server ${sid} reads too slowly: ${bytes + snapshot.oldVersions} bytes are waiting`)
    }
  }

  /** @param isDelaying whether writes wait for nothing but learners */
  tick(passedMs: number, isDelaying: boolean): void {
    const learners = this.leader.learners.filter(({ id }) => this.learners.has(id))
    // Observers without a number share a sid, and a quick one must not repay the debt of a slow one.
    const full = learners.filter(({ id }) => this.isFull(id, this.learners.get(id)!))
    for (const learner of learners) {
      const { sid, isServing } = learner
      const isFull = full.includes(learner)
      const credit = isServing ? this.watch(learner, passedMs) : 0
      if (isFull) this.charge(sid, (isDelaying ? passedMs : 0) - credit)
      else if (isServing && !full.some((other) => other.sid === sid)) this.charge(sid, -passedMs - credit)
    }
  }

  /** Drops a serving learner that stays behind. @returns the milliseconds of delay that its reading has earned */
  private watch(learner: ConnectedLearner, passedMs: number): number {
    const { config, limits, timeouts } = this.parts
    const { id, sid } = learner
    const { link, lag, brake } = this.learners.get(id)!
    // While the leader doesn't read, late answers are its own fault.
    const read = lag.sample(brake.isOn() ? 0 : passedMs, link.unsent, learner, this.leader)
    const countDown = (times: Map<bigint, number>, fullMs: number): void => {
      const left = times.get(sid)
      if (left !== undefined) setPositive(times, sid, lag.ms < config.tickTime ? left - passedMs : fullMs)
    }
    countDown(this.probations, timeouts.probation)
    countDown(this.recoveries, timeouts.learnerLag)
    if (lag.ms > timeouts.learnerLag && !this.isNeeded(sid)) {
      const why = `server ${sid} is more than ${timeouts.learnerLag} ms behind`
      this.beginProbation(sid, why)
      this.drop(id, why)
    }
    // A follower that reads its full queue in a tick is healthy, and the next failure may need it. No failure needs an observer.
    return learner.isFollower ? (read / limits.learnerLag) * config.tickTime : 0
  }

  private charge(sid: bigint, ms: number): void {
    if (this.probations.has(sid)) return
    const debt = (this.debts.get(sid) ?? 0) + ms
    setPositive(this.debts, sid, debt)
    if (debt >= this.parts.timeouts.learnerDelay && !this.isNeeded(sid))
      this.beginProbation(sid, `server ${sid} has delayed writes by ${Math.round(debt)} ms`)
  }

  private beginProbation(sid: bigint, why: string): void {
    const { logger, metrics, timeouts } = this.parts
    if (this.probations.has(sid)) return
    this.debts.delete(sid)
    this.probations.set(sid, timeouts.probation)
    metrics.slowLearners.value++
    logger.warn({ learner: String(sid) }, `${why}: writes don't wait for it until it keeps up`)
  }

  private isFull(id: number, { link, snapshot }: WatchedLearner): boolean {
    const { learnerLag, oldVersions } = this.parts.limits
    return this.leader.waitsFor(id, link.unsent, learnerLag) || snapshot.oldVersions >= oldVersions
  }

  private mayDelayWrites(sid: bigint): boolean {
    return !this.probations.has(sid) || this.isNeeded(sid)
  }

  /** The leader, and its serving followers that don't lag. */
  private findTimely(): ReadonlySet<bigint> {
    const timely = new Set(this.leader.upToDate)
    for (const { sid, lag } of this.learners.values())
      if (lag.ms >= this.parts.timeouts.quorumLag) timely.delete(sid)
    return timely
  }

  /** Whether the servers that keep up are no quorum without this one. */
  private isNeeded(sid: bigint): boolean {
    const { quorums } = this.parts.members
    const others = [...this.findTimely()].filter((other) => other !== sid)
    return quorums.isVoter(sid) && !quorums.isQuorum(new Set(others))
  }
}

function setPositive(times: Map<bigint, number>, sid: bigint, ms: number): void {
  if (ms > 0) times.set(sid, ms)
  else times.delete(sid)
}
