/** A 64-bit sum in two 32-bit halves, for the tree's digest. Every write updates it, and a bigint would allocate each time. */

/** Signed numbers of 32 bits. */
export interface Halves {
  readonly high: number
  readonly low: number
}

export function digestOf({ high, low }: Halves): bigint {
  return (BigInt(high) << 32n) | BigInt(low >>> 0)
}

export function halvesOf(digest: bigint): Halves {
  return { high: Number(BigInt.asIntN(32, digest >> 32n)), low: Number(BigInt.asIntN(32, digest)) }
}

export class Sum implements Halves {
  high = 0
  low = 0

  /** Adds 32 bits without a sign. */
  add(digest: number): void {
    const low = (this.low >>> 0) + (digest >>> 0)
    this.low = low | 0
    if (low > 0xffff_ffff) this.high = (this.high + 1) | 0
  }

  subtract(digest: number): void {
    const low = (this.low >>> 0) - (digest >>> 0)
    this.low = low | 0
    if (low < 0) this.high = (this.high - 1) | 0
  }

  copy({ high, low }: Halves): void {
    this.high = high
    this.low = low
  }

  clear(): void {
    this.high = 0
    this.low = 0
  }
}
