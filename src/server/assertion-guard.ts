/**
 * Collects the failed assertions of a standalone server's sockets, timers and log. An uncaught error would not stop an embedded
 * server whose host handles `uncaughtException`, as test runners do. After the first failure no timer runs.
 */
import type { Clock } from '../base/platform/clock.js'
import { AssertionError } from '../core/assert.js'

export class AssertionGuard {
  #hasFailed = false

  constructor(private readonly onFailure: (error: AssertionError) => void) {}

  /** Reports the first failed assertion, and throws any other error. */
  caught(error: unknown): void {
    if (!(error instanceof AssertionError)) throw error
    if (this.#hasFailed) return
    this.#hasFailed = true
    this.onFailure(error)
  }

  wrap(action: () => void): () => void {
    return () => {
      if (this.#hasFailed) return
      try {
        action()
      } catch (error) {
        this.caught(error)
      }
    }
  }

  wrapClock(clock: Clock): Required<Clock> {
    return {
      now: () => clock.now(),
      steady: () => clock.steady(),
      elapsed: () => clock.elapsed(),
      stoodStill: () => clock.stoodStill?.() ?? 0,
      workedInStalls: () => clock.workedInStalls?.() ?? 0,
      soon: (action) => clock.soon(this.wrap(action)),
      every: (interval, action) => clock.every(interval, this.wrap(action)),
    }
  }
}
