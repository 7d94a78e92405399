/**
 * The model checker's set of visited states: a hash table with linear probing, in one buffer. Threads insert without locks if
 * the buffer is shared.
 * An entry has three 32-bit words: the `low` and `high` half of the state's fingerprint (hash), and the index of its parent.
 * Callers never pass a half that is 0, because 0 marks an unwritten word.
 */
import { isShared } from './shared-counters.js'

const wordsPerEntry = 3
/** The parent of an initial state. Lower numbers are parents in tables of other processes. */
export const noParent = -1
/** The fraction of the entries that may be occupied before the table grows. */
const maxLoadFactor = 0.75

/** `moved` maps each index of the old table to the new one. */
interface GrownTable {
  readonly visited: VisitedSet
  readonly moved: Int32Array
}

/** A state is identified by the index of its entry, which changes when the table grows. */
export class VisitedSet {
  readonly words: Int32Array
  readonly capacity: number
  private readonly mask: number

  /** Wraps a buffer that {@link VisitedSet.make} made, here or in another thread. */
  constructor(readonly buffer: ArrayBufferLike) {
    this.words = new Int32Array(buffer)
    this.capacity = this.words.length / wordsPerEntry
    this.mask = this.capacity - 1
  }

  /** An empty table for at least this many states. Throws a RangeError without memory. */
  static make(states: number, shared: boolean): VisitedSet {
    const capacity = 2 ** Math.ceil(Math.log2(Math.max(16, states / maxLoadFactor)))
    const bytes = capacity * wordsPerEntry * 4
    return new VisitedSet(shared ? new SharedArrayBuffer(bytes) : new ArrayBuffer(bytes))
  }

  /** Bytes of a table twice as large. */
  get bytesGrown(): number {
    return this.buffer.byteLength * 2
  }

  /**
   * The number of states at which the caller should `grow` the table. The table neither counts its states nor grows by
   * itself.
   */
  get growthThreshold(): number {
    return Math.floor(this.capacity * maxLoadFactor)
  }

  /** How many states it takes at most: an insertion into a full table would never end. */
  get limit(): number {
    return this.capacity - 1
  }

  /**
   * Inserts a fingerprint. Returns its index if it was known, and the negative `~index` if it is new. Not thread-safe.
   * Probing starts at a mix of both halves. The capacity is a power of two, so `& mask` wraps around.
   */
  insert(low: number, high: number, parent: number): number {
    const { words, mask } = this
    for (let at = (low ^ (high << 7)) & mask; ; at = (at + 1) & mask) {
      const base = at * wordsPerEntry
      const seen = words[base]!
      if (seen === 0) {
        words[base] = low
        words[base + 1] = high
        words[base + 2] = parent
        return ~at
      }
      if (seen === low && words[base + 1] === high) return at
    }
  }

  /**
   * A thread-safe {@link insert}. The thread that swaps in the low half owns the entry. Others with the same low half wait for
   * the high one. Otherwise they would take it for another state, and insert a duplicate.
   */
  insertShared(low: number, high: number, parent: number): number {
    const { words, mask } = this
    for (let at = (low ^ (high << 7)) & mask; ; at = (at + 1) & mask) {
      const base = at * wordsPerEntry
      let seen = words[base]!
      if (seen === 0) seen = Atomics.compareExchange(words, base, 0, low)
      if (seen === 0) {
        words[base + 2] = parent
        Atomics.store(words, base + 1, high)
        return ~at
      }
      if (seen !== low) continue
      let other = words[base + 1]!
      while (other === 0) other = Atomics.load(words, base + 1)
      if (other === high) return at
    }
  }

  /** The index of a fingerprint, or -1. */
  find(low: number, high: number): number {
    const { words, mask } = this
    for (let at = (low ^ (high << 7)) & mask; ; at = (at + 1) & mask) {
      const base = at * wordsPerEntry
      if (words[base] === 0) return -1
      if (words[base] === low && words[base + 1] === high) return at
    }
  }

  /** The parent of the state at an index, or {@link noParent}. */
  parent(index: number): number {
    return this.words[index * wordsPerEntry + 2]!
  }

  low(index: number): number {
    return this.words[index * wordsPerEntry]!
  }

  high(index: number): number {
    return this.words[index * wordsPerEntry + 1]!
  }

  /** Whether a state is kept at an index. */
  isOccupied(index: number): boolean {
    return this.words[index * wordsPerEntry] !== 0
  }

  /**
   * A table twice as large with the same states. No thread may insert meanwhile. Throws a RangeError without memory.
   * Parents are set in a second pass, when all new indexes are known.
   */
  grow(): GrownTable {
    const shared = isShared(this.buffer)
    const visited = VisitedSet.make(this.capacity * 2 * maxLoadFactor, shared)
    const moved = shared
      ? new Int32Array(new SharedArrayBuffer(this.capacity * 4))
      : new Int32Array(this.capacity)
    for (let index = 0; index < this.capacity; index++)
      if (this.isOccupied(index)) moved[index] = ~visited.insert(this.low(index), this.high(index), noParent)
    for (let index = 0; index < this.capacity; index++) {
      const parent = this.parent(index)
      if (this.isOccupied(index) && parent !== noParent)
        visited.words[moved[index]! * wordsPerEntry + 2] = parent < noParent ? parent : moved[parent]!
    }
    return { visited, moved }
  }
}
