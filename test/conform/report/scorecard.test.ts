/** The scorecard: a verdict for each class, one line for each problem, and the same counts in all formats. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { exactTitles } from '../../../src/conform/suite/case-class.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { clauseOf } from '../../../src/conform/suite/oracle/clauses.js'
import { lostServer } from '../../../src/conform/suite/outage-results.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { otherFiles } from '../../../src/conform/suite/storage/prepare-restart.js'
import { outage } from '../../../src/conform/suite/target/target-servers.js'
import { startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFolder } from '../../support/folders.js'
import { inGate } from '../../support/skips.js'
import { baseline, fails, isSkipped, passes, report, waive } from './runs.js'
import { notOffered, notReached } from '../../../src/conform/suite/skip.js'

const server = { suite: 'server' } as const
const run = (results: readonly Result[], ...args: string[]) => report(results, args, server)
const passed = [passes('TREE-41: essential'), passes('TREE-11: exact')]
const pzxid = (isDetail: boolean) =>
  fails('TREE-20: a Stat', 'x', { code: 'wrong-field stat pzxid', cause: 'wrong pzxid', isDetail })
const expiry = { rule: 'SERVICE-56', code: 'never-expires', cause: 'no expiry' }
const immortal = fails('SERVICE-56: an end', 'x', expiry)
const prevented = isSkipped('TREE-85: later', notReached('no expiry'))

test('a class has its own verdict, which needs its cases to be judged, and Exact presumes Essential', (t) => {
  const verdicts = (one: Result) =>
    run([...passed, one], '--details').text.match(/(?<=^E\w+ +)[a-z]+( [a-z]+)?/gm)!
  t.deepEqual(verdicts(pzxid(true)), ['conformant', 'not conformant'])
  t.deepEqual(verdicts(pzxid(false)), ['incomplete', 'not conformant'])
  t.deepEqual(verdicts(immortal), ['not conformant', 'not conformant'])
  t.deepEqual(verdicts(isSkipped('TREE-80: x', notOffered(['multi']))), ['incomplete', 'incomplete'])
})

test('an Essential problem comes first with its consequence, and a report quotes only the violated clause', (t) => {
  const { text } = run([pzxid(true), pzxid(true), immortal])
  t.regex(text, /^not conformant: no expiry/)
  t.regex(
    text,
    /\nEssential +SERVICE-56 +no expiry: dead clients keep their locks\nExact +TREE-20 +wrong pzxid\n/,
  )
  t.regex(text, /rule +TREE-20: \(b\) Its pzxid/)
})

test('a problem without a known consequence states none', (t) => {
  const race = [fails('ACL-61: a race', 'x', { code: 'other', cause: 'an old ACL' })]
  t.regex(run(race).text, /\nEssential +ACL-61 +an old ACL\n/)
  t.like(JSON.parse(run(race, '--json').text), { problems: [{ consequence: '' }] })
})

test('all formats have the same counts', (t) => {
  const [folder, formats] = [temporaryFolder(t), ['html', 'junit', 'tap']]
  const ended = fails('TREE-49: ended', 'x', expiry)
  const withheld = { ...ended, case: { ...ended.case, destructive: '' } }
  const results = [...passed, immortal, ended, withheld, { ...ended }, isSkipped('ACL-10: x', 'why')]
  const { text } = run(results, '--details', ...formats.flatMap((each) => [`--${each}`, join(folder, each)]))
  const [html, junit, tap] = formats.map((each) => readFileSync(join(folder, each), 'utf8'))
  for (const each of [text, html, junit, tap])
    t.regex(each!, /2 cases passed, 1 failed, 3 not reached, 1 skipped/)
  for (const each of [text, html!.replaceAll(/<.*?>/g, ' ')]) t.regex(each, /tree +2 +0 +3 +0\s/)
  t.regex(junit!, /tests="7" failures="1" skipped="4"/)
  t.is(tap!.match(/^not ok/gm)!.length, 1)
  t.like(JSON.parse(run(results, '--json').text), { counts: { passed: 2, failed: 1, notReached: 3 } })
})

test('a finding of Apache is labelled, and fails the run unless the printed flag is given', (t) => {
  const results = (code: string) => [...passed, fails('ACL-61: a race', 'x', { code })]
  const { code, text } = run(results('pending-acl-ignored'))
  t.regex(text, /Exact +ACL-61 .* \(known\)/)
  t.deepEqual(
    [code, run(results('pending-acl-ignored'), ...text.match(/--waive \S+/)![0].split(' ')).code],
    [1, 0],
  )
  t.notRegex(run(results('other')).text, /known/)
})

test('no run is conformant without a passed case', (t) => {
  const [accepted, blocked] = [[immortal], [immortal, prevented]].map((each) =>
    run(each, ...waive(t, 'SERVICE-56: ours')),
  )
  t.notRegex(accepted!.text + blocked!.text, /conformant/)
  t.deepEqual([accepted!.code, blocked!.code], [0, 2])
})

test('a lost server fails a run, though the baseline has no such case', (t) => {
  t.is(run([...passed, lostServer(outage('down', true))], ...baseline(t, passed, server)).code, 1)
})

test('the reasons of skips take five lines', (t) => {
  const reasons = [...'abcdef'.split(''), notOffered(['ttl']), notOffered(['sasl', 'ttl'])]
  const { text } = run(reasons.map((why) => isSkipped('TREE-41: x', why)))
  t.regex(text, /2 cases skipped: .* offer ttl, sasl\n(1 case.*\n){3}3 cases skipped: 3 other reasons/)
})

inGate(test)('the cases of Exact clauses exist, and fail under those clauses', (t) => {
  const all = readCases()
  for (const [id, title] of Object.entries(exactTitles))
    t.like(clauseOf(fails(all.find(({ name }) => title.test(name))!.name, 'x', { rule: 'TREE-41' })), {
      id,
      class: 'Exact',
    })
})

inGate(test)(
  'TREE-14: another error is a matter of order only if the request fails that check too',
  async (t) => {
    const faulty = await startFaultyServer({
      alter: (frame, op) => {
        for (const at of op === 'multi' ? [21, 25] : op === 'delete' ? [12] : [])
          if (frame.readInt32BE(at) === ErrorCode.BadVersion) frame.writeInt32BE(ErrorCode.NotEmpty, at)
      },
    })
    t.teardown(() => faulty.stop())
    const text = ['delete /x', 'multi delete /x', 'delete /x/y'].map(
      (request) => `# TREE-49: ${request}\na: create /x\na: create /x/y\na: ${request} version=7\na: ping\n`,
    )
    const { results } = await runSuite(
      { host: '127.0.0.1', port: faulty.port },
      parseCases(text.join(''), 'own.txt'),
    )
    t.deepEqual(
      results.map((each) => clauseOf(each)?.id),
      ['TREE-14', 'TREE-14', 'TREE-49'],
    )
  },
)

test('a conformant class says how many of its optional cases did not run', (t) => {
  const { text } = run([...passed, isSkipped('TREE-41: on other files', otherFiles)])
  t.regex(text, /^1 of 2 Essential cases passed, and 1 optional .*conformant$/m)
})
