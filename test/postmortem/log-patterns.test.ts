/** The servers' own logs in other patterns, of old releases, and at level WARN. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { provenWithout } from '../../src/postmortem/commit-evidence.js'
import { knownBugs, possibleIn } from '../../src/postmortem/causes/known-bugs.js'
import { readLine } from '../../src/postmortem/server-logs/read-line.js'
import { emptyLog } from '../../src/postmortem/server-logs/server-log.js'
import { temporaryFolder } from '../support/folders.js'
import { type FileContents, makeFolders, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const history = [...writes(1, 1, 5), ...writes(2, 1, 5)]

/** Three servers, of which the first has these logs. */
function reportWith(
  t: ExecutionContext,
  logs: Record<string, readonly string[]>,
  first: FileContents = { log: history },
) {
  const folder = makeFolders(temporaryFolder(t), first, { log: history }, { log: history })
  for (const [name, lines] of Object.entries(logs)) writeFileSync(join(folder, 'zk1', name), lines.join('\n'))
  return reportOf(folder)
}

const joining = [
  'Starting quorum peer',
  'LOOKING',
  'Getting a diff from the leader 0x0',
  'Learner received UPTODATE message',
  'Creating new log file: log.100000001',
]
const noon = Date.UTC(2026, 0, 1, 12, 1, 0)

for (const [pattern, time] of [
  ['[2026-01-01 13:01:00,000] INFO %m (org.apache.zookeeper.server.quorum.QuorumPeer)', noon],
  ['26/01/01 12:01:00 INFO quorum.QuorumPeer: %m', noon],
  ['01 Jan 2026 12:01:00,000 INFO %m', noon],
  ['01/01/26 12:01:00 INFO %m', null],
  ['12:01:00.000 [main] INFO o.a.z.s.q.QuorumPeer - %m', null],
  ['%m', null],
] as const)
  test(`the pattern ${pattern} gives the events in order, and no invented time`, async (t) => {
    const { verdict, epochs, unknowns } = await reportWith(t, {
      'zk.log': joining.map((each) => pattern.replace('%m', each)),
    })
    t.is(verdict, 'clean')
    t.deepEqual(
      epochs[0]!.moments.filter(({ server }) => server === '1').map((each) => [each.kind, each.time]),
      ['start', 'looking', 'sync', 'follows'].map((kind) => [kind, time]),
    )
    t.is(
      unknowns.some((line) => line.includes('no clear dates')),
      time === null,
    )
  })

test('rotated logs without dates show no rollback', async (t) => {
  const startAt = (zxid: string) => ['Starting quorum peer', `New election. My id = 1, proposed zxid=${zxid}`]
  const leads = 'Have quorum of supporters; starting up and setting last processed zxid: 4294967296'
  const report = await reportWith(t, {
    'zk.log': startAt('0x200000005'),
    'zk.log.1': [...startAt('0x0'), leads],
  })
  t.is(report.verdict, 'clean', report.sentence)
  t.is(report.epochs[0]!.leader, null)
})

test('without dates, a vote shows what its server had before a synchronization', async (t) => {
  const lines = [
    'New election. My id = 1, proposed zxid=0x100000007',
    'Truncating log to get in sync with the leader 0x100000005',
  ]
  const { epochs } = await reportWith(t, { 'zk.log': lines })
  t.regex(JSON.stringify(epochs), /by TRUNC from 0x100000007 to 0x100000005/)
})

test('estimated times prove nothing', (t) => {
  const events = [0, 60_000].map((time) => ({ kind: 'follows', server: '1', time }) as const)
  t.deepEqual(provenWithout(0x1_0000_0001n, 1000, events), ['1'])
  t.deepEqual(
    provenWithout(
      0x1_0000_0001n,
      1000,
      events.map((event) => ({ ...event, isUndated: true })),
    ),
    [],
  )
})

test('the message of an exception has the time of the line before it', async (t) => {
  const { verdict, sentence } = await reportWith(t, {
    'zk.log': [
      '2026-01-01 12:00:00,000 - INFO - Starting quorum peer',
      '2026-01-01 12:30:00,000 - WARN - Exception when following the leader',
      'java.io.IOException: Leaders epoch, 2 is less than accepted epoch, 9',
    ],
  })
  t.is(verdict, 'fault')
  t.regex(sentence, /Leaders epoch, 2/)
})

test('a follower of release 3.4 shows by its first proposal', (t) => {
  const kindsIn = (...lines: string[]) => {
    const log = emptyLog()
    for (const line of lines) readLine(log, `2026-01-01 12:00:00,000 - ${line}`)
    return log.lines.map(({ kind }) => kind)
  }
  const warning = 'Got zxid 0x100000001 expected 0x1'
  t.deepEqual(kindsIn('Server environment:zookeeper.version=3.4.6-1569965', warning), ['follows'])
  t.deepEqual(kindsIn(warning), [])
})

test('a failed TRUNC at level WARN counts only while the files show no repair', async (t) => {
  // The zone of these lines is ahead of UTC, and nothing shows that.
  const logs = {
    'zk.log': ['Not able to truncate the log 0x100000005', 'Exiting JVM with code 13'].map(
      (line) => `2026-01-01 20:01:30,000 [myid:1] - ERROR - ${line}`,
    ),
  }
  t.is((await reportWith(t, logs)).verdict, 'clean')
  const { causes } = await reportWith(t, logs, { log: writes(1, 1, 6) })
  t.true(causes.some(({ trace }) => trace.startsWith('server 1 ends at each start')))
})

test('ZOOKEEPER-2623 is fixed in 3.8.5 and 3.9.3', (t) => {
  const affected = ['3.8.4', '3.8.5', '3.9.2', '3.9.3'].filter(
    (release) => possibleIn([release], [knownBugs.loneCheck]).length > 0,
  )
  t.deepEqual(affected, ['3.8.4', '3.9.2'])
})

test.serial(
  'PROOF-38: the own log of a standalone server shows that it started with less than it had',
  async (t) => {
    const sentenceAfter = async (...logs: string[]) => {
      const folder = makeFolders(temporaryFolder(t), { log: writes(0, 1, 9) })
      const lines = logs.flatMap((name) => ['Starting server', `Creating new log file: ${name}`])
      writeFileSync(
        join(folder, 'zk1/server.log'),
        lines.map((text, step) => `2026-01-01 12:00:0${step},000 - INFO - ${text}\n`).join(''),
      )
      return (await reportOf(folder)).sentence
    }
    t.regex(await sentenceAfter('log.1', 'log.5'), /^no fault/)
    t.regex(
      await sentenceAfter('log.5', 'log.1'),
      /wrote log\.5, and started again with nothing.*server 1 was emptied/,
    )
    t.regex(
      await sentenceAfter('log.5', 'log.5'),
      /^writes may be lost: .* wrote log\.5, and started again at 0x4/,
    )
  },
)
