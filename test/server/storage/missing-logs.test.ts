/** A server whose logs are missing refuses to start, and one that has none yet starts. */
import { execSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { parseHistoryFile } from '../../../src/server/storage/history-file.js'
import { create, filesOf, fill, pathsOf, refused, start, threeLogs } from '../../support/data-directory.js'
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

/** Leaves the files that Apache's server would have written. */
function removeOwnFiles(dataDir: string): void {
  for (const name of ['history', 'committed', 'sessionIds']) rmSync(join(dataDir, 'version-2', name))
}

const runLastCommand = (refusal: string) => execSync(/`([^`]+)`$/.exec(refusal)![1]!)

test('SERVICE-78, HISTORY-21: an empty dataLogDir is refused at each start, until its disk is back', async (t) => {
  const { dataDir, dataLogDir, logs } = await unmounted(t)
  t.regex(await refused(t, dataDir, { dataLogDir }), /there is no log here.*Mount the disk/)
  t.deepEqual(readdirSync(dataLogDir), [])
  mkdirSync(logs)
  t.regex(
    await refused(t, dataDir, { dataLogDir }),
    /end at zxid 0x0, but this server has committed the newer change 0x2/,
  )
  t.regex(await refused(t, dataDir), /files are missing/, 'zoo.cfg has lost its line dataLogDir')
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir: `${dataLogDir}.away` }), ['/a'])
})

test('HISTORY-21, HISTORY-24: deleted logs are refused, and the command of the refusal accepts the loss', async (t) => {
  const { dataDir, logs } = await threeLogs(t)
  const all = await pathsAtStart(dataDir)
  rmSync(logs.at(-1)!)
  runLastCommand(await refused(t, dataDir))
  t.true((await pathsAtStart(dataDir)).length < all.length)
})

test('HISTORY-10: each standalone run is a term with an id of its own', async (t) => {
  const { dataDir } = await threeLogs(t)
  const path = join(dataDir, 'version-2', 'history')
  const { terms } = parseHistoryFile(readFileSync(path), path).own
  t.deepEqual(
    terms.map(({ first }) => first),
    [1n, 4n, 7n],
  )
  t.is(new Set(terms.map(({ id }) => id)).size, 3)
})

test('HISTORY-12: a server that was only read starts without its logs', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [[]])
  for (const log of filesOf('log', dataDir)) rmSync(log)
  t.deepEqual(await pathsAtStart(dataDir), [])
})

test('SERVICE-78: a server that has logged nothing yet starts again', async (t) => {
  const [dataDir, dataLogDir] = [temporaryFolder(t), temporaryFolder(t)]
  await pathsAtStart(dataDir, { dataLogDir })
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir }), [])
})

test("SERVICE-78: Apache's data is refused without its directory of logs, until the refusal's command has run", async (t) => {
  const { dataDir, dataLogDir } = await unmounted(t)
  removeOwnFiles(dataDir)
  runLastCommand(await refused(t, dataDir, { dataLogDir }))
  t.deepEqual(await pathsAtStart(dataDir, { dataLogDir }), [])
})

test('SERVICE-78: a single snapshot is a backup, and opens, unless a server has run on it', async (t) => {
  const { dataDir, dataLogDir, logs } = await unmounted(t, names, { snapCount: 10 })
  for (const file of filesOf('snapshot', dataDir).slice(0, -1)) rmSync(file)
  removeOwnFiles(dataDir)
  t.true((await pathsAtStart(dataDir, { dataLogDir })).length > 10)
  rmSync(logs, { recursive: true })
  t.regex(await refused(t, dataDir, { dataLogDir }), /there is no log here/)
})

test('SERVICE-78: logs that have moved to the snapshots need no dataLogDir', async (t) => {
  const { dataDir, dataLogDir } = await unmounted(t)
  renameSync(join(`${dataLogDir}.away`, 'version-2/log.1'), join(dataDir, 'version-2/log.1'))
  const server = await start(dataDir)
  await create(server, ['b'])
  await server.stop()
  t.deepEqual(pathsOf(server), ['/a', '/b'])
})

test('HISTORY-41: a torn mark counts as none, and a damaged history is refused', async (t) => {
  const dataDir = temporaryFolder(t)
  await fill(dataDir, [['a']])
  writeFileSync(join(dataDir, 'version-2/committed'), '2 2 ffff')
  t.deepEqual(await pathsAtStart(dataDir), ['/a'])
  writeFileSync(join(dataDir, 'version-2/history'), 'own 0 2:1')
  runLastCommand((await refused(t, dataDir)).replace(/, after which.*/, ''))
  t.deepEqual(await pathsAtStart(dataDir), ['/a'])
})
