/** `conform peer` finds the mistakes of faulty servers and names their rules. */
// runner: alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { runSchedules } from '../../../src/conform/peer/schedules/run-schedules.js'
import { UnusableTarget } from '../../../src/conform/io/unusable-target.js'
import { temporaryFolder } from '../../support/folders.js'
import { conformPeer, launches } from './run-command.js'
import { rotate } from '../../support/skips.js'

const forgetful = `${launches('test/conform/peer/forgetful-server.js')} {config}`

test.serial('a server that does not store the accepted epoch violates BROADCAST-24', async (t) => {
  t.timeout(120_000)
  const { code, text } = await conformPeer(forgetful, '--only', 'BROADCAST-24')
  t.is(code, 1, text)
  t.regex(text, /^MUST BROADCAST-(24|12): an epoch is on disk before it is accepted$/m)
  t.regex(text, /found {4}after a crash its accepted epoch is 0/)
  t.regex(text, /not conformant\. 1 case passed, 1 failed/)
})

const garbled = (mistake: string): string =>
  `${launches('test/conform/peer/garbled-server.js')} ${mistake} {config}`

/** The mistake, the level that is run, and what the report has found. */
const garblings = [
  [
    'round-for-epoch',
    'election',
    /the first vote of a new server, peerEpoch is 0x1, not 0x0, and round is 0x0, not 0x1/,
  ],
  ['zxid-without-epoch', 'election', /in a proposal, zxid is 0x5, not 0x100000005/],
  ['zxid-without-epoch', 'follower', /in the vote of a former follower, zxid is 0x2, not 0x300000002/],
  ['long-vote', 'election', /\d+ bytes that are no message: 00 0\w \w\w 00 00 00 00 00 /],
  ['short-info', 'follower', /found {4}44 bytes that are no packet: 00 00 00 0b /],
  ['short-ack', 'follower', /found {4}16 bytes that are no packet: 00 00 00 03 /],
  ['epoch-without-data', 'follower', /found {4}20 bytes that are no packet: 00 00 00 12 [^]*ACKEPOCH/],
] as const

for (const [declare, [mistake, level, found]] of rotate(test.serial, garblings, 3))
  declare(`wrong bytes are the one cause of all failures: ${mistake}, level ${level}`, async (t) => {
    // Shorter than the reply timeout, which the suite must not wait for.
    t.timeout(50_000)
    const { code, text } = await conformPeer(garbled(mistake), '--level', level, '--at-once', '1')
    t.is(code, 1, text)
    t.regex(text, found)
    t.regex(text, /not conformant\. [01] cases? passed, 1 failed, \d\d not reached/)
  })

/** The mistake, a text that picks its case, the violated rule, and what the report has found. */
const omissions = [
  ['sync', 'ANSWERS-20', 'ANSWERS-20', "the client is answered without the leader's SYNC"],
  ['revalidate', 'SESSION-53', 'SESSION-53', "the client is answered without the leader's REVALIDATE"],
  ['ping', 'answers PINGs', 'BROADCAST-59', '0 PINGs are answered'],
  ['identities', 'has the identities', 'BROADCAST-90', 'identities of the REQUEST: none'],
] as const

for (const [declare, [mistake, only, rule, found]] of rotate(test.serial, omissions, 3))
  declare(`a follower that leaves its leader out violates ${rule}: ${mistake}`, async (t) => {
    const wayward = `${launches('test/conform/peer/wayward-server.js')} ${mistake} {config}`
    const replyTimeout = mistake === 'ping' ? ['--reply-timeout', '5'] : []
    const { code, text } = await conformPeer(wayward, '--only', only, ...replyTimeout)
    t.is(code, 1, text)
    t.true(text.includes(`found    ${found}\n`), text)
    t.true(text.includes(`rule     ${rule}:`), text)
  })

test.serial('a server that does not connect back to a smaller sid violates ELECTION-70', async (t) => {
  const aloof = `${launches('test/conform/peer/aloof-server.js')} {config}`
  const { code, text } = await conformPeer(aloof, '--only', 'ELECTION-70', '--reply-timeout', '5')
  t.is(code, 1, text)
  t.regex(text, /^MUST ELECTION-70: a server that has a leader connects back to a smaller sid that returns$/m)
  t.regex(text, /not conformant\. 1 case passed, 1 failed/)
})

test.serial('a server that writes its epoch before the log violates BROADCAST-47', async (t) => {
  const hasty = `${launches('test/conform/peer/hasty-server.js')} {config}`
  const { code, text } = await conformPeer(hasty, '--only', 'a crash during NEWLEADER')
  t.is(code, 1, text)
  t.regex(text, /^MUST BROADCAST-47: after a crash during NEWLEADER no epoch is on disk without its writes$/m)
})

test.serial('a generated schedule finds a server that does not store the accepted epoch', async (t) => {
  t.timeout(300_000)
  const flags = ['--walk', '1', '--seed', '2', '--shorten', '0']
  const { code, text } = await conformPeer(forgetful, ...flags)
  t.is(code, 1, text)
  t.regex(text, /^MUST [A-Z]+-\d+: schedule 1 of seed 2$/m)
  t.regex(text, /FOLLOWERINFO accepted \d/)
})

/** Runs a schedule on a server that ends at a moment. @returns the report, and for how many plays the server was started */
async function runEnding(t: ExecutionContext, moment: 'truncate' | 'lead', ...flags: string[]) {
  t.timeout(300_000)
  const starts = join(temporaryFolder(t), 'starts')
  const ending = `echo {dir} >> ${starts}; ${launches('test/conform/peer/ending-server.js')} ${moment} {config}`
  const { code, text } = await conformPeer(ending, '--reply-timeout', '20', ...flags)
  t.is(code, 1, text)
  return { text, runs: new Set(readFileSync(starts, 'utf8').trim().split('\n')).size }
}

test.serial('a failing schedule reports that the process ended, and the last packet', async (t) => {
  const { text } = await runEnding(t, 'truncate', '--walk', '3', '--seed', '3', '--shorten', '0')
  // On a busy machine one more packet may be sent before the end is seen, or the leader be lost.
  t.regex(
    text,
    /> \d: TRUNC 0x\w+\n( {4}> \d: .*\n)?( {6}.* closed\n)?  found {4}its process exits\n.*\n  rule {5}(BROADCAST-41|BROADCAST-43|BROADCAST-64)/,
  )
})

test.serial('a failing schedule is shortened, and with --shorten 0 it runs once', async (t) => {
  const run = async (...flags: string[]) => {
    const { text, runs } = await runEnding(t, 'lead', '--walk', '1', '--seed', '11', '--json', ...flags)
    const [{ rule, transcript }] = (JSON.parse(text) as { results: [{ rule: string; transcript: string[] }] })
      .results
    const count = (pattern: RegExp) => transcript.filter((line) => pattern.test(line)).length
    return { rule, runs, crashes: count(/ is killed$/), elections: count(/ elect server /) }
  }
  const unchanged = await run('--shorten', '0')
  t.like(unchanged, { runs: 1, crashes: 1, elections: 2 })
  t.like(await run(), { rule: unchanged.rule, crashes: 0, elections: 1 })
})

test.serial('schedules end with an error if the server does not start', async (t) => {
  const options = { command: 'exit 1', tickTime: 200, replyTimeout: 1000, atOnce: 2, seed: 1, schedules: 500 }
  await t.throwsAsync(runSchedules(options), { instanceOf: UnusableTarget })
})
