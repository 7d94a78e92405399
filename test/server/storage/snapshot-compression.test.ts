/** Snapshots with gz, snappy and unknown compression. */
import { readdirSync, readFileSync, renameSync, rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as fc from 'fast-check'
import { nodeCompression } from '../../../src/server/io/disk/node-compression.js'
import {
  readSnappyStream,
  snappyBlocks,
  snappyHeader,
  uncompressedByContent,
} from '../../../src/server/storage/snapshot/snapshot-compression.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import { readSnapshot, snapshotChunks } from '../../../src/server/storage/snapshot/read-snapshot.js'
import { saveSnapshot } from '../../../src/server/storage/snapshot/snapshot-file.js'
import { isReadableSnapshot } from '../../../src/server/storage/purge.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { create, filesOf, pathsOf, refused, start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'
import { serveFor } from '../../support/server.js'

const names = Array.from({ length: 60 }, (_, at) => `node-${at}`)

/** A data directory whose only complete snapshot is compressed, without the logs before it. */
async function compressedOnly(t: ExecutionContext, method: 'gz' | 'snappy'): Promise<string> {
  const dataDir = temporaryFolder(t)
  const server = await start(dataDir, { snapshotCompression: method, snapCount: 20 })
  await create(server, names)
  await server.stop()
  const snapshots = filesOf('snapshot', dataDir)
  const last = snapshots.at(-1)!
  t.true(last.endsWith(`.${method}`), snapshots.join())
  for (const file of snapshots.slice(0, -1)) rmSync(file)
  return dataDir
}

for (const method of ['gz', 'snappy'] as const) {
  test(`ZOOKEEPER-3179: a start reads the snapshot that was written with ${method}`, async (t) => {
    const dataDir = await compressedOnly(t, method)
    const server = await start(dataDir)
    t.teardown(() => server.kill())
    t.deepEqual(pathsOf(server), names.map((name) => `/${name}`).sort())
  })

  test(`ZOOKEEPER-3179: a cut snapshot in ${method} is not readable, and is not passed over in silence`, async (t) => {
    const dataDir = await compressedOnly(t, method)
    const [file] = filesOf('snapshot', dataDir)
    const check = { disk: new FileDisk(), clock: new SystemClock(), compression: nodeCompression }
    t.true(await isReadableSnapshot(check, file!))
    truncateSync(file!, readFileSync(file!).length - 20)
    t.false(await isReadableSnapshot(check, file!))
    t.regex(await refused(t, dataDir), /no readable snapshot/)
  })
}

test('a snapshot with unknown compression is reported in a warning', async (t) => {
  const dataDir = temporaryFolder(t)
  const server = await start(dataDir, { snapCount: 20 })
  await create(server, names)
  await server.stop()
  const version = join(dataDir, 'version-2')
  const newest = filesOf('snapshot', dataDir).at(-1)!
  renameSync(newest, `${newest}.zst`)
  const { lines } = await serveFor(t, { dataDir })
  const told = lines.filter(({ message }) => message.includes('its file extension is unknown'))
  t.deepEqual(
    told.map(({ fields }) => fields['file']),
    [`${newest}.zst`],
  )
  t.true(readdirSync(version).some((name) => name.endsWith('.zst')))
})

test('a snappy stream restores its input, however it is split', async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 70_000 }), { maxLength: 4 }), (chunks) => {
      const stored = [
        snappyHeader,
        ...chunks.map((chunk) => snappyBlocks(Buffer.from(chunk), nodeCompression)),
      ]
      const read = [...readSnappyStream(stored, nodeCompression)]
      t.true(Buffer.concat(read).equals(Buffer.concat(chunks)))
    }),
    { numRuns: 30 },
  )
  for (const bad of [Buffer.from('no stream'), Buffer.concat([snappyHeader, Buffer.from([0, 0, 0, 9, 1])])])
    t.throws(() => [...readSnappyStream([bad], nodeCompression)])
})

for (const method of ['checked', 'gz', 'snappy'] as const)
  test(`BROADCAST-58: a snapshot in ${method} has no write after the zxid of its name`, async (t) => {
    const [disk, tree] = [new FileDisk(), new DataTree()]
    const place = {
      disk,
      clock: new SystemClock(),
      compression: nodeCompression,
      method,
      folder: temporaryFolder(t),
    }
    const saved = saveSnapshot(place, tree, [])
    const header = { clientId: 1n, cxid: 1, zxid: 1n, time: 0, type: 5 }
    tree.apply({ header, txn: { op: 'setData', path: '/', data: null, version: 1 } }, () => {})
    t.is(
      readSnapshot(
        snapshotChunks(disk, (await saved)!, nodeCompression),
        { extendedTypes: false },
        0n,
      ).tree.get('/')!.mzxid,
      0n,
    )
  })

test('a reader that gives up at the first chunk closes the file', (t) => {
  let isOpen = true
  function* file() {
    try {
      yield* [Buffer.from('not a'), Buffer.from('snapshot')]
    } finally {
      isOpen = false
    }
  }
  const [first] = uncompressedByContent(file(), nodeCompression)
  t.is(String(first), 'not a')
  t.false(isOpen)
})
