/**
 * This class is a read-only union of several multimaps, used for the watch statistics (`wchs`, `wchc`, `wchp`). A pair of key
 * and value counts once, even if several watch tables contain it.
 *
 * Merging large tables would block the server (WIRE-85). So the largest table is used as it is, and only the others are
 * searched for extra keys and values.
 */
import { countOf, hasValue, type SmallSet, valuesOf } from './small-set.js'

/** One of a watch table's two maps: either from each path to its watchers, or from each watcher to its paths. */
interface Index<Key, Value extends string | number> extends Iterable<[Key, SmallSet<Value>]> {
  readonly size: number
  has(key: Key): boolean
  get(key: Key): SmallSet<Value>
  keys(): Iterable<Key>
}

export class JointIndex<Key, Value extends string | number> {
  constructor(private readonly indexes: readonly Index<Key, Value>[]) {}

  countKeys(): number {
    const { largest, extra } = this.split()
    return largest.size + extra.length
  }

  countValues(): number {
    let total = 0
    this.eachCount((_, count) => (total += count))
    return total
  }

  /**
   * Calls `visit` for each key, with the number of its values.
   * @param isWanted an optimization: a key may be skipped if this returns false for its number of values
   */
  eachCount(
    visit: (key: Key, count: number) => void,
    isWanted: (count: number) => boolean = () => true,
  ): void {
    const { largest, others, shared, extra } = this.split()
    const isShared = (key: Key): boolean => others.some((index) => index.has(key))
    // A key that appears only in the largest index needs no merging. The second loop merges the values of all other keys.
    for (const [key, values] of largest) {
      const count = countOf(values)
      if (isWanted(count) && !isShared(key)) visit(key, count)
    }
    for (const key of shared.concat(extra)) visit(key, this.countAt(key))
  }

  /** Iterates lazily. The keys are fixed at the start, and each key's values are read when it is reached. */
  *entries(): Generator<[Key, Value[]]> {
    const { largest, extra } = this.split()
    for (const keys of [[...largest.keys()], extra])
      for (const key of keys) {
        const sets = this.setsAt(key)
        if (sets.length > 0) yield [key, valuesOf(sets[0]).concat(listExtra(sets))]
      }
  }

  private countAt(key: Key): number {
    const sets = this.setsAt(key)
    return countOf(sets[0]) + listExtra(sets).length
  }

  /** Returns a key's set of values from each index that contains the key, the largest set first. */
  private setsAt(key: Key): SmallSet<Value>[] {
    const sets = this.indexes.map((index) => index.get(key)).filter((values) => values !== undefined)
    return sets.sort((a, b) => countOf(b) - countOf(a))
  }

  /** Divides the keys of the smaller indexes into `shared` keys, which the largest index also contains, and `extra` keys. */
  private split() {
    const sorted = this.indexes.toSorted((a, b) => b.size - a.size)
    const largest = sorted[0]!
    const others = sorted.slice(1).filter(({ size }) => size > 0)
    const [shared, extra]: [Key[], Key[]] = [[], []]
    for (const [at, index] of others.entries()) {
      const earlier = others.slice(0, at)
      for (const key of index.keys())
        if (!earlier.some((other) => other.has(key))) (largest.has(key) ? shared : extra).push(key)
    }
    return { largest, others, shared, extra }
  }
}

/** Returns the values that appear in the later sets but not in the first, without duplicates. */
function listExtra<Value extends string | number>(sets: readonly SmallSet<Value>[]): Value[] {
  const extra: Value[] = []
  for (let at = 1; at < sets.length; at++) {
    const larger = sets.slice(0, at)
    for (const value of valuesOf(sets[at])) if (!larger.some((set) => hasValue(set, value))) extra.push(value)
  }
  return extra
}
