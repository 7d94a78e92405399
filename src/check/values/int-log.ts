/** An append-only list of int32 triples, which grows by chunks without copying. `check --cluster` stores remote states in it. */

const width = 3
const chunkBits = 15
const recordsInChunk = 1 << chunkBits

export class IntLog {
  length = 0
  private chunks: Int32Array[] = []

  /** Adds a record, and returns its number. */
  push(first: number, second: number, third: number): number {
    const { length } = this
    if (length % recordsInChunk === 0) this.chunks.push(new Int32Array(recordsInChunk * width))
    const chunk = this.chunks[length >> chunkBits]!
    const at = (length & (recordsInChunk - 1)) * width
    chunk[at] = first
    chunk[at + 1] = second
    chunk[at + 2] = third
    return this.length++
  }

  get(record: number, field: number): number {
    return this.chunks[record >> chunkBits]![(record & (recordsInChunk - 1)) * width + field]!
  }

  /** All records, in order. */
  words(): Int32Array[] {
    return this.chunks.map((chunk, at) =>
      chunk.subarray(0, Math.min(recordsInChunk, this.length - at * recordsInChunk) * width),
    )
  }

  /** Adds the records of another log. */
  append(words: Int32Array): void {
    for (let at = 0; at < words.length; at += width) this.push(words[at]!, words[at + 1]!, words[at + 2]!)
  }
}
