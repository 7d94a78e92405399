/** CRC-32 as zlib has it, for short inputs: a call into zlib takes longer than these few steps. */

/** Continues a checksum over more bytes; it begins as 0. */
export type Crc32 = (bytes: Uint8Array, checksum: number) => number

/** The platform's function, or else that of this file. */
export const crc32Of = ({ crc32 }: { readonly crc32?: Crc32 | undefined }): Crc32 =>
  crc32 ?? ((bytes, before) => shortCrc32(bytes, 0, bytes.length, before))

/** Eight tables of 256, for eight bytes at a time. */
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

/** Continues a checksum over a part of the bytes. */
export function shortCrc32(bytes: Uint8Array, start: number, end: number, checksum: number): number {
  let crc = ~checksum
  let at = start
  for (; at + 8 <= end; at += 8) {
    crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    crc =
      tables[0x700 + (crc & 255)]! ^
      tables[0x600 + ((crc >>> 8) & 255)]! ^
      tables[0x500 + ((crc >>> 16) & 255)]! ^
      tables[0x400 + (crc >>> 24)]! ^
      tables[0x300 + bytes[at + 4]!]! ^
      tables[0x200 + bytes[at + 5]!]! ^
      tables[0x100 + bytes[at + 6]!]! ^
      tables[bytes[at + 7]!]!
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ tables[(crc ^ bytes[at]!) & 255]!
  return ~crc >>> 0
}
