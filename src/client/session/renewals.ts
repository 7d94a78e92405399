/**
 * Computes for `quorum-lease.ts` when to renew the lease of a client's locks, and until when it then holds (CLIENT-52 to CLIENT-55). A `Touch`
 * is an answered request, which extends the session once the leader has heard of it. All constants are fractions of the session timeout. From
 * one touch to the renewal that relies on the next, there pass a `pingInterval`, a `reportDelay` and three round trips: at most 39/40.
 */

/** CLIENT-54: a holder keeps its lease while no answer takes longer. */
export const maxLatency = 1 / 5
export const pingInterval = 1 / 8
/** CLIENT-52: the leader asks for a report within this time. It is half a tick of the shortest usual timeout. */
const reportDelay = 1 / 4
/** The longest time from one request until the next one's answer that leaves enough for a renewal. */
const maxGap = 1 - reportDelay - 2 * maxLatency
/** The client's own work adds to the latency that it measures. Three of these fit into the remaining fortieth. */
const tolerance = 1 / 200

interface Touch {
  readonly sentAt: number
  /** From then on, a sync follows the PING that reports this request. */
  readonly reportedAt: number
}

interface Renewal {
  readonly begunAt: number
  /** The end of the lease if it succeeds. */
  readonly until: number
}

export class Renewals {
  /** CLIENT-53: any write of this connection renews the lease until then. */
  readonly byHandshake: number
  /** A sample of the answered requests, oldest first. */
  private readonly touches: Touch[]
  private readonly running = new Set<Renewal>()
  /** The `until` of the newest renewal. After a failure, the next one waits for a newer request. */
  private tried = -Infinity
  /** The requests that were sent since then were answered in time, and without a gap. */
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
    if (touches.length > 1 && sentAt - touches.at(-2)!.sentAt <= timeout * pingInterval) touches.pop()
    touches.push({ sentAt, reportedAt: now + timeout * reportDelay })
    while (touches[1]!.reportedAt <= now) touches.shift()
  }

  /** The client begins to ping as a holder. The first ping may already be too late for the earlier requests. */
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
    const end = Math.max(until, this.tried, now)
    const useful = this.touches.find(({ sentAt }) => sentAt + this.timeout > end)
    return Math.max(useful?.reportedAt ?? Infinity, isUrgent ? now : end - this.timeout / 2)
  }

  /** Begins a renewal that is due. */
  begin(now: number): Renewal {
    this.tried = this.touches.findLast(({ reportedAt }) => reportedAt <= now)!.sentAt + this.timeout
    const renewal = { begunAt: now, until: this.tried }
    this.running.add(renewal)
    return renewal
  }

  end(renewal: Renewal): void {
    this.running.delete(renewal)
  }

  /** Ends a renewal that nobody needs any more. The next holder can repeat it. */
  cancel(renewal: Renewal): void {
    this.end(renewal)
    this.tried = -Infinity
  }

  private isLate(sentAt: number, now: number): boolean {
    return now - sentAt > this.timeout * (maxLatency + tolerance)
  }
}
