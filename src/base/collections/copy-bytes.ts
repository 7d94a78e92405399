/** Copies bytes without making an object: a `subarray` costs more than the copy of a few dozen bytes. */

/** Bytes from which the system's copy is quicker. */
const many = 192

export function copyBytes(from: DataView, start: number, length: number, to: DataView, at: number): void {
  if (length >= many) {
    const bytes = new Uint8Array(from.buffer, from.byteOffset + start, length)
    new Uint8Array(to.buffer, to.byteOffset + at, length).set(bytes)
    return
  }
  let done = 0
  for (; done + 4 <= length; done += 4) to.setInt32(at + done, from.getInt32(start + done, true), true)
  for (; done < length; done++) to.setUint8(at + done, from.getUint8(start + done))
}

/** V8 keeps a new buffer of up to this many bytes inside its heap. */
const maxInHeap = 64

/**
 * Makes a buffer safe for Node's native functions: `copy`, `write`, `equals`, `compare`, `indexOf`, `crc32` and the like.
 *
 * They move a short buffer out of V8's heap. That can start a garbage collection, at which optimized code aborts on Node 26.15
 * (nodejs/node#66870). Reading `buffer` moves it safely, so `viewOf` and `subarray` have the same effect.
 */
export function outsideHeap<Bytes extends Uint8Array>(bytes: Bytes): Bytes {
  if (bytes.length <= maxInHeap) void bytes.buffer
  return bytes
}

/** A safe `Buffer.equals`. */
export function equalBytes(one: Uint8Array, other: Uint8Array): boolean {
  // oxlint-disable-next-line layering/no-buffer-abort
  return Buffer.compare(outsideHeap(one), outsideHeap(other)) === 0
}

/** A safe `Buffer.copy` between two buffers, for a range that fits both. A long range proves that both are outside the heap. */
export function copyRange(from: Buffer, start: number, length: number, to: Uint8Array, at: number): void {
  // oxlint-disable-next-line layering/no-buffer-abort
  if (length > maxInHeap) from.copy(to, at, start, start + length)
  else for (let done = 0; done < length; done++) to[at + done] = from[start + done]!
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

/** Unlike `instanceof`, this also recognizes a Buffer where `Uint8Array` is another context's, as under jsdom. */
export const isBytes = (value: unknown): value is Uint8Array =>
  ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === 'Uint8Array'
