/** Formats JSON as Apache's admin server does, whose session ids and zxids are numbers beyond JavaScript's. */

/** A number with the digits that it is printed with, such as `30.0`. */
export interface Digits {
  readonly digits: string
}

export type Json =
  | string
  | number
  | bigint
  | boolean
  | null
  | Digits
  | readonly Json[]
  /** An object, in this order. */
  | ReadonlyMap<string, Json>

/** An object of these fields, in this order. */
export function objectOf(fields: Readonly<Record<string, Json>>): ReadonlyMap<string, Json> {
  return new Map(Object.entries(fields))
}

export function formatJson(value: Json, depth = 0): string {
  if (value === null || typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object') return String(value)
  if ('digits' in value) return value.digits
  if (value instanceof Map) return formatObject(value as ReadonlyMap<string, Json>, depth)
  const items = value as readonly Json[]
  return items.length === 0 ? '[ ]' : `[ ${items.map((item) => formatJson(item, depth)).join(', ')} ]`
}

function formatObject(fields: ReadonlyMap<string, Json>, depth: number): string {
  if (fields.size === 0) return '{ }'
  const margin = '  '.repeat(depth)
  const lines = [...fields].map(
    ([key, value]) => `${margin}  ${JSON.stringify(key)} : ${formatJson(value, depth + 1)}`,
  )
  return `{\n${lines.join(',\n')}\n${margin}}`
}
