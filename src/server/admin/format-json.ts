/** Formats JSON as Apache's admin server does, whose session ids and zxids are numbers beyond JavaScript's. */

/** A number with the digits that it is printed with, such as `30.0`. */
interface Digits {
  readonly digits: string
}

/** An object whose fields are computed while it is formatted. */
interface LazyObject {
  readonly fields: Iterable<readonly [string, Json]>
}

/** An array whose items are computed while it is formatted. */
interface LazyArray {
  readonly items: Iterable<Json>
}

export type Json =
  | string
  | number
  | bigint
  | boolean
  | null
  | Digits
  | LazyArray
  | LazyObject
  | readonly Json[]
  /** An object, in this order. */
  | ReadonlyMap<string, Json>

/** An object of these fields, in this order. */
export function objectOf(fields: Readonly<Record<string, Json>>): ReadonlyMap<string, Json> {
  return new Map(Object.entries(fields))
}

/** Yields the text in short parts. */
export function formatJson(value: Json, depth = 0): Iterable<string> {
  if (value === null || typeof value === 'string') return [JSON.stringify(value)]
  if (typeof value !== 'object') return [String(value)]
  if ('digits' in value) return [value.digits]
  if ('items' in value) return formatArray(value.items, depth)
  if ('fields' in value) return formatObject(value.fields, depth)
  return 'length' in value ? formatArray(value, depth) : formatObject(value, depth)
}

function* formatArray(items: LazyArray['items'], depth: number): Generator<string> {
  let before = '[ '
  for (const item of items) {
    for (const part of formatJson(item, depth)) {
      yield before + part
      before = ''
    }
    before = ', '
  }
  yield before === ', ' ? ' ]' : '[ ]'
}

function* formatObject(fields: LazyObject['fields'], depth: number): Generator<string> {
  const margin = '  '.repeat(depth)
  let isEmpty = true
  for (const [key, value] of fields) {
    yield `${isEmpty ? '{' : ','}\n${margin}  ${JSON.stringify(key)} : `
    yield* formatJson(value, depth + 1)
    isEmpty = false
  }
  yield isEmpty ? '{ }' : `\n${margin}}`
}
