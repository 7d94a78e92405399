/** Measures event loop lag, so that the client and peer suites don't blame an implementation for a timeout that their own stall has caused. */

/** @returns a function that ends the measurement, and returns the longest time in which this process didn't run its timers */
export function measureStalls(): () => number {
  let [last, longest] = [performance.now(), 0]
  const tick = (): number => {
    longest = Math.max(longest, performance.now() - last)
    last = performance.now()
    return longest
  }
  const timer = setInterval(tick, 50).unref()
  return () => {
    clearInterval(timer)
    return tick()
  }
}
