/**
 * Counts whole numbers in buckets that widen with their size, so that a quantile is wrong by 1.6 % at most. Adding one costs
 * nanoseconds, and all numbers up to 2^31 fit into 864 buckets.
 */

/** Numbers below this have a bucket each. Above, every power of two has half as many. */
const exact = 64
const perPower = exact / 2

export class Histogram {
  private counts = new Float64Array(exact)

  /** @param value from 0 to 2^31 - 1 */
  add(value: number, times: number): void {
    const at = value < exact ? value : bucketOf(value)
    if (at >= this.counts.length) this.grow(at)
    this.counts[at]! += times
  }

  /** A copy of the counts, for {@link quantile}. */
  copy(): Float64Array {
    return this.counts.slice()
  }

  /** The value that a share of all values doesn't exceed; NaN without any. `since`: an earlier copy, whose values don't count. */
  quantile(share: number, since?: Float64Array): number {
    const { counts } = this
    const countAt = (at: number) => counts[at]! - (since?.[at] ?? 0)
    let total = 0
    for (let at = 0; at < counts.length; at++) total += countAt(at)
    let left = Math.max(1, Math.ceil(share * total))
    for (let at = 0; at < counts.length; at++) {
      left -= countAt(at)
      if (left <= 0) return middleOf(at)
    }
    return NaN
  }

  private grow(at: number): void {
    const counts = new Float64Array(Math.ceil((at + 1) / exact) * exact)
    counts.set(this.counts)
    this.counts = counts
  }
}

/** Keeps a value's top 6 bits (26 = 32 - 6), which are 32 to 63. So 64 and 65 share bucket 64, and 128 to 131 bucket 96. */
function bucketOf(value: number): number {
  const power = 26 - Math.clz32(value)
  return perPower * power + (value >>> power)
}

/** The inverse of {@link bucketOf}: the middle of a bucket's values. */
function middleOf(at: number): number {
  if (at < exact) return at
  const power = Math.floor(at / perPower) - 1
  const width = 2 ** power
  return ((at % perPower) + perPower) * width + Math.floor(width / 2)
}
