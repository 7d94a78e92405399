/** The checksum of logs and snapshots is the one that zlib appends to its streams. */
// runner: computes
import { deflateSync } from 'node:zlib'
import test from 'ava'
import * as fc from 'fast-check'
import { adler32 } from '../../../src/server/storage/adler32.js'

const byZlib = (bytes: Uint8Array): number => deflateSync(bytes).subarray(-4).readUInt32BE()

test('FILES-31: Adler-32 equals zlib’s, in any two parts, and where its sums are largest', async (t) => {
  const inParts = (bytes: Uint8Array, cut: number) =>
    adler32(bytes, cut, bytes.length, adler32(bytes, 0, cut))
  await fc.assert(
    fc.property(fc.uint8Array({ size: 'medium' }), fc.nat(), (bytes, at) => {
      t.is(inParts(bytes, at % (bytes.length + 1)), byZlib(bytes))
    }),
  )
  const largest = Buffer.alloc(1_000_003, 0xff)
  t.is(inParts(largest, 257), byZlib(largest))
})
