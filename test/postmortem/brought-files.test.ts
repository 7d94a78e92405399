/** Folders and archives as people bring them. */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { crc32 } from 'node:zlib'
import test, { type ExecutionContext } from 'ava'
import { findServers } from '../../src/cli/postmortem/find-servers.js'
import { Unpacker } from '../../src/cli/postmortem/unpack-archives.js'
import { temporaryFolder } from '../support/folders.js'
import { skipMissing } from '../support/skips.js'
import { makeFolders, versionOf, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const sids = [1, 2, 3]
const healthy = (t: ExecutionContext) =>
  makeFolders(temporaryFolder(t), ...sids.map(() => ({ log: writes(1, 1, 5) })))

async function isHealthy(t: ExecutionContext, ...paths: string[]) {
  const report = await reportOf(...paths)
  t.deepEqual(
    [report.verdict, report.servers.map(({ name }) => name)],
    ['clean', ['1', '2', '3']],
    report.sentence,
  )
  return report
}

for (const [data, logs, own] of [
  ['zk_zoo#_data/_data', 'zk_zoo#_datalog/_data', 'zk_zoo#_logs/_data/zookeeper.log'],
  ['data-zk-#', 'txlog-zk-#', 'zk-#.log'],
  ['data#', 'log#', 'data#/zookeeper.out'],
] as const)
  test(`the volume ${logs} belongs to ${data}`, async (t) => {
    const [made, folder] = [healthy(t), temporaryFolder(t)]
    const at = (name: string, sid: number) => join(folder, name.replace('#', '1'.repeat(sid)))
    for (const sid of sids) {
      cpSync(join(made, `zk${sid}/data`), at(data, sid), { recursive: true })
      for (const each of [at(`${logs}/version-2`, sid), dirname(at(own, sid))])
        mkdirSync(each, { recursive: true })
      renameSync(at(`${data}/version-2/log.100000001`, sid), at(`${logs}/version-2/log.100000001`, sid))
      writeFileSync(at(own, sid), '')
    }
    t.deepEqual(
      findServers([folder]).map((server) => [server.logs, ...server.logFiles]),
      sids.map((sid) => [at(`${logs}/version-2`, sid), at(own, sid)]),
    )
    await isHealthy(t, folder)
  })

for (const copy of [
  'data/version-2-old',
  'data/old_version-2',
  'data/backup',
  'data/backup/version-2',
  'data.bak',
])
  test(`${copy} is no server, and the report names it`, async (t) => {
    const folder = healthy(t)
    const original = copy === 'data.bak' ? join(folder, 'zk2/data') : versionOf(folder, 2)
    cpSync(original, join(folder, 'zk2', copy), { recursive: true })
    const { unknowns } = await isHealthy(t, folder)
    t.regex(unknowns.join('\n'), /zk2.data\S+ was left out/)
  })

test('a folder of archives, and an archive of archives, are unpacked', async (t) => {
  const [made, folder] = [healthy(t), temporaryFolder(t)]
  for (const sid of sids)
    execFileSync('tar', ['-czf', join(folder, `zk${sid}.tgz`), 'data'], { cwd: join(made, `zk${sid}`) })
  writeFileSync(join(folder, 'zk2.log'), 'Server environment:zookeeper.version=3.8.4-abc\n')
  const { servers } = await isHealthy(t, folder)
  t.like(servers[1], { folder: join('zk2.tgz/data/version-2'), releases: ['3.8.4'] })
  execFileSync('tar', ['-cf', join(made, 'all.tar'), '.'], { cwd: folder })
  await isHealthy(t, join(made, 'all.tar'))
  t.regex((await isHealthy(t, made)).unknowns.join('\n'), /all\.tar was not unpacked/)
})

test('read-only folders of an archive can be read and deleted', (t) => {
  const folder = healthy(t)
  chmodSync(versionOf(folder, 1), 0o555)
  execFileSync('tar', ['-cf', 'one.tar', 'zk1'], { cwd: folder })
  chmodSync(versionOf(folder, 1), 0o755)
  const unpacker = new Unpacker()
  t.teardown(() => unpacker.remove())
  const [unpacked] = unpacker.folders([join(folder, 'one.tar')])
  t.is(statSync(versionOf(unpacked!, 1)).mode & 0o600, 0o600)
})

/** A zip without compression. @param system 0 for MS-DOS, 3 for Unix */
function zipOf(files: readonly (readonly [string, Buffer])[]): Buffer {
  const numbers = (size: 2 | 4, ...values: number[]) =>
    Buffer.from((size === 2 ? Uint16Array.from(values) : Uint32Array.from(values)).buffer)
  let [entries, directory] = [Buffer.alloc(0), Buffer.alloc(0)]
  for (const [path, data] of files) {
    const name = Buffer.from(path)
    const about = Buffer.concat([
      numbers(2, 10, 0, 0, 0, 33),
      numbers(4, crc32(data), data.length, data.length),
      numbers(2, name.length, 0),
    ])
    const place = Buffer.concat([numbers(2, 0, 0, 0), numbers(4, 0, entries.length)])
    directory = Buffer.concat([directory, numbers(4, 0x201_4b50), numbers(2, 10), about, place, name])
    entries = Buffer.concat([entries, numbers(4, 0x403_4b50), about, name, data])
  }
  const end = [
    numbers(4, 0x605_4b50, 0),
    numbers(2, files.length, files.length),
    numbers(4, directory.length, entries.length),
    numbers(2, 0),
  ]
  return Buffer.concat([entries, directory, ...end])
}

async function unpacksBackslashes(t: ExecutionContext): Promise<void> {
  const folder = healthy(t)
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name)).isFile())
    .map((name) => [name.replaceAll('/', '\\'), readFileSync(join(folder, name))] as const)
  writeFileSync(join(folder, 'all.zip'), zipOf(files))
  await isHealthy(t, join(folder, 'all.zip'))
}

const backslashes = 'a zip from Windows may have backslashes in its paths'
if (spawnSync('unzip', ['-v']).status === 0) test(backslashes, unpacksBackslashes)
else skipMissing(backslashes, 'unzip')

test('a server whose zoo.cfg names no dataLogDir reads the logs in dataDir, even if others are newer', (t) => {
  const folder = makeFolders(temporaryFolder(t), { log: writes(1, 1, 5) })
  const former = join(folder, 'zk1/datalog/version-2')
  mkdirSync(former, { recursive: true })
  writeFileSync(join(former, 'log.100000009'), '')
  writeFileSync(join(folder, 'zk1/zoo.cfg'), 'dataDir=/var/data\n')
  t.like(findServers([folder])[0], { logs: versionOf(folder, 1), unusedLogs: [former] })
})
