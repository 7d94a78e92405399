/** Following the advice loses no write. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Report } from '../../src/postmortem/report.js'
import { temporaryFolder } from '../support/folders.js'
import { type Made, makeFolders, versionOf, writes } from './made-files.js'
import { reportOf, run } from './run-postmortem.js'

function emptiesNothing(t: ExecutionContext, { advice }: Report): void {
  t.regex(advice[0]!.text, /^Don't start or restart any server yet.* Save every dataDir and dataLogDir/)
  const all = advice.flatMap(({ text, commands }) => [text, ...commands]).join('\n')
  t.notRegex(all, /\bmv |move |^(then )?start /im)
  t.regex(all, /empty no/i)
}

const agreed = [...writes(1, 1, 4), ...writes(2, 1, 3)]
const odd: Readonly<Record<string, Made>> = {
  'its snapshot has writes that the next epoch lacks': { snapshot: writes(1, 1, 6), log: writes(2, 1, 3) },
  'its log has writes that the next epoch lacks': { log: [...writes(1, 1, 6), ...writes(2, 1, 3)] },
  'its log has a hole, and the newest writes': { log: [...agreed.toSpliced(1, 1), ...writes(2, 4, 5)] },
}
for (const [what, server] of Object.entries(odd))
  test.serial(`a server isn't emptied if ${what}`, async (t) => {
    const report = await reportOf(makeFolders(temporaryFolder(t), { log: agreed }, { log: agreed }, server))
    emptiesNothing(t, report)
    t.regex(report.advice.map(({ text }) => text).join(), /server 3 has writes up to 0x/)
  })

test.serial('the first command saves the files of every server', async (t) => {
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
  t.regex(textOf(await reportOf(folder)), /If it is stopped, start server 2, which has the newest writes/)
  rmSync(versionOf(folder, 2), { recursive: true })
  t.regex(textOf(await reportOf(folder)), /Don't let servers 1 and 2 elect a leader without server 3/)
})

test.serial(
  'of a quorum that lacks writes, the emptied server is named, not the one that is behind',
  async (t) => {
    const folder = makeFolders(temporaryFolder(t), { log: agreed }, { log: writes(1, 1, 2) }, { log: agreed })
    rmSync(versionOf(folder, 1), { recursive: true })
    t.regex((await reportOf(folder)).sentence, /which server 3 has: server 1 was emptied/)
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
  t.regex(report.sentence, /can't start on server 3: the last record of log\.100000001 has a wrong checksum/)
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
    emptiesNothing(t, await reportOf(folder))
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

test.serial('a server whose history was overwritten bears witness for the side that it had', async (t) => {
  const own = writes(1, 1, 4)
  const foreign = [...writes(1, 1, 3), ...writes(2, 1, 3)].map(({ header, txn }) => ({
    header: { ...header, time: header.time + 3_600_000 },
    txn,
  }))
  const overwritten = { snapshot: foreign.slice(0, 5), log: [...own, ...foreign.slice(5)] }
  const folder = makeFolders(temporaryFolder(t), overwritten, { log: own }, { log: foreign })
  const { causes } = await reportOf(folder)
  t.is(causes.find(({ rule }) => rule === 'BROADCAST-70')?.act, 'server 3 got the folder of another ensemble')
})
