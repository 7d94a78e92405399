/** Deep equality of plain data, bytes, maps and sets. */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (Array.isArray(a) || a instanceof Uint8Array) {
    const one: ArrayLike<unknown> = a
    const other = b as ArrayLike<unknown>
    return one.length === other.length && Array.from(one).every((each, at) => isSameValue(each, other[at]))
  }
  if (a instanceof Set)
    return a.size === (b as typeof a).size && [...a].every((each) => (b as typeof a).has(each))
  if (a instanceof Map)
    return (
      a.size === (b as typeof a).size &&
      [...a].every(([key, value]) => (b as typeof a).has(key) && isSameValue(value, (b as typeof a).get(key)))
    )
  const keys = Object.keys(a)
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isSameValue(a[key as never], b[key as never]))
  )
}
