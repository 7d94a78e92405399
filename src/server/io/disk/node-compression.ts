/** Compresses snapshots with Node's zlib and the snappy package, which is loaded on first use. */
import { createRequire } from 'node:module'
import type * as SnappyModule from 'snappy'
import { crc32, gzipSync } from 'node:zlib'
import type { Compression } from '../../../base/platform/compression.js'
import { gunzipPieces } from './gunzip-pieces.js'

type Snappy = typeof SnappyModule

let loaded: Snappy | undefined

function snappy(): Snappy {
  loaded ??= createRequire(import.meta.url)('snappy') as Snappy
  return loaded
}

export const nodeCompression: Compression = {
  gzip: (bytes) => gzipSync(bytes),
  gunzip: gunzipPieces,
  compressBlock: (bytes) => snappy().compressSync(Buffer.from(bytes)),
  crc32: (bytes, checksum) => crc32(bytes, checksum),
  uncompressBlock: (bytes) => Buffer.from(snappy().uncompressSync(Buffer.from(bytes))),
}
