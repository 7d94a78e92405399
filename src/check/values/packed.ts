/** Converts values with maps, sets, bytes and bigints to the plain data that the checker stores, and back. */
import { notPlain } from './canonical.js'

/** Each value that isn't plain becomes a list that begins with one of these tags. */
const unpackers = new Map<unknown, (items: never[]) => unknown>([
  ['#bigint', ([digits]) => BigInt(digits!)],
  ['#bytes', (items) => Uint8Array.from(items)],
  ['#map', (items) => freezeMap(new Map(items))],
  ['#set', (items) => new Set(items)],
])

/** Objects with their converted forms, in both directions. Conversions with the same table share their parts. */
export type Converted = Map<unknown, unknown>

/** Maps keep their order, and become read-only. Throws a TypeError for instances of other classes. */
export function pack(value: unknown, converted?: Converted): unknown {
  if (typeof value === 'bigint') return ['#bigint', String(value)]
  if (typeof value !== 'object' || value === null) return value
  const known = converted?.get(value)
  if (known !== undefined) return known
  const made = packObject(value, (part) => pack(part, converted))
  converted?.set(value, made)
  return made
}

function packObject(value: object, packPart: (part: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(packPart)
  if (value instanceof Uint8Array) return ['#bytes', ...value]
  if (value instanceof Map) return ['#map', ...[...freezeMap(value)].map(packPart)]
  if (value instanceof Set) return ['#set', ...[...value].map(packPart)]
  if (Object.getPrototypeOf(value) !== Object.prototype) throw notPlain(value)
  return mapFields(value, packPart)
}

export function unpack(value: unknown, converted?: Converted): unknown {
  if (typeof value !== 'object' || value === null) return value
  const known = converted?.get(value)
  if (known !== undefined) return known
  const unpackPart = (part: unknown) => unpack(part, converted)
  const made = Array.isArray(value)
    ? (unpackers.get(value[0])?.(value.slice(1).map(unpackPart) as never[]) ?? value.map(unpackPart))
    : mapFields(value, unpackPart)
  converted?.set(value, made).set(made, value)
  return made
}

function mapFields(value: object, convert: (field: unknown) => unknown): object {
  const fields: Record<string, unknown> = { ...value }
  for (const name in fields) fields[name] = convert(fields[name])
  return fields
}

const refused = {
  value(): never {
    throw new TypeError('this map is read-only; change a copy of it')
  },
}

/** States share their maps, and `Object.freeze` doesn't protect the entries. */
const freezeMap = (map: Map<unknown, unknown>): Map<unknown, unknown> =>
  Object.isExtensible(map)
    ? Object.defineProperties(map, { set: refused, delete: refused, clear: refused })
    : map
