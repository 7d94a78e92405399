/** ZOOKEEPER-2967: swapped or moved data folders are rejected. */
import { copyFileSync, readdirSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { fill, pathsOf, refused, start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'

test('a dataLogDir that is named when the logs are in dataDir already is refused', async (t) => {
  const dataDir = temporaryFolder(t)
  const dataLogDir = temporaryFolder(t)
  await fill(dataDir, [['a'], ['b']])
  const message = await refused(t, dataDir, { dataLogDir })
  t.true(message.startsWith(`${join(dataDir, 'version-2')}: dataDir is for snapshots`), message)
  t.true(
    message.includes(`${join(dataDir, 'version-2')} (dataDir) has snapshot.0 and 2 logs up to log.3,`),
    message,
  )
  t.true(message.includes(`${join(dataLogDir, 'version-2')} (dataLogDir) has neither`), message)
  t.true(message.endsWith(`Move the logs to ${join(dataLogDir, 'version-2')}, or remove dataLogDir`), message)
  // Each way out that the message names is one.
  const same = await start(dataDir)
  t.deepEqual(pathsOf(same), ['/a', '/b'])
  await same.stop()
  const from = join(dataDir, 'version-2')
  for (const name of readdirSync(from).filter((each) => each.startsWith('log.')))
    renameSync(join(from, name), join(dataLogDir, 'version-2', name))
  const moved = await start(dataDir, { dataLogDir })
  t.deepEqual(pathsOf(moved), ['/a', '/b'])
  await moved.stop()
})

test('dataDir and dataLogDir that are swapped are refused', async (t) => {
  const dataDir = temporaryFolder(t)
  const dataLogDir = temporaryFolder(t)
  await fill(dataDir, [['a']], { dataLogDir })
  const message = await refused(t, dataLogDir, { dataLogDir: dataDir })
  t.regex(message, /Swap the two keys back if they were swapped/)
})

test('snapshots below dataLogDir are refused', async (t) => {
  const dataDir = temporaryFolder(t)
  const dataLogDir = temporaryFolder(t)
  await fill(dataDir, [['a']], { dataLogDir })
  copyFileSync(join(dataDir, 'version-2', 'snapshot.0'), join(dataLogDir, 'version-2', 'snapshot.0'))
  const message = await refused(t, dataDir, { dataLogDir })
  t.true(message.startsWith(`${join(dataLogDir, 'version-2')}: `), message)
})

test('two names of one folder are one folder', async (t) => {
  const dataDir = temporaryFolder(t)
  const other = join(temporaryFolder(t), 'link')
  symlinkSync(dataDir, other, 'junction')
  await fill(dataDir, [['a']])
  const server = await start(dataDir, { dataLogDir: other })
  t.deepEqual(pathsOf(server), ['/a'])
  await server.stop()
})
