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
/** CLIENT-55c: after a pause, a `reportDelay` and three such round trips fit into the shortest lease that is granted. */
const fastLatency = (2 * maxLatency - reportDelay) / 3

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
  /** Like `steadySince`, but for `fastLatency`, and without the pauses of this process. */
  private fastSince: number
  /** The pauses since the newest touch was sent, oldest first. */
  private readonly pauses: { readonly from: number; readonly to: number }[] = []
  /** The length of the last pause that exceeded `maxLatency`. */
  private longPause = 0

  constructor(
    readonly timeout: number,
    handshakeAt: number,
    now: number,
  ) {
    this.byHandshake = handshakeAt + timeout
    this.touches = [{ sentAt: handshakeAt, reportedAt: handshakeAt }]
    this.steadySince = this.isLate(handshakeAt, now) ? now : handshakeAt
    this.fastSince = now - handshakeAt > timeout * fastLatency ? now : handshakeAt
  }

  /**
   * Records a pause of this process, which an overdue timer has shown. It began between `setAt` and `dueAt`. A long pause counts
   * from `setAt`, so that no part of it looks like latency.
   */
  paused(setAt: number, dueAt: number, now: number): void {
    const isLong = now - setAt > this.timeout * maxLatency
    if (isLong) this.longPause = now - setAt
    this.pauses.push({ from: Math.max(isLong ? setAt : dueAt, this.pauses.at(-1)?.to ?? -Infinity), to: now })
  }

  answered(sentAt: number, now: number): void {
    const { touches, timeout, pauses } = this
    const previous = touches.at(-1)!.sentAt
    if (this.isLate(sentAt, now)) this.steadySince = now
    else if (now - previous > timeout * maxGap) this.steadySince = Math.max(this.steadySince, sentAt)
    if (this.runningTime(sentAt, now) > timeout * fastLatency) this.fastSince = now
    else if (this.runningTime(previous, now) > timeout * maxGap)
      this.fastSince = Math.max(this.fastSince, sentAt)
    if (sentAt <= previous) return
    while (pauses.length > 0 && pauses[0]!.to <= sentAt) pauses.shift()
    // Keep the list short: replace a touch that is close to its neighbours, and keep only the newest one that is already
    // reported.
    if (touches.length > 1 && sentAt - touches.at(-2)!.sentAt <= timeout * pingInterval) touches.pop()
    touches.push({ sentAt, reportedAt: now + timeout * reportDelay })
    while (touches[1]!.reportedAt <= now) touches.shift()
  }

  /** Called when the client begins to ping for a lock. After a long silence, the first answer may exceed `maxGap`. */
  resume(now: number): void {
    const { sentAt } = this.touches.at(-1)!
    const maxSilence = this.timeout * (maxGap - maxLatency)
    if (now - sentAt > maxSilence) this.steadySince = now
    if (this.runningTime(sentAt, now) > maxSilence) this.fastSince = now
  }

  /**
   * CLIENT-55: whether a lease that ends at `until` is always renewed in time, unless an answer exceeds `maxLatency`. After a
   * pause the limit is `fastLatency`, and the lease must outlast another such pause.
   */
  canKeep(until: number, now: number): boolean {
    const [next] = this.running
    const { timeout } = this
    const renewalTime = 2 * timeout * maxLatency
    if (until >= this.steadySince + timeout) return until >= (next?.begunAt ?? now) + renewalTime
    return until >= this.fastSince + timeout && until >= now + Math.max(renewalTime, this.longPause)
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

  private runningTime(since: number, now: number): number {
    let time = now - since
    for (const { from, to } of this.pauses) time -= Math.max(0, to - Math.max(from, since))
    return time
  }

  private isLate(sentAt: number, now: number): boolean {
    return now - sentAt > this.timeout * (maxLatency + tolerance)
  }
}
