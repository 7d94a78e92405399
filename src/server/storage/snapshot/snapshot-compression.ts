/** The compression of a snapshot (`snapshot.compression.method`), by its file extension. */
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import type { Compression } from '../../../base/platform/compression.js'

/** `checked` is not compressed. */
export type CompressionMethod = 'checked' | 'gz' | 'snappy'

/** The file extension of a snapshot. */
export function suffixOf(method: CompressionMethod): string {
  return method === 'checked' ? '' : `.${method}`
}

/** The method in the name of a snapshot. */
function methodOf(name: string): CompressionMethod {
  if (name.endsWith('.gz')) return 'gz'
  return name.endsWith('.snappy') ? 'snappy' : 'checked'
}

/** Compresses a snapshot chunk by chunk. It yields nothing before the first chunk, which freezes the tree (BROADCAST-58). */
export function* compressed(
  chunks: Iterable<Buffer>,
  method: CompressionMethod,
  compression: Compression,
): Generator<Buffer> {
  let isFirst = true
  for (const chunk of chunks) {
    if (isFirst && method === 'snappy') yield snappyHeader
    isFirst = false
    if (method === 'checked') yield chunk
    else yield method === 'gz' ? compression.gzip(chunk) : snappyBlocks(chunk, compression)
  }
}

/** Decompresses a snapshot by its file extension. Throws for invalid bytes. */
export function uncompressed(
  name: string,
  stored: Iterable<Buffer>,
  compression: Compression,
): Iterable<Buffer> {
  switch (methodOf(name)) {
    case 'checked':
      return stored
    case 'gz':
      return compression.gunzip(stored)
    case 'snappy':
      return readSnappyStream(stored, compression)
  }
}

/** Decompresses a snapshot whose name tells nothing, by its first bytes. Throws for invalid bytes. */
export function* uncompressedByContent(
  stored: Iterable<Buffer>,
  compression: Compression,
): Generator<Buffer> {
  const chunks = stored[Symbol.iterator]()
  const first = chunks.next()
  if (first.done === true) return
  const all = function* () {
    yield first.value
    yield* { [Symbol.iterator]: () => chunks }
  }
  try {
    yield* uncompressed(`snapshot${suffixOf(methodByContent(first.value))}`, all(), compression)
  } finally {
    // A reader that gives up within the first chunk would leave the file open, and Windows can't delete an open file.
    chunks.return?.()
  }
}

function methodByContent(bytes: Buffer): CompressionMethod {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return 'gz'
  return bytes[0] === snappyHeader[0] && bytes[1] === snappyHeader[1] ? 'snappy' : 'checked'
}

// FILES-48: the stream format of snappy-java, in which Apache writes snapshots. It is not snappy's own framing format.

/** The header is 0x82 `SNAPPY` 0, then two versions of 4 bytes: the format's, and the oldest that can read it. */
const magic = Buffer.from([0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0])
export const snappyHeader = Buffer.concat([magic, Buffer.from([0, 0, 0, 1, 0, 0, 0, 1])])
/** Uncompressed bytes of a block, as snappy-java makes them. */
const blockSize = 32 * 1024

/** Compresses bytes to blocks of a stream, without its header. */
export function snappyBlocks(bytes: Buffer, { compressBlock }: Compression): Buffer {
  const parts: Buffer[] = []
  for (let at = 0; at < bytes.length; at += blockSize) {
    const block = compressBlock(bytes.subarray(at, at + blockSize))
    const length = Buffer.alloc(4)
    length.writeInt32BE(block.length)
    parts.push(length, block)
  }
  return Buffer.concat(parts)
}

/** Decompresses a stream in chunks. Throws for an invalid or truncated one. */
export function* readSnappyStream(
  stored: Iterable<Buffer>,
  { uncompressBlock }: Compression,
): Generator<Buffer> {
  let bytes: Buffer = Buffer.alloc(0)
  let hasBegun = false
  for (const chunk of stored) {
    bytes = Buffer.concat([bytes, chunk])
    let at = 0
    if (!hasBegun) {
      if (bytes.length < snappyHeader.length) continue
      if (!equalBytes(bytes.subarray(0, magic.length), magic)) break
      hasBegun = true
      at = snappyHeader.length
    }
    const blocks: Buffer[] = []
    for (let end = endOfBlock(bytes, at); end <= bytes.length; end = endOfBlock(bytes, at)) {
      blocks.push(uncompressBlock(bytes.subarray(at + 4, end)))
      at = end
    }
    bytes = bytes.subarray(at)
    if (blocks.length > 0) yield Buffer.concat(blocks)
  }
  if (!hasBegun) throw new Error('it does not begin as a snappy stream does')
  if (bytes.length > 0) throw new Error('its snappy stream is cut')
}

/** The end of the block that begins here; Infinity while its length is incomplete. */
function endOfBlock(bytes: Buffer, at: number): number {
  if (at + 4 > bytes.length) return Infinity
  const length = bytes.readInt32BE(at)
  if (length < 0) throw new Error(`its snappy stream has a block of length ${length}`)
  return at + 4 + length
}
