/**
 * Stores a leader's learners by connection id. The followers and the observers that already receive proposals or commits are
 * also kept in two separate lists.
 */
import { type LearnerHandler, stages } from './learner-handler.js'

/** The sid of observers that have no id of their own. Several can be connected at once. */
const anonymousObserverSid = 2n ** 63n - 1n

export class Learners {
  private readonly byId = new Map<number, LearnerHandler>()
  /** The followers whose synchronization has begun or ended. */
  followers: readonly LearnerHandler[] = []
  /** The observers whose synchronization has begun or ended. */
  observers: readonly LearnerHandler[] = []

  add(learner: LearnerHandler): void {
    this.byId.set(learner.id, learner)
  }

  get(id: number): LearnerHandler | undefined {
    return this.byId.get(id)
  }

  /** Returns all learners, in the order in which they connected. */
  all(): readonly LearnerHandler[] {
    return [...this.byId.values()]
  }

  /** Finds an earlier connection from the same server as the given learner, if there is one. */
  earlier({ id, sid }: LearnerHandler): LearnerHandler | undefined {
    return sid === anonymousObserverSid
      ? undefined
      : this.all().find((other) => other.sid === sid && other.id !== id)
  }

  remove({ id }: LearnerHandler): void {
    this.byId.delete(id)
    this.updateLists()
  }

  /**
   * Returns the sids of the leader and of the followers from which it can expect ACKs. A follower that is waiting for
   * UPTODATE sends no ACKs, so it is left out (RECONFIGURATION-35).
   * @param since leaves out followers whose last message is before this half tick
   */
  acknowledging(leader: bigint, since = 0): ReadonlySet<bigint> {
    const able = this.followers.filter(({ stage, heardAt }) => stage !== stages.acked && heardAt >= since)
    return new Set([leader, ...able.map(({ sid }) => sid)])
  }

  /** Rebuilds the lists `followers` and `observers`. Call it after a learner begins its synchronization. */
  updateLists(): void {
    const forwarded = this.all().filter(({ isForwarded }) => isForwarded)
    this.followers = forwarded.filter(({ isFollower }) => isFollower)
    this.observers = forwarded.filter(({ isFollower }) => !isFollower)
  }
}
