/**
 * Computes for `quorum-lease.ts` when to renew the lease of a client's locks, and until when it then holds (CLIENT-52 to CLIENT-55). A `Touch`
 * is an answered request, which extends the session once the leader has heard of it. All constants are fractions of the session timeout. From
 * one touch to the renewal that relies on the next, there pass a `pingInterval`, a `reportDelay` and three round trips: at most 39/40.
 *
 * Example with a timeout of 40 s: a ping is sent at 0 s and answered at 1 s. From 11 s on, a renewal can rely on the leader
 * knowing of it. If that renewal succeeds, the lease holds until 40 s.
 */

/** CLIENT-54: a holder keeps its lease while no answer takes longer. */
export const maxLatency = 1 / 5
export const pingInterval = 1 / 8
/**
 * CLIENT-52: the leader asks its learners for their active sessions within this time: half a tick, if the timeout is two ticks.
 */
const reportDelay = 1 / 4
/**
 * The longest time from sending one request to the next one's answer that leaves a `reportDelay` and a renewal's two round trips.
 */
const maxGap = 1 - reportDelay - 2 * maxLatency
/** Allows for the client's own work in a measured latency. Three round trips with it still fit into the spare 1/40. */
const tolerance = 1 / 200

interface Touch {
  readonly sentAt: number
  /** The time by which the leader has asked for the report with this request. A renewal that begins later can rely on it. */
  readonly reportedAt: number
}

interface Renewal {
  readonly begunAt: number
  /** The end of the lease if it succeeds. */
  readonly until: number
}

export class Renewals {
  /** CLIENT-53: the lease's end that the handshake alone supports. Any write on this connection renews the lease up to it. */
  readonly byHandshake: number
  /** A sample of the answered requests, oldest first. */
  private readonly touches: Touch[]
  private readonly running = new Set<Renewal>()
  /** The `until` of the newest renewal. After a failure, the next one waits for a newer request. */
  private attemptedUntil = -Infinity
  /** All requests since this time were answered within `maxLatency`, and at most `maxGap` apart. */
  private steadySince: number

  constructor(
    readonly timeout: number,
    handshakeAt: number,
    now: number,
  ) {
    this.byHandshake = handshakeAt + timeout
    this.touches = [{ sentAt: handshakeAt, reportedAt: handshakeAt }]
    this.steadySince = this.isLate(handshakeAt, now) ? now : handshakeAt
  }

  answered(sentAt: number, now: number): void {
    const { touches, timeout } = this
    const previous = touches.at(-1)!.sentAt
    if (this.isLate(sentAt, now)) this.steadySince = now
    else if (now - previous > timeout * maxGap) this.steadySince = Math.max(this.steadySince, sentAt)
    if (sentAt <= previous) return
    // Keep the list short: replace a touch that is close to its neighbours, and keep only the newest one that is already
    // reported.
    if (touches.length > 1 && sentAt - touches.at(-2)!.sentAt <= timeout * pingInterval) touches.pop()
    touches.push({ sentAt, reportedAt: now + timeout * reportDelay })
    while (touches[1]!.reportedAt <= now) touches.shift()
  }

  /** Called when the client begins to ping for a lock. After a long silence, the first answer may exceed `maxGap`. */
  resume(now: number): void {
    if (now - this.touches.at(-1)!.sentAt > this.timeout * (maxGap - maxLatency)) this.steadySince = now
  }

  /** CLIENT-55: whether a lease that ends at `until` is always renewed in time, unless an answer exceeds `maxLatency`. */
  canKeep(until: number, now: number): boolean {
    const [next] = this.running
    const { timeout } = this
    return until >= this.steadySince + timeout && until >= (next?.begunAt ?? now) + 2 * timeout * maxLatency
  }

  /** When the next renewal is due; infinite if it needs another answer. @param isUrgent whether an acquisition waits */
  nextAt(until: number, now: number, isUrgent: boolean): number {
    const end = Math.max(until, this.attemptedUntil, now)
    const useful = this.touches.find(({ sentAt }) => sentAt + this.timeout > end)
    // A renewal needs a reported touch that extends the lease. Unless it is urgent, it waits until half a timeout is left.
    return Math.max(useful?.reportedAt ?? Infinity, isUrgent ? now : end - this.timeout / 2)
  }

  /** Begins a renewal that is due. */
  begin(now: number): Renewal {
    this.attemptedUntil = this.touches.findLast(({ reportedAt }) => reportedAt <= now)!.sentAt + this.timeout
    const renewal = { begunAt: now, until: this.attemptedUntil }
    this.running.add(renewal)
    return renewal
  }

  end(renewal: Renewal): void {
    this.running.delete(renewal)
  }

  /** Ends a renewal that nobody needs any more. The next holder can repeat it. */
  cancel(renewal: Renewal): void {
    this.end(renewal)
    this.attemptedUntil = -Infinity
  }

  private isLate(sentAt: number, now: number): boolean {
    return now - sentAt > this.timeout * (maxLatency + tolerance)
  }
}
