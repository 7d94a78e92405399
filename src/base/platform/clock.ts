/** The clock as an interface, for real servers and for simulations. All times are milliseconds. */

/** Ends a timer. */
export type Cancel = () => void

export interface Clock {
  /** Since 1970, by the machine's clock, which may be set. For times that people read, and for the age of TTL nodes. */
  now(): number
  /**
   * SESSION-30: since 1970 by the machine's clock at the start, and monotonic from then on. Sessions and connections
   * expire by it. It may pause while the machine sleeps.
   */
  steady(): number
  /** Since an arbitrary time; for measuring durations. */
  elapsed(): number
  /** The part of `elapsed` in which the event loop didn't turn: the process was paused, starved of CPU time, or busy. */
  stoodStill?(): number
  /** The CPU time that this process has used during `stoodStill`. */
  workedInStalls?(): number
  /** Runs an action at the end of the current turn of the event loop, after all of its inputs. */
  soon(action: () => void): void
  /** Runs an action again and again. Any interval is possible, years too. */
  every(interval: number, action: () => void): Cancel
}

/** Resolves in the next turn of the event loop, so that long work doesn't block others. */
export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => clock.soon(resolve))
}

/**
 * Runs an action once all input that has arrived is processed: one turn of the loop accepts connections, the next one
 * reads them.
 */
export function afterArrivals(clock: Clock, action: () => void): void {
  clock.soon(() => clock.soon(action))
}

/** Resolves after some milliseconds. */
export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const cancel = clock.every(ms, () => {
      cancel()
      resolve()
    })
  })
}
