/** Which folders `zoospec backup` and `zoospec restore` take for those of a stopped server. */
import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { main as restore } from '../../src/cli/backup/restore-command.js'
import { scanSnapshot } from '../../src/cli/snapshot/snapshot-file.js'
import { fill, pathsOf, refused, start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'

const silent = { write() {} }

async function saved(t: ExecutionContext, ...args: readonly string[]): Promise<string[]> {
  const file = join(temporaryFolder(t), 'saved.bak')
  await backup([...args, '--out', file], silent)
  const paths: string[] = []
  await scanSnapshot(file, (path) => void paths.push(path))
  return paths.filter((path) => !path.startsWith('/zookeeper') && path !== '')
}

/** A snapshot of an empty tree, and the writes in a log; with a folder of other things beside it. */
async function written(t: ExecutionContext, hasLogDir = false) {
  const top = temporaryFolder(t)
  const [data, logs, photos] = ['data', 'datalog', 'photos'].map((name) => join(top, name)) as [
    string,
    string,
    string,
  ]
  for (const folder of [data, logs, photos]) mkdirSync(folder)
  writeFileSync(join(photos, 'a.png'), '')
  await fill(data, [['a'], ['b']], hasLogDir ? { dataLogDir: logs } : {})
  return { top, data, logs, photos }
}

test('a backup finds the data from dataDir, from version-2 and from a folder that keeps earlier files', async (t) => {
  const { data } = await written(t)
  const folder = join(data, 'version-2')
  // A backup in dataDir, and what a restoration into version-2 left there, are not the server's.
  cpSync(join(folder, 'snapshot.0'), join(data, 'snapshot.0'))
  mkdirSync(join(folder, 'version-2'))
  cpSync(join(folder, 'snapshot.0'), join(folder, 'version-2', 'snapshot.900000000'))
  const kept = join(folder, 'replaced.700000000')
  mkdirSync(kept)
  for (const name of readdirSync(folder).filter((each) => /^(log|snapshot)/.test(each)))
    cpSync(join(folder, name), join(kept, name))
  for (const named of [data, `${data}/`, folder, `${folder}/`, kept])
    t.deepEqual((await saved(t, named)).sort(), ['/a', '/b'], named)
})

test('a backup without the logs of dataLogDir is refused, and names the flag', async (t) => {
  const { data, logs } = await written(t, true)
  const expected = { message: /has a snapshot, but no log with the later writes.*--log-dir.*--no-log-dir/ }
  for (const named of [data, join(data, 'version-2')]) await t.throwsAsync(saved(t, named), expected)
  for (const logDir of [logs, join(logs, 'version-2')])
    t.deepEqual((await saved(t, data, '--log-dir', logDir)).sort(), ['/a', '/b'])
  t.deepEqual(await saved(t, data, '--no-log-dir'), [])
  await t.throwsAsync(saved(t, logs), { message: /has logs, but no snapshot. Name the server's dataDir/ })
  await t.throwsAsync(saved(t, data, '--log-dir', data), {
    message: /data: there is no log\.ZXID here or in /,
  })
})

test('a backup of a folder without data is refused, and the folder stays as it is', async (t) => {
  const { top, data, photos } = await written(t)
  await t.throwsAsync(saved(t, photos), {
    message: (text) =>
      text.startsWith(`${photos}: there is no snapshot.ZXID here or in ${join(photos, 'version-2')}.`),
  })
  await t.throwsAsync(saved(t, top), { message: (text) => text.includes(`Did you mean ${data}?`) })
  await t.throwsAsync(saved(t, join(top, 'dtaa')), { message: /Did you mean .*[/\\]data\?/ })
  t.deepEqual(readdirSync(photos), ['a.png'])
  t.false(existsSync(join(top, 'dtaa')))
})

test('a restoration into a folder that no server reads is refused', async (t) => {
  const { top, data, logs, photos } = await written(t, true)
  const file = join(top, 'a.bak')
  await backup([data, '--log-dir', logs, '--out', file], silent)
  const folder = join(data, 'version-2')
  for (const [named, expected] of [
    [folder, /Did you mean .*[/\\]data\?/],
    [join(top, 'dtaa'), /Did you mean .*[/\\]data\? For a new server, add --new/],
    [photos, /has no .*version-2.* a\.png/],
    [top, /Did you mean .*[/\\]data\? For a new server, add --new/],
    [logs, /has logs, but no snapshot/],
  ] as const)
    await t.throwsAsync(restore([file, named], silent), { message: expected }, named)
  await t.throwsAsync(restore([file, data, '--new'], silent), { message: /has the data of a server already/ })
  await t.throwsAsync(restore([file, folder, '--new'], silent), { message: /Did you mean/ })
  t.false(existsSync(join(top, 'dtaa')))
  t.deepEqual(readdirSync(photos), ['a.png'])
  t.false(existsSync(join(folder, 'version-2')))
})

test('a new server’s folder is empty, has its own files only, or is named as new', async (t) => {
  const { top, data, photos } = await written(t)
  const file = join(top, 'a.bak')
  await backup([data, '--out', file], silent)
  const [empty, official, absent] = ['empty', 'official', 'absent'].map((name) => join(top, name)) as [
    string,
    string,
    string,
  ]
  mkdirSync(empty)
  mkdirSync(join(official, 'version-2'), { recursive: true })
  writeFileSync(join(official, 'myid'), '1')
  for (const args of [[empty], [official], [absent, '--new'], [photos, '--new']]) {
    t.is(await restore([file, ...args], silent), 0)
    const server = await start(args[0]!)
    t.deepEqual(pathsOf(server), ['/a', '/b'], args.join(' '))
    await server.stop()
  }
})

test('a server doesn’t begin with an empty tree in a folder that has the files of another', async (t) => {
  const { top, data } = await written(t)
  const folder = join(data, 'version-2')
  t.regex(await refused(t, folder), /has the files of a server \(snapshot\.0\).*Did you mean .*[/\\]data\?/)
  t.regex(await refused(t, join(top, 'new'), { dataLogDir: folder }), /Did you mean .*[/\\]data\?/)
  const copy = join(top, 'copy')
  cpSync(folder, copy, { recursive: true })
  t.regex(await refused(t, copy), /Move them there/)
  t.false(existsSync(join(folder, 'version-2')))
})
