/** A monotonic clock that counts the time in which the machine sleeps, like Linux's CLOCK_BOOTTIME. Node's own one stands still. */
import * as real from '../../base/io/real-time.js'

/** Smaller differences between the two clocks come from corrections of the time of day. */
const shortestSleep = 1000

/** @returns a function with the milliseconds since any time */
export function bootClock(steady = real.elapsed, timeOfDay = real.timeOfDay): () => number {
  let [asleep, difference] = [0, timeOfDay() - steady()]
  return () => {
    const now = steady()
    const ahead = timeOfDay() - now - difference
    difference += ahead
    // A time of day that is set forward looks the same: then a lease ends early, which is safe.
    if (ahead > shortestSleep) asleep += ahead
    return now + asleep
  }
}
