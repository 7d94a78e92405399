/**
 * A map and a set for texts that clients choose. V8 hashes a string of more than 16,383 characters by its length alone, so a Map
 * compares such a key with all others of that length (WIRE-85). Here a long text is found chunk by chunk.
 */

const maxHashedLength = 16_383

export class TextMap<Value> implements Iterable<[string, Value]> {
  private readonly map = new Map<Key, Value>()
  private long: LongTexts | undefined

  get size(): number {
    return this.map.size
  }

  has(text: string): boolean {
    return this.map.has(findKey(text, this.long))
  }

  get(text: string): Value | undefined {
    return this.map.get(findKey(text, this.long))
  }

  set(text: string, value: Value): void {
    this.map.set(isLong(text) ? (this.long ??= new LongTexts()).add(text) : text, value)
  }

  delete(text: string): boolean {
    return this.map.delete(releaseKey(text, this.long))
  }

  keys(): IterableIterator<string> {
    return listTexts(this.map.keys(), this.long)
  }

  /** In the order of insertion. Nothing may be added meanwhile. */
  [Symbol.iterator](): Iterator<[string, Value]> {
    if (this.long === undefined) return (this.map as Map<string, Value>).entries()
    return Array.from(this.map, ([key, value]): [string, Value] => [textOf(key), value]).values()
  }
}

export interface ReadonlyTextSet extends Iterable<string> {
  readonly size: number
  has(text: string): boolean
}

/** It also takes numbers, for callers that keep either. */
export class TextSet<Item extends string | number = string> implements Iterable<Item> {
  private readonly set = new Set<Key>()
  private long: LongTexts | undefined

  constructor(items: Iterable<Item> = []) {
    for (const item of items) this.add(item)
  }

  get size(): number {
    return this.set.size
  }

  has(item: Item): boolean {
    return this.set.has(findKey(item, this.long))
  }

  add(item: Item): this {
    this.set.add(isLong(item) ? (this.long ??= new LongTexts()).add(item) : item)
    return this
  }

  delete(item: Item): boolean {
    return this.set.delete(releaseKey(item, this.long))
  }

  /** In the order of insertion. Nothing may be added meanwhile. */
  [Symbol.iterator](): IterableIterator<Item, undefined> {
    return listTexts(this.set.values(), this.long) as IterableIterator<Item, undefined>
  }
}

/** A short text is its own key. */
type Key = string | number | LongTexts

/** A node of a trie whose edges are chunks. The node at which a long text ends is that text's key in the Map or Set. */
class LongTexts {
  text: string | undefined
  private readonly longer = new Map<string, LongTexts>()

  constructor(
    private readonly shorter?: LongTexts,
    private readonly chunk = '',
  ) {}

  find(text: string): LongTexts | undefined {
    return splitText(text).reduce<LongTexts | undefined>((found, chunk) => found?.longer.get(chunk), this)
  }

  add(text: string): LongTexts {
    const key = splitText(text).reduce<LongTexts>((found, chunk) => {
      if (!found.longer.has(chunk)) found.longer.set(chunk, new LongTexts(found, chunk))
      return found.longer.get(chunk)!
    }, this)
    key.text ??= text
    return key
  }

  static release(key: LongTexts): void {
    key.text = undefined
    for (
      let at = key;
      at.shorter !== undefined && at.text === undefined && at.longer.size === 0;
      at = at.shorter
    )
      at.shorter.longer.delete(at.chunk)
  }
}

const isLong = (text: string | number): text is string =>
  typeof text === 'string' && text.length > maxHashedLength

const textOf = (key: Key): string => (typeof key === 'object' ? key.text! : (key as string))

const findKey = (text: string | number, long: LongTexts | undefined): Key =>
  long !== undefined && isLong(text) ? (long.find(text) ?? text) : text

function releaseKey(text: string | number, long: LongTexts | undefined): Key {
  const key = findKey(text, long)
  if (typeof key === 'object') LongTexts.release(key)
  return key
}

function listTexts(keys: IterableIterator<Key>, long: LongTexts | undefined): IterableIterator<string> {
  return long === undefined ? (keys as IterableIterator<string>) : Array.from(keys, textOf).values()
}

function splitText(text: string): string[] {
  const chunks = []
  for (let at = 0; at < text.length; at += maxHashedLength) chunks.push(text.slice(at, at + maxHashedLength))
  return chunks
}
