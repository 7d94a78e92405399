/** The timeouts for slow disks and slow members, in milliseconds. */
import type { ServerConfig } from './config/config.js'

export interface Timeouts {
  /** `syncLimit` ticks (BROADCAST-69, BROADCAST-87, SESSION-56). */
  readonly sync: number
  /** The time without progress after which health probes fail. */
  readonly readiness: number
}

/** The default for a standalone server, whose configuration needs no `syncLimit`. */
const usualSyncLimit = 5

export function deriveTimeouts({ tickTime, syncLimit }: ServerConfig): Timeouts {
  const sync = tickTime * (syncLimit > 0 ? syncLimit : usualSyncLimit)
  return { sync, readiness: Math.max(sync / 2, 2000) }
}

/** The time between the calls of a timer. A pause of the process counts as half a tick, so that it causes no timeout. */
export class Stopwatch {
  private last: number | undefined

  constructor(private readonly tickTime: number) {}

  lap(now: number): number {
    const ms = Math.min(now - (this.last ?? now), this.tickTime / 2)
    this.last = now
    return ms
  }
}
