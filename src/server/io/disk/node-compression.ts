/** Compresses snapshots with Node's zlib and the snappy package, which is loaded on first use. */
import { createRequire } from 'node:module'
import { crc32, gzipSync, constants, createGunzip, gunzipSync } from 'node:zlib'
import type * as SnappyModule from 'snappy'
import { outsideHeap } from '../../../base/collections/copy-bytes.js'
import type { Compression } from '../../../base/platform/compression.js'

type Snappy = typeof SnappyModule

let loaded: Snappy | undefined

function snappy(): Snappy {
  loaded ??= createRequire(import.meta.url)('snappy') as Snappy
  return loaded
}

export const nodeCompression: Compression = {
  gzip: (bytes) => gzipSync(bytes),
  gunzip: gunzipChunks,
  compressBlock: (bytes) => snappy().compressSync(Buffer.from(bytes)),
  crc32: (bytes, checksum) => crc32(outsideHeap(bytes), checksum),
  uncompressBlock: (bytes) => Buffer.from(snappy().uncompressSync(Buffer.from(bytes))),
}

/** Undocumented parts of the result of `createGunzip`. */
interface Engine {
  _handle: { close(): void } | null
  _processChunk?(bytes: Buffer, flush: number): Buffer
  removeAllListeners(event: 'error'): void
}

/**
 * Decompresses gzip synchronously in chunks. Node only offers that for whole files, so this uses its internal step, as npm's
 * archive reader does.
 */
export function* gunzipChunks(chunks: Iterable<Buffer>): Generator<Buffer> {
  const engine = createGunzip({ chunkSize: 1 << 18 }) as unknown as Engine
  const handle = engine._handle
  if (engine._processChunk === undefined || handle === null) {
    // Fallback if Node lacks these internals: decompresses the whole file in memory.
    yield gunzipSync(Buffer.concat(Array.from(chunks, (chunk) => Buffer.from(chunk))))
    return
  }
  const { close } = handle
  handle.close = () => {}
  try {
    for (const chunk of chunks) {
      // Copies the result, because the engine reuses its buffer.
      const bytes = Buffer.from(engine._processChunk(chunk, constants.Z_SYNC_FLUSH))
      // `_processChunk` closes its handle (disabled above), clears it, and leaves an error listener behind.
      engine._handle = handle
      engine.removeAllListeners('error')
      if (bytes.length > 0) yield bytes
    }
  } finally {
    handle.close = close
    handle.close()
  }
}
