/** The folders of stopped servers. */
import {
  createReadStream,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import { main as restore } from '../../../../src/cli/backup/restore-command.js'
import { backUpStopped, restoreStopped } from '../../../../src/server/io/disk/stopped-data.js'
import { fill, pathsOf, start } from '../../../support/data-directory.js'
import { temporaryFolder } from '../../../support/folders.js'

test('RESTORATION-41: members that have accepted different epochs are restored at the same zxid', async (t) => {
  const source = await start(temporaryFolder(t))
  const { file } = await source.backup.snapshot()
  await source.stop()
  const zxids = []
  for (const accepted of [3, 7, 999, 1000]) {
    const dataDir = temporaryFolder(t)
    const folder = join(dataDir, 'version-2')
    mkdirSync(folder)
    const epoch = (name: string) => join(folder, `${name}Epoch`)
    writeFileSync(epoch('accepted'), String(accepted))
    writeFileSync(epoch('current'), '2')
    const { zxid } = await restoreStopped(
      { dataDir, dataLogDir: null, logger: silent },
      createReadStream(file),
    )
    zxids.push(zxid)
    for (const name of ['accepted', 'current'])
      t.is(readFileSync(epoch(name), 'utf8'), String(zxid >> 32n), name)
  }
  t.is(new Set(zxids).size, 1)
  t.true(zxids[0]! >> 32n > 1000n)
})

/** Opens the file only if it is read. */
async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(file) as AsyncIterable<Uint8Array>
}

test('a second restoration needs the dataLogDir: its logs would continue from the same zxid', async (t) => {
  const [dataDir, dataLogDir] = [temporaryFolder(t), temporaryFolder(t)]
  await fill(dataDir, [['kept']], { dataLogDir })
  const named = { dataDir, dataLogDir, logger: silent }
  const unnamed = { ...named, dataLogDir: null }
  const file = await backUpStopped(named, temporaryFolder(t))
  await restoreStopped(unnamed, chunksOf(file))
  await fill(dataDir, [['later']], { dataLogDir })
  await t.throwsAsync(restoreStopped(unnamed, chunksOf(file)), { message: /Name its dataLogDir/ })
  await restoreStopped(named, chunksOf(file))
  const server = await start(dataDir, { dataLogDir })
  t.deepEqual(pathsOf(server), ['/kept'])
  await server.stop()
})

test('a restoration refuses a dataDir and a dataLogDir that are swapped', async (t) => {
  const [dataDir, dataLogDir] = [temporaryFolder(t), temporaryFolder(t)]
  await fill(dataDir, [['a']], { dataLogDir })
  const file = await backUpStopped({ dataDir, dataLogDir, logger: silent }, temporaryFolder(t))
  const swapped = { dataDir: dataLogDir, dataLogDir: dataDir, logger: silent }
  await t.throwsAsync(restoreStopped(swapped, chunksOf(file)), { message: /Swap the two keys/ })
})

test('a link to version-2 is no new dataDir', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [['a']])
  const file = await backUpStopped({ dataDir, dataLogDir: null, logger: silent }, temporaryFolder(t))
  const link = join(temporaryFolder(t), 'data')
  symlinkSync(join(dataDir, 'version-2'), link, 'junction')
  await t.throwsAsync(restore([file, link, '--new']), { message: /Did you mean/ })
})

test('a backup refuses logs that end before the newest snapshot', async (t) => {
  const [dataDir, elsewhere] = [temporaryFolder(t), temporaryFolder(t)]
  await fill(dataDir, [['a'], ['b', 'c', 'd', 'e']], { snapCount: 2 })
  const folder = join(dataDir, 'version-2')
  const [, ...later] = readdirSync(folder)
    .filter((name) => name.startsWith('log.'))
    .sort()
  for (const name of later) renameSync(join(folder, name), join(elsewhere, name))
  const data = { dataDir, dataLogDir: null, logger: silent }
  const into = temporaryFolder(t)
  await t.throwsAsync(backUpStopped(data, into), {
    message: /its logs end at zxid .*Name the server's dataLogDir/,
  })
  await t.notThrowsAsync(backUpStopped(data, into, true))
})
