/** The one thing that a connection does later. It knows when the client didn't run in time: its process was busy, or the machine slept (CLIENT-26). */
import type { Cancel } from '../../base/platform/clock.js'
import type { LeaseClock } from './session-lease.js'

/** Milliseconds. Timers of a process that runs are less late. */
const shortestStandstill = 50

export class LateTimer {
  cancel: Cancel = () => {}

  constructor(private readonly clock: LeaseClock) {}

  /** Replaces what was planned before. @param action learns for how many milliseconds the client didn't run when it should have acted */
  after(ms: number, action: (standstill: number) => void): void {
    this.cancel()
    const due = this.clock.now() + ms
    this.cancel = this.clock.after(ms, () => {
      const late = this.clock.now() - due
      action(late < shortestStandstill ? 0 : late)
    })
  }

  /** Acts when the client has run for so long. */
  afterRunning(ms: number, action: () => void): void {
    this.after(ms, (standstill) => {
      if (standstill > 0) this.afterRunning(Math.min(standstill, ms), action)
      else action()
    })
  }
}
