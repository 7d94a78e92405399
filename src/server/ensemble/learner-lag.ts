/** BROADCAST-69: how far a serving learner is behind in time, on one connection. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { ConnectedLearner, LeaderCore } from '../../core/broadcast/leader-core.js'
import { QueueAge } from '../../base/collections/queue-age.js'

export class LearnerLag {
  /** Bytes that were handed to the connection. */
  sent = 0
  pings = 0
  private read = 0
  private answers = 0
  /** The last proposal of its synchronization, which it need not acknowledge. */
  private synchronized: Zxid | undefined
  private readonly unread = new QueueAge<number>()
  private readonly unanswered = new QueueAge<number>()
  private readonly unacknowledged = new QueueAge<Zxid>()

  get ms(): number {
    return Math.max(this.unread.ms, this.unanswered.ms, this.unacknowledged.ms)
  }

  /** A report that nobody has asked for answers no later PING. */
  reported(): void {
    this.answers = Math.min(this.answers + 1, this.pings)
  }

  /** @returns the bytes that it has read since the last sample */
  sample(
    passedMs: number,
    unsent: number,
    { isFollower, logged }: ConnectedLearner,
    leader: LeaderCore,
  ): number {
    const before = this.read
    const since = (this.synchronized ??= leader.lastProposed)
    this.read = this.sent - unsent
    this.unread.sample(passedMs, this.read, this.sent)
    this.unanswered.sample(passedMs, this.answers, this.pings)
    if (isFollower) this.unacknowledged.sample(passedMs, logged > since ? logged : since, leader.lastProposed)
    return Math.max(0, this.read - before)
  }
}
