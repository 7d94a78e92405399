/**
 * Adler-32, the checksum of log records and snapshots.
 *
 * For each byte, `a += byte` and `b += a`, both modulo `base`. The checksum is `b << 16 | a`.
 */
import { viewOf } from '../../base/collections/copy-bytes.js'

const base = 65_521
/** The number of bytes whose sums stay below 2^31 without reduction: at most 3,854, in steps of 4. */
const stride = 3_848

/** Continues a checksum over more bytes; a checksum begins as 1. */
export function adler32(bytes: Uint8Array, start = 0, end = bytes.length, checksum = 1): number {
  return adler32Of(viewOf(bytes), start, end, checksum)
}

/** The same for callers that have a view: making one takes as long as the checksum of a short record. */
export function adler32Of(words: DataView, start: number, end: number, checksum = 1): number {
  let a = checksum & 0xffff
  let b = checksum >>> 16
  let at = start
  while (at < end) {
    const stop = Math.min(at + stride, end)
    for (; at + 4 <= stop; at += 4) {
      // Four bytes w, x, y, z at once add 4a + 4w + 3x + 2y + z to b. `even` has w and y in its two halves, so the high half of
      // its product with 0x0004_0002 is 4w + 2y. `odd` gives 3x + z likewise.
      const word = words.getInt32(at, true)
      const even = word & 0x00ff_00ff
      const odd = (word >>> 8) & 0x00ff_00ff
      b = (b + (a << 2) + ((Math.imul(even, 0x0004_0002) + Math.imul(odd, 0x0003_0001)) >>> 16)) | 0
      a = (a + (Math.imul(even + odd, 0x0001_0001) >>> 16)) | 0
    }
    while (at < stop) {
      a += words.getUint8(at++)
      b += a
    }
    a %= base
    b %= base
  }
  return ((b << 16) | a) >>> 0
}
