/**
 * A persistent map for the spec's immutable states. Small maps are copied. Large ones use rerooting (Baker's trick): one version
 * owns a mutable `Map`, and the others store diffs. Reading another version moves the `Map` to it.
 */

/** A key and its value; undefined if the key was removed. */
export type Change<Key, Value> = readonly [key: Key, value: Value | undefined]

/** Maps with at most this many entries are copied. */
const maxCopiedSize = 32

/** The map with changed or removed entries. */
export function changedMap<Key, Value>(
  map: ReadonlyMap<Key, Value>,
  ...changes: readonly Change<Key, Value>[]
): ReadonlyMap<Key, Value> {
  if (map instanceof VersionedMap) return (map as VersionedMap<Key, Value>).with(changes)
  const copy = new Map(map)
  if (map.size >= maxCopiedSize) return new VersionedMap(copy).with(changes)
  swap(copy, changes)
  return copy
}

class VersionedMap<Key, Value> implements ReadonlyMap<Key, Value> {
  /** The entries, or a newer version and the differences to it. */
  private own:
    | Map<Key, Value>
    | { readonly nearer: VersionedMap<Key, Value>; readonly diff: readonly Change<Key, Value>[] }

  constructor(entries: Map<Key, Value>) {
    this.own = entries
  }

  with(changes: readonly Change<Key, Value>[]): VersionedMap<Key, Value> {
    const entries = this.reroot()
    const next = new VersionedMap(entries)
    this.own = { nearer: next, diff: swap(entries, changes) }
    return next
  }

  /** The entries, which this version now holds. */
  private reroot(): Map<Key, Value> {
    if (this.own instanceof Map) return this.own
    const way: VersionedMap<Key, Value>[] = [this]
    for (let { own } = way[0]!; !(own instanceof Map); { own } = own.nearer) way.push(own.nearer)
    const entries = way.pop()!.own as Map<Key, Value>
    for (const version of way.reverse()) {
      const { nearer, diff } = version.own as Exclude<typeof version.own, Map<Key, Value>>
      nearer.own = { nearer: version, diff: swap(entries, diff) }
      version.own = entries
    }
    return entries
  }

  get size(): number {
    return this.reroot().size
  }
  get(key: Key): Value | undefined {
    return this.reroot().get(key)
  }
  has(key: Key): boolean {
    return this.reroot().has(key)
  }
  // Copy first: another version may be read during the iteration.
  entries(): MapIterator<[Key, Value]> {
    return new Map(this.reroot()).entries()
  }
  keys(): MapIterator<Key> {
    return new Map(this.reroot()).keys()
  }
  values(): MapIterator<Value> {
    return new Map(this.reroot()).values()
  }
  [Symbol.iterator](): MapIterator<[Key, Value]> {
    return this.entries()
  }
  forEach(visit: (value: Value, key: Key, map: ReadonlyMap<Key, Value>) => void): void {
    for (const [key, value] of this) visit(value, key, this)
  }
}

/** Applies changes, and returns those that undo them. */
function swap<Key, Value>(
  entries: Map<Key, Value>,
  changes: readonly Change<Key, Value>[],
): readonly Change<Key, Value>[] {
  const before = changes.map(([key]): Change<Key, Value> => [key, entries.get(key)])
  for (const [key, value] of changes)
    if (value === undefined) entries.delete(key)
    else entries.set(key, value)
  return before
}
