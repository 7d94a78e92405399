/**
 * Converts the values of a user's model to the plain data that the checker stores, and back. A Set, a Map and a bigint become
 * tagged objects. Their order is kept, because a model may depend on it, as on that of an array. A state also keeps the order of
 * each object's keys, in a further field, because the checker's hash ignores it.
 */
import { type Fields, isFields } from './canonical.js'

const [setTag, mapTag, bigintTag, keysTag] = [' set', ' map', ' bigint', ' keys']

/** Thrown for a value that can't be stored. Its message describes the value. */
export class UnsupportedValue extends Error {}

const hasPlainPrototype = (value: object): boolean =>
  [Object.prototype, null].includes(Object.getPrototypeOf(value) as object | null)

/** Returns frozen plain data. Parts that are plain already keep their identity. */
export const toPlain = (value: unknown): unknown => plainOf(value, toPlain)

/** Like {@link toPlain}, but objects whose keys differ in their order stay different. */
export function toPlainState(value: unknown): unknown {
  const known = isFields(value) && opened.get(value)
  if (known) return known
  const plain = plainOf(value, toPlainState)
  if (!isFields(value) || !hasPlainPrototype(value)) return plain
  return Object.freeze({ ...(plain as Fields), [keysTag]: JSON.stringify(Object.keys(value)) })
}

/** The stored form of each object that {@link fromPlain} has made. A step leaves most of them unchanged. */
const opened = new WeakMap<object, Fields>()

function plainOf(value: unknown, convert: (part: unknown) => unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value
  if (typeof value === 'number' && Number.isFinite(value)) return value
  if (typeof value === 'bigint') return { [bigintTag]: String(value) }
  if (value instanceof Set) return { [setTag]: convert([...value]) }
  if (value instanceof Map) return { [mapTag]: convert([...value]) }
  if (typeof value !== 'object' || !(Array.isArray(value) || hasPlainPrototype(value)))
    throw new UnsupportedValue(describeValue(value))
  return mapParts(value, convert)
}

/** The inverse of {@link toPlain}. Any change of the result throws. */
export function fromPlain(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  const fields = value as Fields
  if (bigintTag in fields) return BigInt(fields[bigintTag] as string)
  if (setTag in fields) return readOnly(new Set(fromPlain(fields[setTag]) as unknown[]))
  if (mapTag in fields) return readOnly(new Map(fromPlain(fields[mapTag]) as [unknown, unknown][]))
  if (!(keysTag in fields)) return mapParts(value, fromPlain)
  const keys = JSON.parse(fields[keysTag] as string) as readonly string[]
  const ordered = Object.freeze(Object.fromEntries(keys.map((key) => [key, fromPlain(fields[key])])))
  opened.set(ordered, fields)
  return ordered
}

/** Converts the items of an array, or the fields of an object, and freezes the result. It is a copy only if a part has changed. */
function mapParts(value: object, convert: (part: unknown) => unknown): object {
  const parts = value as Record<string, unknown>
  const isList = Array.isArray(value)
  let result = parts
  for (const key of isList ? value.keys() : Object.keys(value)) {
    const part = parts[key]
    // As in JSON, a field without a value counts as absent.
    const converted = part === undefined && !isList ? part : convert(part)
    if (converted === part) continue
    if (result === parts) result = (isList ? [...value] : { ...value }) as Record<string, unknown>
    result[key] = converted
  }
  return Object.freeze(result)
}

/** Freezing a Set or a Map doesn't protect its entries. */
function readOnly<Collection extends object>(collection: Collection): Collection {
  for (const method of ['add', 'set', 'delete', 'clear'])
    if (method in collection) Object.defineProperty(collection, method, { value: refuseChange })
  return Object.freeze(collection)
}

function refuseChange(): never {
  throw new TypeError('this Set or Map is read only')
}

/** A value in an error message. */
export function describeValue(value: unknown): string {
  if (value instanceof Promise) return 'a promise'
  if (typeof value === 'function') return 'a function'
  if (typeof value === 'string') return JSON.stringify(value)
  if (Array.isArray(value)) return value.length === 0 ? 'an empty array' : 'an array'
  if (!isFields(value)) return String(value)
  return hasPlainPrototype(value) ? 'an object' : `an instance of ${value.constructor.name}`
}

/** A value in a counterexample. */
export function toText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value) || value instanceof Set) return `[${[...value].map(toText).join(', ')}]`
  return `{${entriesOf(value)
    .map(([name, each]) => `${name}: ${toText(each)}`)
    .join(', ')}}`
}

export const entriesOf = (value: object): readonly (readonly [string, unknown])[] =>
  value instanceof Map ? [...value].map(([key, each]) => [toText(key), each]) : Object.entries(value)
