/** Polling with a timeout, for the conformance suites. */
import { setTimeout as sleep } from 'node:timers/promises'

/** Calls `poll` until it returns a value. Returns undefined after `within` milliseconds. @param pause between two calls */
export async function waitUntil<T>(
  poll: () => T | undefined | Promise<T | undefined>,
  within: number,
  pause = 5,
): Promise<T | undefined> {
  const end = performance.now() + within
  for (let isOver = false; ; await sleep(pause)) {
    const found = await poll()
    // Polls once more after the time limit: this process may have been too busy to read what has arrived.
    if (found !== undefined || isOver) return found
    isOver = performance.now() > end
  }
}

/** Whether a condition holds within the given number of milliseconds. */
export async function holdsWithin(condition: () => boolean, within: number): Promise<boolean> {
  return (await waitUntil(() => condition() || undefined, within)) ?? false
}

/** A timer may fire a little early. */
export async function sleepAtLeast(ms: number): Promise<void> {
  const until = performance.now() + ms
  for (let now = performance.now(); now < until; now = performance.now()) await sleep(until - now)
}
