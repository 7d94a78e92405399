/** A structural 64-bit hash of JSON-like data, for `Interner`. Values with the same canonical JSON have the same hash in every run. */
import { notPlain } from './canonical.js'
import { type Hash, hashText, mixHigh, mixLow } from './fingerprint.js'

/** The result of the last `hash` call. Module variables avoid an allocation for each value. */
let low = 0
let high = 0

/** The hash of plain data. Keys whose value is undefined count as absent. Throws a TypeError for what is not plain data, naming it. */
export function hashValue(value: unknown): Hash {
  hash(value)
  return { low, high }
}

function hash(value: unknown): void {
  switch (typeof value) {
    case 'number':
      return hashNumber(value)
    case 'string':
      return setResult(hashOfText(texts, '"', value))
    case 'boolean':
      return setResult(value ? yes : no)
    case 'object':
      if (value === null) return setResult(nothing)
      return Array.isArray(value) ? hashArray(value) : hashFields(value)
    default:
      throw notPlain(value)
  }
}

const yes = hashText('true')
const no = hashText('false')
const nothing = hashText('null')

function setResult(hash: Hash): void {
  low = hash.low
  high = hash.high
}

const wordRange = 2 ** 32

function hashNumber(value: number): void {
  if (!Number.isFinite(value)) throw notPlain(value)
  if (Number.isInteger(value)) mixIntoResult(1, value | 0, Math.floor(value / wordRange) | 0)
  else setResult(hashText(String(value)))
}

const texts = new Map<string, Hash>()
const names = new Map<string, Hash>()

/** Memoized for the first 10,000 strings. */
function hashOfText(known: Map<string, Hash>, before: string, text: string): Hash {
  const found = known.get(text)
  if (found !== undefined) return found
  const hash = hashText(before + text)
  if (known.size < 10_000) known.set(text, hash)
  return hash
}

function hashArray(items: readonly unknown[]): void {
  let [ofLow, ofHigh] = [items.length, 0]
  for (const item of items) {
    hash(item)
    mixIntoResult(2, ofLow ^ low, (ofHigh + high) | 0)
    ofLow = low
    ofHigh = high
  }
  mixIntoResult(3, ofLow, ofHigh)
}

/** Fields are summed up: their order makes no difference. */
function hashFields(value: object): void {
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null) throw notPlain(value)
  const fields = value as Readonly<Record<string, unknown>>
  let [ofLow, ofHigh] = [0, 0]
  for (const key in fields) {
    const field = fields[key]
    if (field === undefined) continue
    hash(field)
    const name = hashOfText(names, '.', key)
    mixIntoResult(4, low ^ name.low, high ^ name.high)
    ofLow = (ofLow + low) | 0
    ofHigh = (ofHigh + high) | 0
  }
  mixIntoResult(5, ofLow, ofHigh)
}

/** Each caller has its own `salt`, so that numbers, arrays and objects with the same content hash differently. */
function mixIntoResult(salt: number, ofLow: number, ofHigh: number): void {
  const once = mixLow(salt, ofLow, ofHigh)
  high = mixHigh(salt, once, ofHigh)
  low = mixLow(~salt, once, high)
}
