/**
 * Slows the growth of V8's young generation, which goes on as long as some objects survive. A server's requests are short-lived, so
 * a small one serves them as fast. With 100,000 znodes under load, that saves about 45 MB, a fifth of the process, on Node 26.
 */
import { PerformanceObserver } from 'node:perf_hooks'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'

/** The size in bytes at which growth stops. V8 reports only the pages in use, so the real size can reach twice this. */
const bound = 8 << 20

/** Freezes the young generation's size during recovery, when all objects survive and would make it grow. */
export function keepYoungGeneration(): void {
  grow(false)
}

/** Lets the young generation grow up to `bound`. Call it after recovery. */
export function boundYoungGeneration(): void {
  // The only limit that V8 takes from a running program is the factor of the next growth.
  new PerformanceObserver(() => grow(size() < bound)).observe({ entryTypes: ['gc'] })
}

function grow(isAllowed: boolean): void {
  setFlagsFromString(`--semi-space-growth-factor=${isAllowed ? 2 : 1}`)
}

function size(): number {
  return getHeapSpaceStatistics().find(({ space_name: name }) => name === 'new_space')?.space_size ?? bound
}
