/** `zoospec backup DIR --before`, and the command that `postmortem --path` prints for it. */
// runner: large
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { main as backup } from '../../src/cli/backup/backup-command.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import type { Transaction, Txn } from '../../src/core/tree/txn.js'
import { readSnapshot } from '../../src/server/storage/snapshot/read-snapshot.js'
import { writeSnapshot } from '../../src/server/storage/snapshot/snapshot-format.js'
import { archiveOf } from '../postmortem/known-incidents.js'
import { at, create, makeFolders, versionOf } from '../postmortem/made-files.js'
import { run } from '../postmortem/run-postmortem.js'
import { temporaryFolder } from '../support/folders.js'

const remove = (path: string): Txn => ({ op: 'delete', path })
const log = [
  ...['/app', '/app/old', '/app/a', '/app/b'].map((path, step) => at(1, step + 1, create(path))),
  at(1, 5, remove('/app/old')),
  at(3, 1, create('/other')),
  at(3, 2, { op: 'setACL', path: '/other', acl: openAcl, version: 1 }),
  ...['/app/a', '/app/b', '/app'].map((path, step) => at(3, step + 3, remove(path))),
]
const all = ['/app', '/app/a', '/app/b', '/other']

const made = (t: ExecutionContext, logged = log) =>
  versionOf(makeFolders(temporaryFolder(t), { log: logged }), 1)

async function saved(t: ExecutionContext, ...args: string[]): Promise<DataTree> {
  const out = join(temporaryFolder(t), 'before.bak')
  await backup([...args, '--out', out], { write() {} })
  return readSnapshot([readFileSync(out)], { extendedTypes: true }, 0n).tree
}

const pathsIn = (tree: DataTree) =>
  [...tree.entries()]
    .map(([path]) => path)
    .filter((path) => /^\/[^z]/.test(path))
    .sort()

function addSnapshot(version: string, name: string, transactions: readonly Transaction[]): void {
  const tree = new DataTree()
  for (const each of transactions) tree.apply(each, () => {})
  writeFileSync(
    join(version, name),
    Buffer.concat(Array.from(writeSnapshot(tree, []), (chunk) => Buffer.from(chunk))),
  )
}

test('--path prints the command that undoes a whole deleteall', async (t) => {
  const folder = dirname(made(t))
  const { text } = await run(folder, '--path', '/app')
  t.regex(
    text,
    /before \/app and 2 znodes below it were deleted:\n +npx zoospec backup .*data'? --before 0x300000003\n/,
  )
  t.deepEqual(pathsIn(await saved(t, folder, '--before', '0x300000003')), all)
})

test('a deleted znode comes back from Apache’s files, whose log repeats transactions later', async (t) => {
  const folder = temporaryFolder(t)
  execFileSync(
    'tar',
    ['-xf', resolve(archiveOf('rolled-back-to-apache')), 'rolled-back-to-apache/server-1'],
    { cwd: folder },
  )
  const has = async (before: string) =>
    (await saved(t, join(folder, 'rolled-back-to-apache/server-1/data'), '--before', before)).get(
      '/w/watcher-683',
    ) !== undefined
  t.deepEqual([await has('0x1b000000df'), await has('0x1b000000e0')], [true, false])
})

test('a time is in UTC, unless it has an offset', async (t) => {
  const version = made(t)
  for (const time of ['2026-01-01 12:03:03', '2026-01-01T13:03:02.5+01:00'])
    t.deepEqual(pathsIn(await saved(t, version, '--before', time)), all)
  t.deepEqual(pathsIn(await saved(t, version, '--before', '2026-01-01 12:02')), all.slice(0, 3))
})

test('a snapshot with parts of later writes is skipped', async (t) => {
  const version = made(t)
  const start = log.slice(0, 6)
  // The deletion has an early zxid here, as if the parent had been written before it.
  for (const later of [at(3, 1, remove('/app/b')), log[6]!, at(3, 6, create('/later'))]) {
    addSnapshot(version, 'snapshot.300000001', [...start, later])
    const tree = await saved(t, version, '--before', '0x300000002')
    t.deepEqual([pathsIn(tree), tree.get('/other')!.aversion], [all, 0])
  }
  rmSync(join(version, 'snapshot.0'))
  await t.throwsAsync(saved(t, version, '--before', '0x300000002'), {
    message: /snapshot\.300000001 has later writes/,
  })
})

test('moments that the files do not reach are refused', async (t) => {
  const version = made(t)
  const refused = (message: RegExp, before: string, folder = version) =>
    t.throwsAsync(saved(t, folder, '--before', before), { message })
  for (const before of ['0x200000001', '0x300000009', '2025-01-01 00:00', '2027-01-01 00:00'])
    await refused(/don't cover that point\. They run from 0x100000001 \(2026-01-01 12:01:01/, before)
  for (const before of ['yesterday', '2026-02-30 12:00']) await refused(/expected a zxid/, before)
  await refused(/--before .* stopped server/, '0x1', 'http://127.0.0.1:0')
  await refused(/logs from snapshot\.0 on are incomplete/, '0x300000003', made(t, log.toSpliced(2, 1)))
  addSnapshot(version, 'snapshot.300000004', log.slice(0, -1))
  rmSync(join(version, 'snapshot.0'))
  await refused(/all of its snapshots are later/, '0x300000003')
})
