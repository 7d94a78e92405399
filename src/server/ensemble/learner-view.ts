/** A leader's monitoring data about one learner: its role, its progress, and the packet counters of its connection. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Link } from '../../base/platform/peer-network.js'
import type { LeaderMessage, LearnerMessage } from '../../core/wire/peer/quorum-message.js'

export interface LearnerView {
  readonly sid: bigint
  readonly isFollower: boolean
  /** Whether it is up to date, and may serve clients. */
  readonly isServing: boolean
  /** The last zxid that it reported to be on disk; 0 for an observer, which reports none. */
  readonly logged: Zxid
  /** Whether it drops its log for a leader's snapshot. */
  readonly dropsLog: boolean
  readonly traffic: LearnerTraffic
}

/** Counts packets, as Apache's command `observers` shows them. */
export class LearnerTraffic {
  received = 0
  sent = 0
  /** Forwarded writes. */
  requests = 0
  /** The packets sent since the send buffer was last empty: an upper bound of those still queued. */
  queued = 0
  /** The last zxid that was sent to the learner. */
  lastZxid: Zxid = 0n

  /** @param established milliseconds since 1970 */
  constructor(
    private readonly link: Link,
    readonly established: number,
  ) {}

  get peer(): string {
    return this.link.peer
  }

  /** Bytes that have not left this server. */
  get unsent(): number {
    return this.link.unsent
  }

  sends(message: LeaderMessage): void {
    this.sent++
    this.queued = this.link.unsent === 0 ? 0 : this.queued + 1
    const zxid = zxidOf(message)
    if (zxid > 0n) this.lastZxid = zxid
  }

  receives({ type }: LearnerMessage): void {
    this.received++
    if (type === 'REQUEST') this.requests++
  }

  reset(): void {
    this.received = this.sent = this.requests = 0
  }
}

function zxidOf(message: LeaderMessage): Zxid {
  if ('transaction' in message) return message.transaction.header.zxid
  return 'zxid' in message ? message.zxid : 0n
}
