/** Finds and formats the fields that a variant (a user's change of the spec) adds to states and packets, for counterexamples. */

export type Fields = Readonly<Record<string, unknown>>

/** The fields of a value except the known ones. Empty ones stay: a guard can tell `null` or `[]` from a missing field. */
export const otherFields = (value: object, known: readonly string[]): Fields =>
  Object.fromEntries(
    Object.entries(value).filter(([name, held]) => !known.includes(name) && held !== undefined),
  )

/** {@link otherFields} without empty values, for display. */
export function addedFields(value: object, known: readonly string[]): Fields {
  const added = Object.entries(value).filter(([name, held]) => !known.includes(name) && !isNothing(held))
  return Object.fromEntries(added)
}

/** `waiting [0x100000001 0x100000002], since 3`: each field by its name. */
export function formatFields(fields: Fields): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name} ${formatValue(value)}`)
    .join(', ')
}

/** The same by name, for formatting changes: a list is shown as its elements. */
export function showFields(fields: Fields): Readonly<Record<string, string | readonly string[]>> {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      Array.isArray(value) ? value.map(formatValue) : formatValue(value),
    ]),
  )
}

const isNothing = (value: unknown): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.length === 0)

/** Numbers beyond 32 bits are zxids; a transaction is its zxid and its write. */
function formatValue(value: unknown): string {
  if (typeof value === 'number' && value >= 2 ** 32) return `0x${value.toString(16)}`
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  if ('zxid' in value && 'request' in value) return `${formatValue(value.zxid)}=${String(value.request)}`
  return `{${formatFields(value as Fields)}}`
}
