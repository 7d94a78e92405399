/**
 * ELECTION-59: delays the votes for a server that wins again and again, and never leads. Behind a partial partition its vote spreads
 * through the servers that it reaches, although it has no quorum. A delay is safe, because the network may cause the same.
 *
 * Example: of five servers, 5 has the best vote but reaches only 4. Server 4 passes that vote on, so 1 to 3 elect 5 too,
 * and then can't connect to it. After three such elections they hold back the votes for 5, and can elect another server
 * meanwhile.
 */
import type { Notification } from '../wire/peer/notification.js'

const maxFailures = 3
/** The other voters need 2 ticks to give up on the candidate, and then time to elect. */
const delayTicks = 4

/** Times are milliseconds of a monotonic clock. */
export class FailedCandidate {
  /** The winner of the last election, and how often in a row it has failed to establish an epoch. */
  private sid: bigint | undefined
  private failures = 0
  /**
   * When that server won. Infinity if no failure can be counted: it has established its epoch, is this server, or was
   * counted.
   */
  private electedAt = Infinity
  private delayEnd = -Infinity
  /** Only the newest notification of each sender counts (ELECTION-75). */
  private readonly delayed = new Map<bigint, Notification>()

  constructor(
    private readonly ownSid: bigint,
    private readonly tickTime: number,
  ) {}

  elected(leader: bigint, now: number): void {
    if (leader !== this.sid) this.failures = 0
    this.sid = leader
    this.electedAt = leader === this.ownSid ? Infinity : now
    this.delayEnd = now
  }

  established(): void {
    this.failures = 0
    this.electedAt = Infinity
  }

  /**
   * An election begins. It counts as a failure if the last winner had a tick or more, and established no epoch.
   * @returns the candidate whose votes are delayed in this election
   */
  look(now: number): bigint | undefined {
    const hasTimedOut = now - this.electedAt >= this.tickTime
    this.electedAt = Infinity
    if (!hasTimedOut || ++this.failures < maxFailures) return undefined
    this.delayEnd = now + delayTicks * this.tickTime
    return this.sid
  }

  /** @returns whether it keeps the notification for later */
  delay(from: bigint, notification: Notification, now: number): boolean {
    const isDelayed =
      now < this.delayEnd && notification.state === 'LOOKING' && notification.leader === this.sid
    if (isDelayed) this.delayed.set(from, notification)
    else this.delayed.delete(from)
    return isDelayed
  }

  /** The delayed notifications by sender, once the delay is over: the quorum may need the candidate after all. */
  takeDue(now: number): readonly (readonly [bigint, Notification])[] {
    if (now < this.delayEnd) return []
    const due = [...this.delayed]
    this.delayed.clear()
    return due
  }
}
