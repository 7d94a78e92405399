/** CRC-32 in JavaScript, with zlib's results. For short inputs, it is faster than a native call. */
import { viewOf } from '../../../base/collections/copy-bytes.js'

/** Continues a checksum over more bytes; it begins as 0. */
export type Crc32 = (bytes: Uint8Array, checksum: number) => number

/** The platform's function, or else that of this file. */
export const crc32Of = ({ crc32 }: { readonly crc32?: Crc32 | undefined }): Crc32 =>
  crc32 ?? ((bytes, before) => shortCrc32(viewOf(bytes), 0, bytes.length, before) >>> 0)

/**
 * Slicing-by-8: table k, at `k * 0x100`, has the CRC of each byte followed by k zeros. 0xedb88320 is the reflected polynomial.
 */
const tables = makeTables()

function makeTables(): Int32Array {
  const made = new Int32Array(8 * 256)
  for (let byte = 0; byte < 256; byte++) {
    let value = byte
    for (let bit = 0; bit < 8; bit++) value = (value & 1) === 1 ? (value >>> 1) ^ 0xedb8_8320 : value >>> 1
    made[byte] = value
  }
  for (let at = 256; at < made.length; at++) {
    const before = made[at - 256]!
    made[at] = (before >>> 8) ^ made[before & 255]!
  }
  return made
}

/** Continues a checksum over a part of the bytes. @returns a signed number */
export function shortCrc32(words: DataView, start: number, end: number, checksum: number): number {
  let crc = ~checksum
  let at = start
  for (; at + 8 <= end; at += 8) {
    const first = crc ^ words.getInt32(at, true)
    const second = words.getInt32(at + 4, true)
    crc =
      tables[0x700 + (first & 255)]! ^
      tables[0x600 + ((first >>> 8) & 255)]! ^
      tables[0x500 + ((first >>> 16) & 255)]! ^
      tables[0x400 + (first >>> 24)]! ^
      tables[0x300 + (second & 255)]! ^
      tables[0x200 + ((second >>> 8) & 255)]! ^
      tables[0x100 + ((second >>> 16) & 255)]! ^
      tables[second >>> 24]!
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ tables[(crc ^ words.getUint8(at)) & 255]!
  return ~crc
}
