/** Times a leader's waits, for health probes and for the event DISK_TIMEOUT of `member-machine.ts`. The server's timer calls `sample`. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import type { WaitMonitor } from '../replication/wait-monitor.js'
import type { RoleParts } from './role.js'

export class LeaderHealth {
  /** The leader's last commit at the previous sample. */
  private lastCommitted: Zxid = 0n
  /** Milliseconds for which proposals have waited without any commit. */
  private stalledMs = 0

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: LeaderCore,
    private readonly waits: WaitMonitor,
  ) {}

  /** The reason for failing health probes; undefined while proposals are being committed. */
  get stall(): string | undefined {
    if (this.stalledMs < this.parts.timeouts.readiness || this.leader.lastCommitted !== this.lastCommitted)
      return undefined
    return `no quorum has acknowledged a proposal for ${Math.round(this.stalledMs)} ms`
  }

  /**
   * BROADCAST-87: whether the leader's own disk has blocked it for too long. `pendingMs` is the age of its running fsync, and
   * `waits` says what writes wait for. Only a full log queue proves that the followers' disks are faster, so it gets the short
   * timeout (`stallMs`), and the write of an epoch gets `syncLimit`.
   */
  get isHeldUpByDisk(): boolean {
    const { data, limits, timeouts } = this.parts
    const { pendingMs } = data.directory.fsyncs
    if (!this.leader.isEstablished) return pendingMs >= timeouts.sync
    return this.waits.cause === 'log' && pendingMs >= limits.stallMs
  }

  /** BROADCAST-87: whether the followers are a quorum without the leader, and no proposal is outstanding. */
  get isReplaceable(): boolean {
    const { learners, isEstablished, lastCommitted, lastProposed } = this.leader
    const ready = learners.filter(({ isFollower, isServing }) => isFollower && (isServing || !isEstablished))
    const isQuorum = this.parts.members.quorums.isQuorum(new Set(ready.map(({ sid }) => sid)))
    return isQuorum && lastCommitted === lastProposed
  }

  sample(passedMs: number): void {
    const { lastCommitted, lastProposed } = this.leader
    const isStalled = lastCommitted === this.lastCommitted && lastCommitted < lastProposed
    this.stalledMs = isStalled ? this.stalledMs + passedMs : 0
    this.lastCommitted = lastCommitted
  }
}
