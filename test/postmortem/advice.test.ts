/** Following the advice loses no write. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Txn } from '../../src/core/tree/txn.js'
import type { Report } from '../../src/postmortem/report.js'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'
import { at, create, type FileContents, makeFolders, versionOf, writes } from './made-files.js'
import { reportOf, run } from './run-postmortem.js'

function emptiesNothing(t: ExecutionContext, { advice }: Report): void {
  t.regex(advice[0]!.text, /^Don't start or restart any server yet.* Save every dataDir and dataLogDir/)
  const all = advice.flatMap(({ text, commands }) => [text, ...commands]).join('\n')
  t.notRegex(all, /\bmv |move |^(then )?start /im)
  t.regex(all, /empty no/i)
}

const agreed = [...writes(1, 1, 4), ...writes(2, 1, 3)]
const odd: Readonly<Record<string, FileContents>> = {
  'its snapshot has writes that the next epoch lacks': { snapshot: writes(1, 1, 6), log: writes(2, 1, 3) },
  'its log has writes that the next epoch lacks': { log: [...writes(1, 1, 6), ...writes(2, 1, 3)] },
}
for (const [what, server] of Object.entries(odd))
  test.serial(`a server isn't emptied if ${what}`, async (t) => {
    const report = await reportOf(makeFolders(temporaryFolder(t), { log: agreed }, { log: agreed }, server))
    emptiesNothing(t, report)
    t.regex(report.advice.map(({ text }) => text).join(), /decide which of the trees/)
  })

onPosix(test.serial)(
  'a server with a hole and the newest writes gives them to the tree that is restored',
  async (t) => {
    const newest = { log: [...agreed.toSpliced(1, 1), ...writes(2, 4, 5)] }
    const folder = makeFolders(temporaryFolder(t), { log: agreed }, { log: agreed }, newest)
    const { advice } = await reportOf(folder, '--recover', temporaryFolder(t))
    for (const command of advice.slice(1).flatMap(({ commands }) => commands))
      execFileSync('sh', ['-c', command])
    const restored = readFileSync(join(versionOf(folder, 1), 'snapshot.200000005'))
    t.true(restored.includes('/1-2') && restored.includes('/2-5'))
  },
)

test.serial('the tree with lost writes is kept, unless the others have written since', async (t) => {
  const holder = { log: writes(1, 1, 6) }
  const after = (txn: Txn) =>
    reportOf(makeFolders(temporaryFolder(t), { log: [...writes(1, 1, 4), at(2, 1, txn)] }, holder, holder))
  t.regex((await after({ op: 'createSession', timeOut: 4000 })).sentence, /keep the tree of servers 2 and 3/)
  for (const path of ['/1-1', '/1-4']) emptiesNothing(t, await after({ op: 'delete', path }))
  emptiesNothing(t, await after(create('/new')))
})

test.serial('without logs, a parent that never changed shows which server has missed a znode', async (t) => {
  const all = [...writes(1, 1, 1), at(1, 2, create('/1-1/child')), ...writes(1, 3, 4)]
  const servers = [all.toSpliced(1, 1), all].map((snapshot) => ({ snapshot, log: writes(1, 5, 5) }))
  t.regex((await reportOf(makeFolders(temporaryFolder(t), ...servers))).sentence, /keep the tree of server 2/)
})

onPosix(test.serial)('the first command saves the files of every server', async (t) => {
  const servers = [{ log: agreed }, { log: agreed }, { log: agreed.toSpliced(1, 1) }]
  const { advice } = await reportOf(makeFolders(join(temporaryFolder(t), "an operator's copy"), ...servers))
  const cwd = temporaryFolder(t)
  execFileSync('sh', ['-c', advice[0]!.commands[0]!], { cwd, stdio: 'ignore' })
  const saved = execFileSync('tar', ['-tf', readdirSync(cwd)[0]!], { cwd, encoding: 'utf8' })
  for (const sid of [1, 2, 3]) t.true(saved.includes(`zk${sid}/data/version-2/log.100000001`), saved)
})

const textOf = ({ advice }: Report): string => advice.map(({ text }) => text).join('\n')
const threeIn = (t: ExecutionContext): string =>
  makeFolders(temporaryFolder(t), { log: agreed }, { log: agreed }, { log: agreed })

test.serial('emptied servers start after one with data, and a quorum of them gets a warning', async (t) => {
  const folder = threeIn(t)
  rmSync(versionOf(folder, 1), { recursive: true })
  t.regex(textOf(await reportOf(folder)), /If it is down, start server 2, which has the newest writes/)
  rmSync(versionOf(folder, 2), { recursive: true })
  t.regex(textOf(await reportOf(folder)), /Don't let servers 1 and 2 elect a leader without server 3/)
})

test.serial(
  'of a quorum that lacks writes, the emptied server is named, not the one that is behind',
  async (t) => {
    const folder = makeFolders(temporaryFolder(t), { log: agreed }, { log: writes(1, 1, 2) }, { log: agreed })
    rmSync(versionOf(folder, 1), { recursive: true })
    const { causes } = await reportOf(folder)
    t.regex(causes.map(({ trace }) => trace).join(), /which server 3 has,server 1 has no data$/)
  },
)

test.serial('a whole last record with a wrong checksum is repaired while the quorum runs', async (t) => {
  const folder = threeIn(t)
  writeFileSync(
    join(folder, 'zk1/zoo.cfg'),
    [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join(''),
  )
  const log = join(versionOf(folder, 3), 'log.100000001')
  const bytes = readFileSync(log)
  writeFileSync(log, bytes.fill('x', bytes.lastIndexOf('/2-3'), bytes.lastIndexOf('/2-3') + 1))
  const report = await reportOf(folder)
  t.regex(report.sentence, /server 3 can't start: the last record of log\.100000001 has a wrong checksum/)
  t.regex(textOf(report), /^Stop server 3\. Move the data of server 3 away/m)
})

test.serial('PROOF-34: an epoch that began twice by the servers’ logs is not clean', async (t) => {
  const folder = threeIn(t)
  for (const sid of [1, 2])
    writeFileSync(
      join(folder, `zk${sid}/server.log`),
      `2026-01-01 12:01:5${sid},000 - INFO - Have quorum of supporters; setting last processed zxid: 0x200000000\n`,
    )
  t.regex((await reportOf(folder)).sentence, /epoch 2 began twice, led by servers 1 and 2/)
})

/** Changes a byte of the second record of a server's log. */
function rot(folder: string, sid: number): void {
  const log = join(versionOf(folder, sid), 'log.100000001')
  writeFileSync(log, readFileSync(log).fill(7, 150, 152))
}

test.serial(
  'a server with damage that its start reads is not relied on, even if its snapshot is later',
  async (t) => {
    const newest = { snapshot: writes(1, 1, 4), log: writes(1, 1, 6) }
    const folder = makeFolders(temporaryFolder(t), { log: writes(1, 1, 3) }, { log: writes(1, 1, 6) }, newest)
    for (const sid of [2, 3]) rot(folder, sid)
    t.regex(
      textOf(await reportOf(folder)),
      /Keep the saved snapshot\.100000006[^]*data of servers 1, 2 and 3/,
    )
  },
)

test.serial('--recover saves the records that follow a damaged one', async (t) => {
  const [folder, saved] = [makeFolders(temporaryFolder(t), { log: writes(1, 1, 6) }), temporaryFolder(t)]
  rot(folder, 1)
  emptiesNothing(t, await reportOf(folder, '--recover', saved))
  t.regex(readFileSync(join(saved, 'server-1/transactions.ndjson'), 'utf8'), /"\/1-3"[^]*"\/1-6"/)
})

test.serial(
  '--recover makes its backup of a newest tree, even if a lagging one has fewer faults',
  async (t) => {
    const purged = { snapshot: agreed.slice(0, 5), log: agreed.slice(5) }
    const folder = makeFolders(temporaryFolder(t), { log: writes(1, 1, 2) }, purged)
    const log = join(versionOf(folder, 2), 'log.200000002')
    const bytes = readFileSync(log)
    writeFileSync(log, bytes.fill('x', bytes.lastIndexOf('/2-3'), bytes.lastIndexOf('/2-3') + 1))
    const saved = temporaryFolder(t)
    await run(folder, '--recover', saved)
    t.deepEqual(
      readdirSync(saved).filter((name) => name.startsWith('snapshot')),
      ['snapshot.200000002'],
    )
  },
)

test.serial('two histories with different beginnings blame no side', async (t) => {
  const own = writes(1, 1, 4)
  const foreign = [...writes(1, 1, 3), ...writes(2, 1, 3)].map(({ header, txn }) => ({
    header: { ...header, time: header.time + 3_600_000 },
    txn,
  }))
  const overwritten = { snapshot: foreign.slice(0, 5), log: [...own, ...foreign.slice(5)] }
  const folder = makeFolders(temporaryFolder(t), overwritten, { log: own }, { log: foreign })
  const { causes } = await reportOf(folder)
  const { act, candidates } = causes.find(({ rule }) => rule === 'BROADCAST-70')!
  t.is(act, undefined)
  t.regex(candidates!.join(), /another ensemble/)
})
