/** A column has an integer for each znode, at the znode's id. */

/** In place of an id. */
export const none = -1

export const newColumn = (): Int32Array => new Int32Array(16)

/** @returns the column, or a larger copy of it if it has no place for the id */
export function withPlace(column: Int32Array, id: number): Int32Array {
  if (id < column.length) return column
  const larger = new Int32Array(2 * id)
  larger.set(column)
  return larger
}
