/** How long a session can survive without a connection (CLIENT-25). */
import type { Cancel } from '../../base/platform/clock.js'
import type { LeaseClock } from './session-lease.js'
import { ZooKeeperError } from '../zookeeper-error.js'

export class SessionOutage {
  private ending = new AbortController()
  private cancelTimer: Cancel = () => {}

  constructor(private readonly clock: LeaseClock) {}

  /** Aborts when a working ensemble has ended the session. */
  get signal(): AbortSignal {
    return this.ending.signal
  }

  /** The connection has ended. @param sentAt when the client sent something for the last time */
  begin(sentAt: number, timeout: number): void {
    this.cancelTimer()
    this.cancelTimer = this.clock.after(Math.max(0, sentAt + 2 * timeout - this.clock.now()), () =>
      this.ending.abort(new ZooKeeperError('SessionExpired', 'a working ensemble has ended the session')),
    )
  }

  /** A server has renewed the session, or opened the next one. */
  end(): void {
    this.cancelTimer()
    if (this.signal.aborted) this.ending = new AbortController()
  }
}
