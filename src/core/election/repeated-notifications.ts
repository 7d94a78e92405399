/**
 * Drops a notification that repeats the one just sent (ELECTION-63). Otherwise two servers could keep answering each other
 * forever.
 */
import type { SentNotification } from './election-steps.js'

/** The minimum time between two identical notifications to the same server, in milliseconds. */
const minIntervalMs = 20

export class RepeatFilter {
  /** The last notification to each server, and when it was sent. */
  private readonly last = new Map<bigint, { readonly notification: SentNotification; readonly at: number }>()

  /**
   * Whether the same notification was sent to this server less than `minIntervalMs` ago. If not, it is recorded as the last
   * one sent.
   * @param now milliseconds of a monotonic clock
   */
  isRepeat(to: bigint, notification: SentNotification, now: number): boolean {
    const last = this.last.get(to)
    if (last !== undefined && now - last.at < minIntervalMs && isSame(last.notification, notification))
      return true
    this.last.set(to, { notification, at: now })
    return false
  }
}

function isSame(one: SentNotification, other: SentNotification): boolean {
  const keys = Object.keys(one) as (keyof SentNotification)[]
  return keys.every((key) => one[key] === other[key])
}
