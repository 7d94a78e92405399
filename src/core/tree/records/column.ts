/** A growable `Int32Array` with one value for each znode id. The tree stores links and sizes in such columns (a struct of arrays). */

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
