/** Files of more than 2 GiB are read in chunks. */
import { closeSync, openSync, statSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { gunzipChunks, nodeCompression } from '../../../src/server/io/disk/node-compression.js'
import { outsideOf } from '../../../src/server/io/server.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { Server } from '../../../src/server/server.js'
import { logHeaderSize } from '../../../src/server/storage/log/log-format.js'
import { nextRecord } from '../../../src/server/storage/log/log-reader.js'
import { purge } from '../../../src/server/storage/purge.js'
import { snapshotChunks } from '../../../src/server/storage/snapshot/read-snapshot.js'
import { create, filesOf, pathsOf, start } from '../../support/data-directory.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { logOf } from '../../support/log-files.js'

const large = 2 ** 31 + 100_000

/** Writes bytes at an offset, with a sparse gap before them. */
function plant(file: string, bytes: Buffer, at: number): void {
  const fd = openSync(file, 'r+')
  writeSync(fd, bytes, 0, bytes.length, at)
  closeSync(fd)
}

test('a record after 2 GiB is found, also across two windows', (t) => {
  const file = join(temporaryFolder(t), 'log')
  const record = logOf([7n]).subarray(logHeaderSize)
  writeFileSync(file, '')
  plant(file, record, large)
  const log = new FileDisk().open(file)
  for (const before of [50_000, 2 ** 20 - 5, 2 ** 20 + 5])
    t.is(nextRecord(log, statSync(file).size, large - before), large, `${before}`)
  log.close()
})

/** A disk that rejects reading large files as a whole. */
class ChunksOnly extends FileDisk {
  override read(file: string): Buffer {
    if (statSync(file).size > 100) throw new Error(`${file} is read whole`)
    return super.read(file)
  }
}

for (const snapshotCompression of ['checked', 'gz', 'snappy'] as const)
  test(`a start and a purge read no file whole: ${snapshotCompression}`, async (t) => {
    const dataDir = temporaryFolder(t)
    const settings = { snapshotCompression, snapCount: 4 }
    const first = await start(dataDir, settings)
    await create(first, ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'])
    await first.stop()
    const snapshots = filesOf('snapshot', dataDir)
    const config = { ...defaultConfig(), ...settings, dataDir, clientPort: 0 }
    const outside = { ...outsideOf(config), disk: new ChunksOnly() }
    const server = new Server(outside, { config, logger: silent })
    await server.start()
    t.is(pathsOf(server).length, 8)
    await server.stop()
    const version = join(dataDir, 'version-2')
    const folders = { snapshots: version, logs: version }
    const { removed: gone, unreadable } = await purge({ ...outside, folders, keep: 1 })
    t.deepEqual(unreadable, [])
    t.true(gone.length >= snapshots.length - 1)
  })

test('gzip’s members are read however a file is cut into chunks', (t) => {
  const texts = ['one', 'two'.repeat(100_000), '', 'three']
  const file = Buffer.concat(texts.map((text) => gzipSync(text)))
  for (const size of [1, 7, 100, file.length - 1, file.length]) {
    const chunks = Array.from({ length: Math.ceil(file.length / size) }, (_, i) =>
      file.subarray(i * size, (i + 1) * size),
    )
    t.is(Buffer.concat([...gunzipChunks(chunks)]).toString(), texts.join(''), `${size} bytes each`)
  }
  const cut = Buffer.concat([...gunzipChunks([gzipSync('x'.repeat(1000)).subarray(0, 12)])])
  t.true(cut.length < 1000)
  t.throws(() => [...gunzipChunks([Buffer.from('this is no gzip')])])
  const ends = temporaryFile(t, 'empty', '')
  t.deepEqual([...snapshotChunks(new FileDisk(), ends, nodeCompression)], [])
})
