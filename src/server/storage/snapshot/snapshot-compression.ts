/** The compression of a snapshot (`snapshot.compression.method`), by its file extension. */
import type { Compression } from '../../../base/platform/compression.js'
import { readSnappyStream, snappyBlocks, snappyHeader } from './snappy-stream.js'

/** `checked` is not compressed. */
export type CompressionMethod = 'checked' | 'gz' | 'snappy'

/** The file extension of a snapshot. */
export function suffixOf(method: CompressionMethod): string {
  return method === 'checked' ? '' : `.${method}`
}

/** The method in the name of a snapshot. */
export function methodOf(name: string): CompressionMethod {
  if (name.endsWith('.gz')) return 'gz'
  return name.endsWith('.snappy') ? 'snappy' : 'checked'
}

/** Compresses a snapshot piece by piece. */
export function* compressed(
  pieces: Iterable<Buffer>,
  method: CompressionMethod,
  compression: Compression,
): Generator<Buffer> {
  if (method === 'snappy') yield snappyHeader
  for (const piece of pieces) {
    if (method === 'checked') yield piece
    else yield method === 'gz' ? compression.gzip(piece) : snappyBlocks(piece, compression)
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
  const pieces = stored[Symbol.iterator]()
  const first = pieces.next()
  if (first.done === true) return
  const all = function* () {
    yield first.value
    yield* { [Symbol.iterator]: () => pieces }
  }
  yield* uncompressed(`snapshot${suffixOf(methodByContent(first.value))}`, all(), compression)
}

function methodByContent(bytes: Buffer): CompressionMethod {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return 'gz'
  return bytes[0] === snappyHeader[0] && bytes[1] === snappyHeader[1] ? 'snappy' : 'checked'
}
