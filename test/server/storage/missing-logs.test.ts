/** A server whose logs are missing refuses to start, and one that has none yet starts. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { create, filesOf, fill, pathsOf, refused, start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'

const names = Array.from({ length: 30 }, (_, at) => `n${at}`)

/** A server with a `dataLogDir` has written the znodes, and stopped. Its disk for logs is then unmounted. */
async function unmounted(t: ExecutionContext, written = ['a'], config = {}) {
  const [dataDir, dataLogDir] = [temporaryFolder(t), join(temporaryFolder(t), 'logs')]
  await fill(dataDir, [written], { dataLogDir, ...config })
  renameSync(dataLogDir, `${dataLogDir}.away`)
  mkdirSync(dataLogDir)
  return { dataDir, dataLogDir, logs: join(dataLogDir, 'version-2') }
}

async function pathsAtStart(dataDir: string, config = {}) {
  const server = await start(dataDir, config)
  await server.stop()
  return pathsOf(server)
}

const removeMarker = (dataDir: string) => rmSync(join(dataDir, 'version-2/usesLogDir'))

test('SERVICE-78: an empty dataLogDir is refused at each start, until its disk is back', async (t) => {
  const { dataDir, dataLogDir, logs } = await unmounted(t)
  t.regex(await refused(t, dataDir, { dataLogDir }), /there is no log here.*Mount the disk/)
  t.deepEqual(readdirSync(dataLogDir), [])
  mkdirSync(logs)
  t.regex(await refused(t, dataDir, { dataLogDir }), /there is no log here/)
  t.regex(await refused(t, dataDir), /there is no log here/, 'zoo.cfg has lost its line dataLogDir')
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir: `${dataLogDir}.away` }), ['/a'])
})

test('SERVICE-78: the file that the refusal names lets a server start with its snapshots alone', async (t) => {
  const { dataDir, dataLogDir, logs } = await unmounted(t)
  t.regex(await refused(t, dataDir, { dataLogDir }), /touch .*isLogDir/)
  mkdirSync(logs)
  writeFileSync(join(logs, 'isLogDir'), '')
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir }), [])
})

test('SERVICE-78: a server that has logged nothing yet starts again', async (t) => {
  const [dataDir, dataLogDir] = [temporaryFolder(t), temporaryFolder(t)]
  await pathsAtStart(dataDir, { dataLogDir })
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir }), [])
})

test('SERVICE-78: without markers, as from Apache, a missing folder or several snapshots show the loss', async (t) => {
  const first = await unmounted(t)
  removeMarker(first.dataDir)
  t.regex(await refused(t, first.dataDir, { dataLogDir: first.dataLogDir }), /there is no log here/)
  mkdirSync(first.logs)
  t.deepEqual(await pathsAtStart(first.dataDir, { dataLogDir: first.dataLogDir }), [])

  const { dataDir, dataLogDir, logs } = await unmounted(t, names, { snapCount: 10 })
  removeMarker(dataDir)
  mkdirSync(logs)
  t.regex(await refused(t, dataDir, { dataLogDir }), /there is no log here/)
})

test('SERVICE-78: a single snapshot that was copied into a directory is a backup, and opens', async (t) => {
  const source = await unmounted(t, names, { snapCount: 10 })
  for (const file of filesOf('snapshot', source.dataDir).slice(0, -1)) rmSync(file)
  removeMarker(source.dataDir)
  t.true((await pathsAtStart(source.dataDir, { dataLogDir: source.dataLogDir })).length > 10)
})

test('SERVICE-78: logs that have moved to the snapshots need no dataLogDir', async (t) => {
  const { dataDir, dataLogDir } = await unmounted(t)
  renameSync(join(`${dataLogDir}.away`, 'version-2/log.1'), join(dataDir, 'version-2/log.1'))
  const server = await start(dataDir)
  await create(server, ['b'])
  await server.stop()
  t.deepEqual(pathsOf(server), ['/a', '/b'])
  t.false(existsSync(join(dataDir, 'version-2/usesLogDir')))
})
