/** Canonical JSON, with sorted keys. The model checker compares and serializes states, messages and actions by it. */

export type Fields = Readonly<Record<string, unknown>>

/** Whether a value is an object, and not a list. */
export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * The canonical text of plain data. Keys whose value is undefined count as absent.
 * Throws a TypeError for what is not plain data (functions, Maps, NaN, ...), naming it.
 */
export function canonical(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return quoted(value)
    case 'number':
      if (!Number.isFinite(value)) break
      return Object.is(value, -0) ? '0' : String(value)
    case 'boolean':
      return value ? 'true' : 'false'
    case 'object':
      return value === null ? 'null' : ofObject(value)
    default:
      break
  }
  throw notPlain(value)
}

function ofObject(value: object): string {
  if (Array.isArray(value)) return ofArray(value)
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null) throw notPlain(value)
  const fields = value as Fields
  let text = '{'
  for (const key of sortedKeys(fields)) {
    const field = fields[key]
    if (field === undefined) continue
    text += `${text === '{' ? '' : ','}${quoted(key)}:${canonical(field)}`
  }
  return `${text}}`
}

/** Skips the sort if the keys are in order already. */
function sortedKeys(fields: object): readonly string[] {
  const keys = Object.keys(fields)
  for (let at = 1; at < keys.length; at++) if (keys[at - 1]! > keys[at]!) return keys.sort()
  return keys
}

const texts = new Map<string, string>()

/** `JSON.stringify`, memoized for the first 10,000 strings. */
function quoted(text: string): string {
  const known = texts.get(text)
  if (known !== undefined) return known
  const quoted = JSON.stringify(text)
  if (texts.size < 10_000) texts.set(text, quoted)
  return quoted
}

function ofArray(items: readonly unknown[]): string {
  let text = '['
  for (let at = 0; at < items.length; at++) text += (at === 0 ? '' : ',') + canonical(items[at])
  return `${text}]`
}

/** Orders by a text, in the same way in every locale. */
export const byKey = (a: { readonly key: string }, b: { readonly key: string }): number =>
  a.key < b.key ? -1 : Number(a.key > b.key)

export function notPlain(value: unknown): TypeError {
  const found = typeof value === 'object' && value !== null ? value.constructor.name : String(value)
  return new TypeError(`a state, message or action holds ${found}, which is not plain data`)
}

/** A value's discriminator: its `type` or `kind`, a string itself, or else `other`. Random walks weight actions by it. */
export function kindOf(value: unknown, other: string): string {
  if (typeof value === 'string') return value
  if (typeof value !== 'object' || value === null) return other
  const { type, kind } = value as { readonly type?: unknown; readonly kind?: unknown }
  if (typeof type === 'string') return type
  return typeof kind === 'string' ? kind : other
}

/** {@link kindOf} for an action of the environment, whose discriminator may be `do`. */
export function worldActionName(action: unknown, other: string): string {
  const { do: name } = Object(action) as { readonly do?: unknown }
  return typeof name === 'string' ? name : kindOf(action, other)
}
