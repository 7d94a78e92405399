/** Counters for the four-letter words. Latencies are milliseconds. */

/** Minimum, mean and maximum of the added values. */
export class Latency {
  /** -1 before the first value. Unlike Infinity, a small integer needs no allocation in V8. */
  private minimum = -1
  private maximum = 0
  sum = 0
  count = 0

  add(value: number): void {
    const ms = value | 0
    if (ms < this.minimum || this.minimum < 0) this.minimum = ms
    if (ms > this.maximum) this.maximum = ms
    this.sum += ms
    this.count++
  }

  get min(): number {
    return this.count === 0 ? 0 : this.minimum
  }

  get max(): number {
    return this.maximum
  }

  get mean(): number {
    return this.count === 0 ? 0 : this.sum / this.count
  }

  reset(): void {
    this.minimum = -1
    this.maximum = 0
    this.sum = 0
    this.count = 0
  }
}

/** Sizes in bytes; -1 before the first. */
export class Sizes {
  last = -1
  min = -1
  max = -1

  add(size: number): void {
    this.last = size
    if (this.min === -1 || size < this.min) this.min = size
    if (size > this.max) this.max = size
  }

  reset(): void {
    this.last = this.min = this.max = -1
  }
}

/** The server's counters. */
export class ServerStats {
  readonly latency = new Latency()
  packetsReceived = 0
  packetsSent = 0
  authFailed = 0
  readonly responseSizes = new Sizes()

  countReceived(): void {
    this.packetsReceived++
  }

  countSent(): void {
    this.packetsSent++
  }

  countAuthFailure(): void {
    this.authFailed++
  }

  reset(): void {
    this.latency.reset()
    this.packetsReceived = 0
    this.packetsSent = 0
    this.responseSizes.reset()
  }
}
