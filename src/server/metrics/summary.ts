/** A summary metric: the count, sum, minimum, maximum and quantiles of the observed values. */
import { Histogram } from './histogram.js'

const maxInt = 2 ** 31 - 1

export class Summary {
  /**
   * Consecutive values are often equal, so `add` only counts how often `last` is `repeated`. `settle` moves that run into the
   * other fields when the value changes, or a getter needs them.
   */
  private last = 0
  private repeated = 0
  private settledCount = 0
  private settledSum = 0
  private minimum = maxInt
  private greatest = 0
  private buckets = new Histogram()

  /** Ignores a negative value, which the difference of two clocks can yield. @param times how often the value was measured */
  add(value: number, times = 1): void {
    if (value !== this.last) {
      if (value < 0) return
      this.settle()
      this.last = value
    }
    this.repeated += times
  }

  get count(): number {
    return this.settledCount + this.repeated
  }

  get sum(): number {
    return this.settledSum + this.last * this.repeated
  }

  get min(): number {
    this.settle()
    return this.settledCount === 0 ? 0 : this.minimum
  }

  get max(): number {
    this.settle()
    return this.greatest
  }

  get mean(): number {
    return this.count === 0 ? 0 : this.sum / this.count
  }

  /** `reset` replaces this object. */
  get histogram(): Histogram {
    this.settle()
    return this.buckets
  }

  /** 0 without values, as Apache's. */
  quantile(share: number): number {
    return this.count === 0 ? 0 : Math.min(this.max, this.histogram.quantile(share))
  }

  reset(): void {
    this.repeated = 0
    this.settledCount = 0
    this.settledSum = 0
    this.minimum = maxInt
    this.greatest = 0
    this.buckets = new Histogram()
  }

  private settle(): void {
    const { last, repeated } = this
    if (repeated === 0) return
    // The histogram takes only integers up to `maxInt`. The sum stays exact.
    const whole = last < maxInt ? last | 0 : maxInt
    if (whole < this.minimum) this.minimum = whole
    if (whole > this.greatest) this.greatest = whole
    this.settledCount += repeated
    this.settledSum += last * repeated
    this.buckets.add(whole, repeated)
    this.repeated = 0
  }
}
