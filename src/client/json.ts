/** Adds a hidden `toJSON` to the client's results, because `JSON.stringify` throws on their bigints. */

/** Decimal text keeps all digits. */
function toJSON(this: object): object {
  const entries = Object.entries(this) as [string, unknown][]
  return Object.fromEntries(
    entries.map(([name, value]) => [name, typeof value === 'bigint' ? String(value) : value]),
  )
}

/** Comparisons and copies don't see it, since it isn't enumerable. */
const hidden = { value: toJSON }

export function withJson<Value extends object>(value: Value): Value {
  return Object.defineProperty(value, 'toJSON', hidden)
}
