/** Deep equality of plain data, bytes, maps and sets. */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (Array.isArray(a) || a instanceof Uint8Array) return haveSameItems(a, b as ArrayLike<unknown>)
  if (a instanceof Set)
    return a.size === (b as typeof a).size && [...a].every((each) => (b as typeof a).has(each))
  if (a instanceof Map)
    return (
      a.size === (b as typeof a).size &&
      [...a].every(([key, value]) => (b as typeof a).has(key) && isSameValue(value, (b as typeof a).get(key)))
    )
  return haveSameFields(a, b)
}

// The checker compares each step of a variant several times, so these two use plain loops.
function haveSameItems(a: ArrayLike<unknown>, b: ArrayLike<unknown>): boolean {
  if (a.length !== b.length) return false
  for (let at = 0; at < a.length; at++) if (!isSameValue(a[at], b[at])) return false
  return true
}

function haveSameFields(a: object, b: object): boolean {
  const keys = Object.keys(a)
  const others = Object.keys(b)
  if (keys.length !== others.length) return false
  for (let at = 0; at < keys.length; at++) {
    const key = keys[at] as never
    if ((key !== others[at] && !Object.hasOwn(b, key)) || !isSameValue(a[key], b[key])) return false
  }
  return true
}
