/** Each trace in files gets its verdict, and what only looks like one gets none. */
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import type { Report } from '../../src/postmortem/report.js'
import { FileDisk } from '../../src/server/io/disk/file-disk.js'
import { leaveFiles } from '../../src/server/storage/left-files.js'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'
import { at, create, type FileContents, makeFolders, versionOf, writes } from './made-files.js'
import { reportOf, run } from './run-postmortem.js'

const all = [...writes(1, 1, 4), ...writes(2, 1, 3)]
const whole: FileContents = { log: all }
const purged: FileContents = { snapshot: all.slice(0, 5), log: all.slice(5) }
const setData = (text: string, version: number) =>
  ({ op: 'setData', path: '/1-1', data: Buffer.from(text), version }) as const
const changed = [...writes(1, 1, 1), at(1, 2, setData('old', 1)), at(1, 3, setData('new', 2))]
const ephemeral = [at(1, 1, create('/held', true))]

const cases: Readonly<
  Record<string, readonly [servers: readonly FileContents[], verdict: Report['verdict'], sentence: RegExp]>
> = {
  'a server is behind': [[whole, whole, { log: writes(1, 1, 2) }], 'clean', /^no difference/],
  'a stopped leader has proposals that nobody got': [
    [whole, whole, { log: writes(1, 1, 6) }],
    'unknown',
    /^\/1-5 is perhaps never committed.* without 0x100000005 to 0x100000006, which server 3 has/,
  ],
  'a stopped leader has only sessions that nobody got': [
    [whole, whole, { log: [...writes(1, 1, 4), at(1, 5, { op: 'createSession', timeOut: 4000 })] }],
    'clean',
    /^no difference/,
  ],
  'PROOF-41: the next epoch lacks a session that its client has used': [
    [
      whole,
      whole,
      { log: [...writes(1, 1, 4), at(1, 5, { op: 'createSession', timeOut: 4000 }), ...writes(1, 6, 6)] },
    ],
    'fault',
    /^\/1-6 is lost.*Possible causes: /,
  ],
  'PROOF-41: a quorum lacks a whole epoch, and has not elected a leader yet': [
    [whole, { log: writes(1, 1, 2) }, { log: writes(1, 1, 2) }],
    'unknown',
    /^no difference, but a quorum \(servers 2 and 3\) lacks the writes from 0x100000003/,
  ],
  'a server is behind by purged logs, and has a znode that the others lack': [
    [purged, purged, { log: [...writes(1, 1, 1), at(1, 2, create('/mine'))] }],
    'unknown',
    /^not certain: files of server 3 have a change of \/mine/,
  ],
  'BROADCAST-74: a server is behind by purged logs, and lacks an earlier znode': [
    [purged, purged, { snapshot: [all[0]!, all[2]!], log: [] }],
    'fault',
    /^\/1-2 is only on servers 1 and 2/,
  ],
  'logs from before a SNAP end with writes that no tree has': [
    [purged, purged, { ...purged, log: [...writes(1, 1, 6), ...purged.log] }],
    'unknown',
    /^not certain: files of server 3 have a change of \/1-5/,
  ],
  'logs from before a SNAP end with writes that the trees have': [
    [purged, purged, { ...purged, log: [...writes(1, 1, 3), ...purged.log] }],
    'clean',
    /^no difference/,
  ],
  'a server got the first epoch by SNAP': [
    [whole, whole, { snapshot: all.slice(0, 5), log: all.slice(5) }],
    'clean',
    /^no difference/,
  ],
  'one server has a new epoch, and less than the others': [
    [{ log: writes(1, 1, 4) }, { log: writes(1, 1, 4) }, { log: writes(1, 1, 3), currentEpoch: 2 }],
    'unknown',
    /^not certain: server 3 is behind, and would win an election with the epoch 2/,
  ],
  'a repetition changes nothing': [
    [whole, whole, { log: [...all, ...writes(2, 2, 3)] }],
    'clean',
    /^no difference/,
  ],
  'a backup was restored on all': [
    Array.from({ length: 3 }, () => ({
      snapshot: [...writes(1, 1, 2), at(100_000, 0, { op: 'error', err: 0 })],
      log: writes(100_001, 1, 2),
    })),
    'clean',
    /^no difference/,
  ],
  'the logs that a server needs are purged': [
    [purged, purged, { log: writes(1, 1, 2) }],
    'clean',
    /^no difference/,
  ],
  'the oldest log files are deleted': [
    [whole, { log: all.slice(4) }],
    'fault',
    /^\/1-1 is missing on server 2.*lacks 0x100000001 to 0x100000004\. Possible causes/,
  ],
  'BROADCAST-63: all servers have replayed a repetition': [
    [{ log: [...changed, changed[1]!] }, { snapshot: [...changed, changed[1]!], log: [] }],
    'fault',
    /^\/1-1 is outdated on servers 1 and 2.*server 1 logged/,
  ],
  'BROADCAST-43: a log has a hole': [
    [whole, whole, { log: all.toSpliced(1, 1) }],
    'fault',
    /^\/1-2 is missing on server 3.*the log of server 3 lacks 0x100000002/,
  ],
  'BROADCAST-16: two logs have the same hole': [
    [whole, { log: all.toSpliced(2, 1) }, { log: all.toSpliced(2, 1) }],
    'fault',
    /^\/1-3 is missing on servers 2 and 3.*lacks 0x100000003\. Possible causes/,
  ],
  'BROADCAST-63: a log keeps a proposal': [
    [whole, whole, { log: [...writes(1, 1, 5), ...writes(2, 1, 3)] }],
    'fault',
    /^\/1-5 is only on server 3.*the log of server 3 keeps 0x100000005, although epoch 2/,
  ],
  'BROADCAST-63: a repetition brings old data back': [
    [{ log: changed }, { log: changed }, { log: [...changed, changed[1]!] }],
    'fault',
    /^\/1-1 is outdated on server 3.*logged 0x100000002 a second time\. Cause: ZOOKEEPER-4712$/,
  ],
  'BROADCAST-74: a snapshot lacks what its server has logged': [
    [whole, whole, { snapshot: all.toSpliced(1, 1), log: all }],
    'fault',
    /^\/1-2 is missing on server 3.*the tree of server 3 lacks writes of 0x100000002/,
  ],
  'BROADCAST-74: snapshots differ, and the logs are purged': [
    [
      { snapshot: all, log: [] },
      { snapshot: all.toSpliced(1, 1), log: [] },
    ],
    'fault',
    /^\/1-2 is only on server 1.*no log has the transaction/,
  ],
  'BROADCAST-47: a server has an epoch without its history': [
    [whole, whole, { log: writes(1, 1, 2), currentEpoch: 2 }],
    'unknown',
    /^not certain: server 3 votes with epoch 2 and lacks 0x100000003 to 0x100000004/,
  ],
  'BROADCAST-77: an epoch began without what a quorum had': [
    [whole, { log: writes(1, 1, 5) }, { log: writes(1, 1, 6) }],
    'fault',
    /^\/1-5 is lost.*epoch 2 began without 0x100000005, which servers 2 and 3 had/,
  ],
  'SERVICE-59: an ephemeral has no session': [
    [{ log: ephemeral }, { log: ephemeral }],
    'fault',
    /^\/held outlives its session 0x100000000000001 on servers 1 and 2/,
  ],
}

for (const [title, [servers, verdict, sentence]] of Object.entries(cases))
  test(`${title}: ${verdict}`, async (t) => {
    const report = await reportOf(makeFolders(temporaryFolder(t), ...servers))
    t.regex(report.sentence, sentence)
    t.is(report.verdict, verdict)
  })

test('PROOF-30: proposals never committed if the logs of a quorum show that it ran throughout', async (t) => {
  const verdictWith = async (...between: string[]) => {
    const folder = makeFolders(temporaryFolder(t), whole, whole, { log: writes(1, 1, 6) })
    const lines = [
      ['12:00:59', 'Learner received UPTODATE message'],
      ...between.map((text, step) => [`12:01:3${step}`, text]),
      ['12:01:40', 'Getting a diff from the leader 0x100000004'],
      ['12:01:41', 'Learner received UPTODATE message'],
    ]
    for (const sid of [1, 2])
      writeFileSync(
        join(folder, `zk${sid}/server.log`),
        lines.map(([time, text]) => `2026-01-01 ${time},000 - INFO - ${text}\n`).join(''),
      )
    return (await reportOf(folder)).verdict
  }
  t.is(await verdictWith('LOOKING'), 'clean')
  t.is(await verdictWith('Starting quorum peer'), 'unknown')
  t.is(await verdictWith('Truncating log to get in sync with the leader 0x100000004'), 'unknown')
  const looking = (zxid: string) => `New election. My id = 1, proposed zxid=${zxid}`
  t.is(await verdictWith(looking('0x100000004'), 'Starting quorum peer'), 'clean')
  t.is(await verdictWith(looking('0x100000006'), 'Starting quorum peer'), 'unknown')
  t.is(await verdictWith('Learner received UPTODATE message', 'Starting quorum peer'), 'unknown')
})

test('PROOF-41: a quorum that lacks the newest writes was copied earlier, unless it has started since', async (t) => {
  const folder = makeFolders(temporaryFolder(t), ...[3, 3, 33].map((end) => ({ log: writes(1, 1, end) })))
  t.regex((await reportOf(folder)).sentence, /^no difference up to 0x100000003; .* taken 30 s apart/)
  writeFileSync(join(folder, 'zk1/server.log'), '2026-01-01 12:30:00,000 - INFO - Starting quorum peer\n')
  t.regex((await reportOf(folder)).sentence, /a quorum \(servers 1 and 2\) lacks the writes from 0x100000004/)
})

test('a znode that only an older snapshot has is missing, and the advice rebuilds it', async (t) => {
  const older = makeFolders(temporaryFolder(t), { snapshot: all.slice(0, 3), log: [] })
  const lacking = { snapshot: all.toSpliced(1, 1), log: all.slice(3) }
  const [folder, saved] = [makeFolders(temporaryFolder(t), lacking, lacking), temporaryFolder(t)]
  renameSync(
    join(versionOf(older, 1), 'snapshot.100000003'),
    join(versionOf(folder, 1), 'snapshot.100000003'),
  )
  const { sentence } = await reportOf(folder, '--recover', saved)
  t.regex(sentence, /^\/1-2 is missing on servers 1 and 2\. To do: keep snapshot\.200000003/)
  t.true(readFileSync(join(saved, 'snapshot.200000003')).includes('/1-2'))
})

test('a snapshot with writes that a quorum had is no early snapshot', async (t) => {
  const holder = { snapshot: writes(1, 1, 6), log: [], currentEpoch: 2 }
  const { sentence } = await reportOf(makeFolders(temporaryFolder(t), whole, holder, holder))
  t.regex(sentence, /0x100000006, which servers 2 and 3 had committed\. Possible causes/)
})

test('a minority’s proposals are not lost where the configuration has more voters than folders are given', async (t) => {
  const folder = makeFolders(temporaryFolder(t), whole, { log: writes(1, 1, 5) }, { log: writes(1, 1, 5) })
  writeFileSync(
    join(folder, 'zk1/zoo.cfg'),
    [1, 2, 3, 4, 5].map((sid) => `server.${sid}=zk${sid}:2888:3888\r\n`).join(''),
  )
  t.like(await reportOf(folder), { verdict: 'unknown', absent: ['4', '5'] })
  t.deepEqual((await reportOf(folder)).lost, [])
})

test('a torn end is reported and harmless; damage before other records makes no difference of the trees', async (t) => {
  const folder = makeFolders(temporaryFolder(t), whole, whole, whole)
  const log = join(versionOf(folder, 3), 'log.100000001')
  truncateSync(log, statSync(log).size - 5)
  writeFileSync(join(versionOf(folder, 2), 'snapshot.200000002'), 'half')
  const torn = await run(folder)
  t.is(torn.code, 0, torn.text)
  t.regex(
    torn.text,
    /snapshot\.200000002: .*snapshot[^]*log\.100000001: bytes \d+ to \d+ are damaged: a record of/,
  )
  writeFileSync(log, readFileSync(log).fill(7, 150, 152))
  t.regex(
    (await reportOf(folder)).sentence,
    /^not certain: the log of server 3 lacks 0x100000002.*the file is damaged/,
  )
})

test('--recover saves a lost write with its data, and a backup; the folders stay as they are', async (t) => {
  const folder = makeFolders(temporaryFolder(t), whole, { log: writes(1, 1, 4) }, { log: writes(1, 1, 5) })
  const dropped = join(versionOf(folder, 2), 'dropped.100000005-100000005')
  mkdirSync(dropped)
  leaveFiles(new FileDisk(), dropped, { acceptedEpoch: 1, currentEpoch: 1, log: writes(1, 5, 5) })
  const listing = () =>
    readdirSync(folder, { recursive: true }).map((name) => [
      name,
      statSync(join(folder, String(name))).mtimeMs,
    ])
  const [before, saved] = [listing(), temporaryFolder(t)]
  t.regex(
    (await run(folder, '--recover', saved)).text,
    /snapshot\.200000003: a backup with the 11 znodes of server 1/,
  )
  t.like(JSON.parse(readFileSync(join(saved, 'transactions.ndjson'), 'utf8')), {
    zxid: '0x100000005',
    path: '/1-5',
    data: btoa('/1-5'),
  })
  t.deepEqual(listing(), before)
  await t.throwsAsync(run(folder, '--recover', saved), {
    message: /has files; expected an empty/,
  })
})

test('--path tells who deleted a znode, with addresses from audit logs in any encoding', async (t) => {
  const log = [
    at(1, 1, { op: 'createSession', timeOut: 4000 }),
    at(1, 2, create('/a\u202e', true)),
    at(1, 3, { op: 'multi', txns: [{ op: 'delete', path: '/a\u202e' }] }),
    at(1, 4, create('/a\u202e', true)),
    at(1, 5, { op: 'closeSession', paths: null }, 0),
  ]
  const [folder, audit] = [makeFolders(temporaryFolder(t), { log }), join(temporaryFolder(t), 'audit.txt')]
  const line =
    '2026-01-01 12:01:03,000 INFO audit.Slf4jAuditLogger: session=0x100000000000001\tuser=ann\tip=10.0.0.5\toperation=delete\r\n'
  writeFileSync(audit, Buffer.from(`\uFEFF${line}`, 'utf16le'))
  const { text } = await run(folder, '--path', '/a\u202e', '--log', audit)
  t.regex(text, /12:01:03\.000 {2}0x100000003 {2}deleted by session 0x100000000000001 from 10\.0\.0\.5\n/)
  t.regex(text, /0x100000005 {2}deleted when session 0x100000000000001 from 10\.0\.0\.5 expired\n/)
  t.true(text.includes('The story of /a\\u{202e}'))
})

test('logs in a folder of their own, and the lines of release 3.4 in another time zone', async (t) => {
  const [folder, logs] = [makeFolders(temporaryFolder(t), whole, whole), temporaryFolder(t)]
  for (const sid of [1, 2]) {
    mkdirSync(join(folder, `zk${sid}/datalog/version-2`), { recursive: true })
    renameSync(
      join(versionOf(folder, sid), 'log.100000001'),
      join(folder, `zk${sid}/datalog/version-2/log.100000001`),
    )
  }
  const line = (sid: number, time: string, text: string) =>
    `2026-01-01 ${time},000 [myid:${sid}] - INFO  [QuorumPeer[myid=${sid}]/0.0.0.0:2181:Leader@961] - ${text}\n`
  writeFileSync(
    join(logs, 'one'),
    line(1, '17:31:01', 'Creating new log file: log.100000001') +
      line(
        1,
        '17:32:00',
        'Have quorum of supporters, sids: [ 1,2 ]; starting up and setting last processed zxid: 0x200000000',
      ),
  )
  writeFileSync(join(logs, 'two'), line(2, '12:02:00', 'Getting a diff from the leader 0x100000004'))
  const { code, text } = await run(folder, '--log', join(logs, 'one'), `--log=2=${join(logs, 'two')}`)
  t.is(code, 0)
  t.regex(
    text,
    /last zxid 0x200000003[^]*epoch 2 \(0x2\), led by server 1\n +2026-01-01 12:02:00\.000 {2}server 1 leads\n.*server 2 synchronizes by DIFF/,
  )
})

onPosix(test)('the advice has commands that work, however the folders are named', async (t) => {
  const folder = makeFolders(temporaryFolder(t), whole, whole, { log: all.toSpliced(1, 1) })
  rmSync(versionOf(folder, 1), { recursive: true })
  const { advice, unknowns } = await reportOf(
    join(folder, 'zk1/'),
    `${versionOf(folder, 2)}/`,
    `${versionOf(folder, 3)}/`,
  )
  t.deepEqual(
    advice.slice(1).flatMap(({ commands }) => commands),
    [`mv ${versionOf(folder, 3)} ${versionOf(folder, 3)}.wrong`],
  )
  t.regex(unknowns.join(), /no log of servers 1, 2 and 3 \(--log\)/)
})

test('input that is not an ensemble’s data is refused, with the next step', async (t) => {
  const [folder, other] = [makeFolders(temporaryFolder(t), whole, whole), temporaryFolder(t)]
  for (const name of ['notes.txt', 'broken.tar.gz']) writeFileSync(join(other, name), 'no archive')
  const refused = (message: RegExp, ...args: string[]) => t.throwsAsync(run(...args), { message })
  await refused(/needs .* an archive/)
  await refused(/nowhere: there is no such file/, 'nowhere')
  await refused(/no files snapshot\.ZXID or log\.ZXID in or below/, temporaryFolder(t))
  await refused(/expected .* an archive/, join(other, 'notes.txt'))
  await refused(/tar can't unpack it/, join(other, 'broken.tar.gz'))
  await refused(/no line about a start, a role or a session/, folder, '--log', join(other, 'notes.txt'))
  await refused(/"a" is not a valid path/, folder, '--path', 'a')
  await refused(/--path .* not for addresses/, '2181,2182', '--path', '/a')
  rmSync(versionOf(folder, 2), { recursive: true })
  t.like(await reportOf(folder), {
    verdict: 'unknown',
    servers: [{ name: '1' }, { name: '2', uncompared: 'its directory has no data' }],
  })
})
