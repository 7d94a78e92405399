/**
 * Bounds V8's young generation, which grows to 2 x 16 MB as long as some objects survive. A server's requests are short-lived, so a
 * fourth of that serves them as fast.
 */
import { PerformanceObserver } from 'node:perf_hooks'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'

/** Bytes of both halves. */
const bound = 8 << 20

/** Keeps its size while data are read: they all survive, and nothing would stop its growth. */
export function keepYoungGeneration(): void {
  grow(false)
}

/** Lets it grow up to the bound. To be called once the data are read. */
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
