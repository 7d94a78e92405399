/**
 * The model checker's queue of states to expand. A state is a row of `slots` integers. Rows are stored in chunks, which are
 * freed after use.
 */

const rowsInChunk = 1024

/** A queue of rows. New ones go to the end; they are read from the front, or taken away from the end. */
export class StateQueue {
  length = 0
  private chunks: Int32Array[] = []
  /** The number of rows of the first chunk that are already consumed. */
  private read = 0

  constructor(private readonly slots: number) {}

  push(row: Int32Array): void {
    const end = this.read + this.length
    const chunk = Math.floor(end / rowsInChunk)
    if (chunk === this.chunks.length) this.chunks.push(new Int32Array(rowsInChunk * this.slots))
    const rows = this.chunks[chunk]!
    const offset = (end % rowsInChunk) * this.slots
    // For so few ints a loop is faster than `set`.
    for (let slot = 0; slot < this.slots; slot++) rows[offset + slot] = row[slot]!
    this.length++
  }

  /** Hands the first row to `use`, which may not keep it, and drops it. */
  shift(use: (rows: Int32Array, offset: number) => void): void {
    const chunk = this.chunks[0]!
    use(chunk, this.read * this.slots)
    this.length--
    if (++this.read < rowsInChunk) return
    this.read = 0
    this.chunks.shift()
  }

  /** Removes up to `count` rows from the end, and returns them as one array. */
  takeLast(count: number): Int32Array {
    const taken = Math.min(count, this.length)
    const rows = this.copy(this.length - taken, taken)
    this.length -= taken
    this.chunks.length = Math.ceil((this.read + this.length) / rowsInChunk)
    if (this.length === 0) this.read = this.chunks.length = 0
    return rows
  }

  /** Copies `count` rows. `from` counts from the front of the queue. */
  copy(from: number, count: number): Int32Array {
    const rows = new Int32Array(count * this.slots)
    for (let row = 0; row < count; row++) {
      const at = this.read + from + row
      const offset = (at % rowsInChunk) * this.slots
      const chunk = this.chunks[Math.floor(at / rowsInChunk)]!
      rows.set(chunk.subarray(offset, offset + this.slots), row * this.slots)
    }
    return rows
  }
}
