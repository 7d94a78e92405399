/**
 * Quantiles over a sliding window of ten minutes for the Prometheus endpoint, as in Apache, so that an alert ends with its cause. It keeps a
 * copy of each cumulative histogram every two minutes.
 */
import type { Histogram } from './histogram.js'
import type { Summary } from './summary.js'

/** Milliseconds. */
const range = 600_000
const step = range / 5

interface Copy {
  readonly at: number
  readonly of: Histogram
  /** Undefined: before the first value. */
  readonly counts: Float64Array | undefined
}

export class RecentQuantiles {
  private readonly copies = new WeakMap<Summary, [Copy, ...Copy[]]>()

  /** @param now milliseconds of a monotonic clock */
  constructor(private readonly now: () => number) {}

  /** The quantiles (`shares`, such as 0.99) of the values added since the oldest copy; NaN if there are none. */
  of(summary: Summary, shares: readonly number[]): readonly number[] {
    const { histogram } = summary
    const [oldest] = this.copiesOf(summary, histogram)
    return shares.map((share) => histogram.quantile(share, oldest.counts))
  }

  private copiesOf(summary: Summary, histogram: Histogram): readonly [Copy, ...Copy[]] {
    const at = this.now()
    let copies = this.copies.get(summary)
    if (copies?.[0].of !== histogram) {
      copies = [{ at, of: histogram, counts: undefined }]
      this.copies.set(summary, copies)
    } else if (at - copies.at(-1)!.at >= step) copies.push({ at, of: histogram, counts: histogram.copy() })
    while (copies.length > 1 && at - copies[1]!.at >= range) copies.shift()
    return copies
  }
}
