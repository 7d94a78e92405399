/** Compression and checksums of snapshots, as an interface. */
export interface Compression {
  /** One gzip member. A file may have several of them. */
  gzip(bytes: Uint8Array): Buffer
  /** The content of all members, in chunks. A truncated file ends early. */
  gunzip(chunks: Iterable<Buffer>): Iterable<Buffer>
  /** One block of raw snappy, without a frame. */
  compressBlock(bytes: Uint8Array): Buffer
  uncompressBlock(bytes: Uint8Array): Buffer
  /** CRC-32, continued from the checksum of earlier bytes, which begins as 0. Optional: there is a slower one. */
  crc32?(bytes: Uint8Array, checksum: number): number
}
