/** `--class essential` runs every case for clients, and fails only for Essential failures. */
// runner: large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { conformArguments } from '../../support/conform-cases.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { classOf } from '../../../src/conform/suite/oracle/clauses.js'
import { deriveWrongPassword } from '../../../src/conform/suite/wrong-credentials.js'
import { mistakes, startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFile } from '../../support/folders.js'
import { baseline, fails, passes, report, waive } from '../report/runs.js'
import { runConform } from '../suite/run-conform.js'

const run = { suite: 'server', isOfEssential: true } as const
const passed = passes('TREE-41: essential')
const inExactCase = fails('TREE-11: exact', 'x', { rule: 'TREE-49' })

test('--class essential has all cases of a default run', (t) => {
  const names = (...args: string[]) => conformArguments(['2181', ...args]).cases.map(({ name }) => name)
  t.deepEqual(names('--class', 'essential'), names())
})

test("a failure's class decides the run, and not its case's", (t) => {
  const exact = fails('TREE-11: exact')
  t.regex(report([passed, exact], [], run).text, /^1 failure outside the class/m)
  for (const args of [[], baseline(t, [passed, passes('TREE-11: exact')], run)]) {
    t.regex(report([passed, exact], args, run).text, /^it: (conformant|passed)\./m)
    t.is(report([passed, inExactCase], args, run).code, 1)
    t.is(report([passed, { ...exact, further: [inExactCase] }], args, run).code, 1)
  }
})

test('an Exact failure that ends an Essential case leaves the run incomplete, until it is waived', (t) => {
  const results = [passed, fails('TREE-49: ended', 'x', { rule: 'TREE-11', line: 1 })]
  t.regex(report(results, [], run).text, /^incomplete: x \(TREE-11\)/)
  t.is(report(results, waive(t, 'TREE-11: ours'), run).code, 0)
})

test('a baseline of edition 6 excuses the cases that its --class essential left out', (t) => {
  const codeWith = (edition: number) => {
    const text = report([passed], ['--json'], run).text.replace(/"edition": \d+/, `"edition": ${edition}`)
    return report([passed, inExactCase], ['--baseline', temporaryFile(t, 'old.json', text)], run).code
  }
  t.deepEqual([6, 10].map(codeWith), [0, 1])
})

test('the races that Apache 3.9.6 shows to clients are Exact, unless they lose data', (t) => {
  const waivers = readFileSync('docs/waivers/apache-3.9.6-timing.txt', 'utf8')
  const cases = readCases()
  for (const [line, rule = '', title, code = ''] of waivers.matchAll(
    /^(?!BROADCAST|SERVICE-61)(\S+)(?: in .*"(.*)")? as "(.*)":.*docs\/deviations/gm,
  )) {
    const name =
      title === undefined ? passed.case.name : cases.find((each) => each.name.endsWith(title))!.name
    // Only the leader's stale read is a detail.
    t.is(classOf(fails(name, 'x', { rule, code, isDetail: rule === 'SERVICE-33' })), 'Exact', line)
  }
})

test("the symptoms of Apache's races are Essential elsewhere", (t) => {
  const codes = {
    'SERVICE-33': 'stale-after-sync',
    'SERVICE-56': 'never-expires',
    'ACL-50': 'not-refused Ok',
    'TREE-50': 'wrong-error delete NotEmpty Ok',
  }
  for (const [rule, code] of Object.entries(codes))
    t.is(classOf(fails(`${rule}: x`, 'x', { code })), 'Essential')
})

test('a failure of an Exact operation is Exact under any rule', (t) => {
  const classWith = (code: string) => classOf(fails('SERVICE-12: x', 'x', { code }))
  t.deepEqual(['unanswered whoAmI', 'unanswered sync'].map(classWith), ['Exact', 'Essential'])
})

test("SESSION-42: a refusal's protocolVersion is Exact, and its session id Essential", async (t) => {
  for (const [offset, due] of [
    [3, 0],
    [15, 1],
  ] as const) {
    const server = await startFaultyServer({
      alter: (frame, op) => {
        if (op === 'connect' && frame.readInt32BE(4) === 0) frame[offset] = 42
      },
    })
    t.teardown(() => server.stop())
    const only = ['--only', 'an unknown session', '--only', 'a refusal consists', '--only', 'TREE-49']
    const { code, text } = await runConform(String(server.port), '--class', 'essential', ...only)
    t.is(code, due, text)
    t.regex(text, /the refusal has a wrong/)
  }
})

test('SESSION-41: a wrong password differs even from a right one of zeros', (t) => {
  for (const attempt of [0, 1, 2]) t.true(deriveWrongPassword(Buffer.alloc(16), attempt).includes(1))
})

test("SERVICE-30, WIRE-22: the zxid of auth, and a missing readOnly byte, don't fail Essential", async (t) => {
  let last = 0n
  const server = await startFaultyServer({
    alter: (frame, op) => {
      if (op === 'auth') frame.writeBigInt64BE(last, 4)
      else if (op !== 'connect' && frame.readBigInt64BE(4) > last) last = frame.readBigInt64BE(4)
      return mistakes.noReadOnly(frame, op)
    },
  })
  t.teardown(() => server.stop())
  const only = ['the same password', 'auth is answered', 'SESSION-18'].flatMap((each) => ['--only', each])
  const { code, text } = await runConform(String(server.port), '--class', 'essential', ...only)
  t.is(code, 0, text)
  t.deepEqual(text.match(/(?<=^Exact +)[A-Z]\S+/gm)?.sort(), ['SERVICE-30', 'WIRE-22'])
})

test("another failure in a race's case keeps its class", (t) => {
  const { name } = readCases().find((each) => each.name.includes('paused ends no session'))!
  t.is(classOf(fails(name, 'x', { rule: 'SERVICE-12', code: 'output-unexpected' })), 'Essential')
})
