/** A client-side lease: the time during which the session certainly exists. It ends before the session can expire (CLIENT-22, CLIENT-23). */
import type { Cancel } from '../../base/platform/clock.js'
import type { Lease } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'

export interface LeaseClock {
  /** Milliseconds since any time. It never goes back. */
  now(): number
  after(ms: number, action: () => void): Cancel
}

/** The longest timer, in milliseconds. Timers stop while the machine sleeps, so the clock is checked at least this often. */
export const maxWait = 1000

export class SessionLease implements Lease {
  private readonly ending = new AbortController()
  private until = Infinity
  private cancelTimer: Cancel = () => {}

  constructor(private readonly clock: LeaseClock) {}

  get signal(): AbortSignal {
    return this.ending.signal
  }

  /** CLIENT-23: compares the clock, since a paused process runs no timers. */
  get isValid(): boolean {
    if (this.clock.now() >= this.until) this.end('ConnectionLoss', 'the session may have ended')
    return !this.signal.aborted
  }

  lastUntil(time: number): void {
    const isSooner = time < this.until
    this.until = time
    if (isSooner) this.watch()
  }

  end(code: ZooKeeperError['code'], why: string, hint?: string): void {
    this.cancelTimer()
    this.ending.abort(new ZooKeeperError(code, why, { hint }))
  }

  private watch(): void {
    this.cancelTimer()
    if (!this.isValid) return
    const wait = Math.min(this.until - this.clock.now(), maxWait)
    this.cancelTimer = this.clock.after(wait, () => this.watch())
  }
}
