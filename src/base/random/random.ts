/** Seeded random numbers: the same seed gives the same numbers everywhere. */

/** xorshift128 (Marsaglia), seeded by splitmix32. */
export class Random {
  private readonly words: Int32Array

  /** Streams of one seed are independent. */
  constructor(seed: number, stream = 0) {
    let state = (Math.imul(seed | 0, 0x9e3779b1) ^ Math.imul((stream + 1) | 0, 0x85ebca77)) | 0
    this.words = Int32Array.from({ length: 4 }, () => {
      state = (state + 0x9e3779b9) | 0
      return hashNumber(state) || 1
    })
  }

  /** 32 bits, as an int >= 0. */
  word(): number {
    const { words } = this
    let first = words[3]!
    first ^= first << 11
    first ^= first >>> 8
    words.copyWithin(1, 0, 3)
    const last = words[1]!
    words[0] = first ^ last ^ (last >>> 19)
    return words[0]! >>> 0
  }

  /** From 0 (included) to 1 (excluded). */
  part(): number {
    return this.word() / 2 ** 32
  }

  /** A whole number from 0 to a limit (excluded). */
  below(limit: number): number {
    return Math.floor(this.part() * limit)
  }

  /** One of some items, of which there is at least one. */
  pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)]!
  }

  /** The items in a random order (Fisher and Yates). */
  shuffled<Item>(items: readonly Item[]): Item[] {
    const result = [...items]
    for (let at = 1; at < result.length; at++) {
      const other = this.below(at + 1)
      result[at] = result[other]!
      result[other] = items[at]!
    }
    return result
  }
}

/** A hash of a number, without a visible relation to it. */
function hashNumber(word: number): number {
  let mixed = Math.imul(word ^ (word >>> 16), 0x21f0aaad)
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97)
  return mixed ^ (mixed >>> 15)
}
