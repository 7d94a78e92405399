/** Structural equality of plain values: primitives, bytes, arrays and records. */
export function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  const fields = Object.entries(one)
  return (
    fields.length === Object.keys(other).length &&
    fields.every(([key, value]) => isEqual(value, (other as Record<string, unknown>)[key]))
  )
}
