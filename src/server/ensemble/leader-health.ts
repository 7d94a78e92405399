/**
 * BROADCAST-87: detects a leader whose slow disk or slow links delay the whole ensemble. Such a leader still sends pings, so
 * its followers wouldn't replace it: it has to resign. The server's timer calls `sample`.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import { QueueAge } from '../../base/collections/queue-age.js'
import type { RoleParts } from './role.js'

export class LeaderHealth {
  private readonly uncommitted = new QueueAge<Zxid>()
  private lastCommitted: Zxid = 0n
  /** Milliseconds for which proposals have waited without any commit. */
  private stalledMs = 0
  /** Milliseconds that writes have waited for slow fsyncs, less those with quick fsyncs. */
  private logDelay = 0
  /** Milliseconds that its quorum has lagged, less those in which it hasn't. */
  private quorumDelay = 0

  constructor(
    private readonly parts: RoleParts,
    private readonly leader: LeaderCore,
  ) {}

  /** The reason for failing health probes; undefined while proposals are being committed. */
  get stall(): string | undefined {
    if (this.stalledMs < this.parts.timeouts.readiness || this.leader.lastCommitted !== this.lastCommitted)
      return undefined
    return `no quorum has acknowledged a proposal for ${Math.round(this.stalledMs)} ms`
  }

  /** Whether the loss of its quorum would be its own fault, as far as it can know. */
  get isSuspect(): boolean {
    return this.stall !== undefined || this.quorumDelay >= this.parts.config.tickTime
  }

  /** The reason to resign. */
  get failure(): string | undefined {
    const { commit, logDelay } = this.parts.timeouts
    if (this.logDelay >= logDelay)
      return `the disk is too slow: writes have waited ${logDelay} ms for the log`
    if (this.quorumDelay >= commit) return `no quorum has kept up with this leader for ${commit} ms`
    return this.uncommitted.ms >= commit ? `a proposal is not committed after ${commit} ms` : undefined
  }

  /** @param waitsForLog whether the followers have committed so much without this server's log that writes wait for it */
  sample(passedMs: number, waitsForLog: boolean, isQuorumBehind: boolean): void {
    const { config, data } = this.parts
    const { lastCommitted, lastProposed } = this.leader
    this.uncommitted.sample(passedMs, lastCommitted, lastProposed)
    const isStalled = lastCommitted === this.lastCommitted && lastCommitted < lastProposed
    this.stalledMs = isStalled ? this.stalledMs + passedMs : 0
    this.lastCommitted = lastCommitted
    const { pendingMs, lastMs } = data.directory.fsyncs
    if (Math.max(pendingMs, lastMs) <= config.tickTime) this.logDelay = Math.max(0, this.logDelay - passedMs)
    else if (waitsForLog) this.logDelay += passedMs
    this.quorumDelay = Math.max(0, this.quorumDelay + (isQuorumBehind ? passedMs : -passedMs))
  }
}
