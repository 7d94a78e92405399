/** What a leader measures: its learners, the sizes of its proposals, and how soon servers acknowledge them. */
import type { LeaderCore } from '../../core/broadcast/leader-core.js'
import type { Choice } from '../../core/broadcast/synchronize.js'
import type { Transaction } from '../../core/tree/txn.js'
import { AckSample } from '../metrics/ack-sample.js'
import { type Family, gauge } from '../metrics/family.js'
import { Sizes } from '../stats.js'
import type { RoleParts } from './role.js'

export class LeaderMetrics {
  readonly acks: AckSample
  readonly proposalSizes = new Sizes()
  private servesSince = 0

  constructor(private readonly parts: Pick<RoleParts, 'clock' | 'members' | 'metrics'>) {
    const { clock, members, metrics } = parts
    this.acks = new AckSample(
      () => clock.now(),
      (sid, ms) => {
        metrics.acks.of(String(sid)).add(ms)
        if (sid === members.sid) metrics.ownAcks.add(ms)
      },
    )
  }

  /** The leader has a quorum. */
  established(): void {
    this.servesSince = this.parts.clock.elapsed()
  }

  synchronizes(type: Choice['type']): void {
    const { snapshots, diffs } = this.parts.metrics
    if (type === 'SNAP') snapshots.value++
    else diffs.value++
  }

  committed({ header }: Transaction): void {
    const { clock, metrics } = this.parts
    metrics.commits.value++
    metrics.quorumAcks.add(clock.now() - header.time)
  }

  /** The metrics that only leaders have. */
  families({
    learners,
    followers,
    withoutVote,
    observers,
    pendingSyncs,
  }: LeaderCore['census']): readonly Family[] {
    const { last, min, max } = this.proposalSizes
    return [
      gauge('learners', learners, 'Connected servers'),
      gauge('synced_followers', followers, 'Followers in sync'),
      gauge('synced_non_voting_followers', withoutVote, 'Followers in sync that have no vote'),
      gauge('synced_observers', observers, 'Observers in sync'),
      gauge('pending_syncs', pendingSyncs, 'Requests of sync that wait for proposals'),
      gauge('leader_uptime', Math.round(this.parts.clock.elapsed() - this.servesSince), 'Time as leader'),
      gauge('last_proposal_size', last, 'Bytes of the last proposal'),
      gauge('max_proposal_size', max, 'Bytes of the largest proposal'),
      gauge('min_proposal_size', min, 'Bytes of the smallest proposal'),
    ]
  }
}
