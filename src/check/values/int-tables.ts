/** Growable arrays and hash tables over `Int32Array`, for the model checker's memo tables. Look-ups allocate nothing. */
import { widened } from './fingerprint.js'

/** Numbers by their index; what was never set reads as -1. */
export class Column {
  private words = new Int32Array(64).fill(-1)

  get(index: number): number {
    return index < this.words.length ? this.words[index]! : -1
  }

  set(index: number, value: number): void {
    while (index >= this.words.length) this.words = widened(this.words, -1)
    this.words[index] = value
  }
}

/** A growing list of ints. */
export class Pool {
  words: Int32Array = new Int32Array(256)
  length = 0

  push(word: number): void {
    if (this.length === this.words.length) this.words = widened(this.words, 0)
    this.words[this.length++] = word
  }
}

/**
 * Maps pairs of ints to an int >= 0, by open addressing, at most half full. An entry is `a, b, value`; value -1 marks it free.
 */
export class PairTable {
  private words = new Int32Array(3 * 256).fill(-1)
  private mask = 255
  private count = 0

  /** The value of a pair, or -1. */
  get(a: number, b: number): number {
    const { words, mask } = this
    for (let at = hashPair(a, b) & mask; ; at = (at + 1) & mask) {
      const base = at * 3
      if (words[base] === a && words[base + 1] === b) return words[base + 2]!
      if (words[base + 2] === -1) return -1
    }
  }

  /** Sets a pair that has no value yet. */
  add(a: number, b: number, value: number): void {
    if (this.count * 2 > this.mask) this.grow()
    const { words, mask } = this
    let at = hashPair(a, b) & mask
    while (words[at * 3 + 2] !== -1) at = (at + 1) & mask
    words[at * 3] = a
    words[at * 3 + 1] = b
    words[at * 3 + 2] = value
    this.count++
  }

  /** A copy with only the pairs whose value passes the test. */
  filter(isKept: (value: number) => boolean): PairTable {
    const { words } = this
    const copy = new PairTable()
    copy.words = new Int32Array(words.length).fill(-1)
    copy.mask = this.mask
    for (let base = 0; base < words.length; base += 3)
      if (words[base + 2] !== -1 && isKept(words[base + 2]!))
        copy.add(words[base]!, words[base + 1]!, words[base + 2]!)
    return copy
  }

  private grow(): void {
    const old = this.words
    this.words = new Int32Array(old.length * 2).fill(-1)
    this.mask = this.mask * 2 + 1
    this.count = 0
    for (let base = 0; base < old.length; base += 3)
      if (old[base + 2] !== -1) this.add(old[base]!, old[base + 1]!, old[base + 2]!)
  }
}

/** Interns tuples of `width` ints: ids count from 0. `keys` has the tuples in id order, and `buckets` is a hash table of ids. */
export class TupleTable {
  private buckets = new Int32Array(256).fill(-1)
  private mask = 255
  private keys: Int32Array
  count = 0

  constructor(private readonly width: number) {
    this.keys = new Int32Array(64 * width)
  }

  /** Returns the id of `tuple[0..width)`. A new tuple gets the next id. */
  intern(tuple: Int32Array): number {
    const { buckets, mask } = this
    let at = this.hash(tuple, 0) & mask
    for (; buckets[at] !== -1; at = (at + 1) & mask) if (this.equal(buckets[at]!, tuple)) return buckets[at]!
    const number = this.count++
    if (number * this.width === this.keys.length) this.keys = widened(this.keys, 0)
    for (let i = 0; i < this.width; i++) this.keys[number * this.width + i] = tuple[i]!
    buckets[at] = number
    if (this.count * 2 > mask) this.grow()
    return number
  }

  /** A tuple, as a view of the table. */
  tuple(number: number): Int32Array {
    return this.keys.subarray(number * this.width, (number + 1) * this.width)
  }

  /** An int of a tuple. */
  at(number: number, index: number): number {
    return this.keys[number * this.width + index]!
  }

  private equal(number: number, tuple: Int32Array): boolean {
    const base = number * this.width
    for (let i = 0; i < this.width; i++) if (this.keys[base + i] !== tuple[i]) return false
    return true
  }

  private hash(words: Int32Array, base: number): number {
    let hash = 0
    for (let i = 0; i < this.width; i++) hash = hashPair(hash, words[base + i]!)
    return hash
  }

  private grow(): void {
    this.mask = this.mask * 2 + 1
    this.buckets = new Int32Array(this.mask + 1).fill(-1)
    for (let number = 0; number < this.count; number++) {
      let at = this.hash(this.keys, number * this.width) & this.mask
      while (this.buckets[at] !== -1) at = (at + 1) & this.mask
      this.buckets[at] = number
    }
  }
}

function hashPair(a: number, b: number): number {
  const word = Math.imul(a, 0x9e3779b1) ^ Math.imul(b + 0x7f4a7c15, 0x85ebca6b)
  return Math.imul(word ^ (word >>> 15), 0x2c1b3c6d) ^ (word >>> 16)
}
