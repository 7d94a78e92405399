/** Waivers of rules and of single cases, and what a green report still tells. */
import { readdirSync } from 'node:fs'
import { basename } from 'node:path'
import test from 'ava'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import { allPeerCases } from '../../../src/conform/peer/cases/index.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import type { UntestedParts } from '../../../src/conform/suite/report/not-tested.js'
import { skipped, titleOf } from '../../../src/conform/suite/result.js'
import { fails, passes, report, waive } from './runs.js'
import { notOffered } from '../../../src/conform/suite/skip.js'

const [one, two] = [fails('BROADCAST-41: the log’s end: cut'), fails('BROADCAST-41: TRUNC')]

test('the waiver of a case covers no other case, rule or suite', (t) => {
  const codes = (line: string) => [one, two].map((each) => report([each], waive(t, line)).code)
  t.deepEqual(codes('BROADCAST-41: all'), [0, 0])
  t.deepEqual(codes('BROADCAST-41 in "the log\'s end: cut": a "known": mistake'), [0, 1])
  t.deepEqual(codes('BROADCAST-41 in peer "TRUNC": known'), [1, 0])
  t.deepEqual(codes('BROADCAST-41 in ensemble "TRUNC": known'), [1, 1])
  t.deepEqual(codes('BROADCAST-42 in "TRUNC": known'), [1, 1])
  t.throws(() => codes('BROADCAST-41 in pear "TRUNC": known'), { message: /:1: there is no suite pear/ })
})

const expiry = (title: string, code: string) =>
  fails(`SESSION-26: ${title}`, 'wrong', { rule: 'SERVICE-56', code })

test('a waiver with a code covers one way of failing', (t) => {
  const failures = [expiry('one', 'late a ""'), expiry('one', 'late b'), expiry('two', 'late b')]
  const codes = (key: string) => failures.map((each) => report([each], waive(t, `${key}: a "b": c`)).code)
  t.deepEqual(codes('SERVICE-56 in "one" as "late a """'), [0, 1, 1])
  t.deepEqual(codes('SERVICE-56 in peer "one" as "late"'), [0, 0, 1])
  t.deepEqual(codes('SERVICE-56 as "late b"'), [1, 0, 0])
  t.deepEqual(codes('SERVICE-56 in peer as "late b"'), [1, 0, 0])
  for (const key of ['SERVICE-56 in server as "late"', 'SERVICE-56 as "lat"', 'SESSION-26 as "late"'])
    t.deepEqual(codes(key), [1, 1, 1], key)
  for (const rest of ['in', 'in as "late"', 'as late', 'in "one" as late', 'in "one" with "late"', 'as ""'])
    t.throws(
      () => report([], waive(t, `SERVICE-56 ${rest}: known`)),
      { message: /:1: .*as "its code"/ },
      rest,
    )
})

test('the report prints the waiver of a failure, and reports it once its case passes', (t) => {
  const failure = expiry('one', 'late')
  const args = waive(t, /to waive (.*)/.exec(report([failure]).text)![1]!)
  const { code, text } = report([failure], args)
  t.is(code, 0)
  t.notRegex(text, /the waiver for/)
  t.regex(report([passes('SESSION-26: one')], args).text, /SERVICE-56 in "one" as "late" is not needed/)
})

test('a withheld code is waived by its words or by its hash', (t) => {
  const failure = expiry('one', 'secret b')
  const results = [{ ...failure, case: { ...failure.case, destructive: '' } }]
  for (const code of ['secret', /sha256:\w+/.exec(report(results, ['--json']).text)![0]]) {
    const found = report(results, [...waive(t, `SERVICE-56 as "${code}": known`), '--json'])
    t.is(found.code, 0)
    t.regex(found.text, /"waived": "known"/)
    t.notRegex(found.text, /secret/)
  }
})

test('all generated schedules have one title', (t) => {
  const schedule = fails('schedule 3 of seed 7', 'wrong', { rule: 'BROADCAST-41' })
  const args = waive(t, 'BROADCAST-41 in "a schedule": known')
  t.deepEqual(
    [schedule, one].map((each) => report([each], args).code),
    [0, 1],
  )
})

test('a waiver whose title no case has is reported', (t) => {
  const args = waive(t, 'BROADCAST-41 in "TRUNC": known\nBROADCAST-41 in "TRUNK": known\nTREE-49: all')
  t.regex(report([two], args).text, /^the waiver for BROADCAST-41 in "TRUNK" names no case of this run$/m)
  t.deepEqual(
    /"unmatchedWaivers": \[([^\]]*)/.exec(report([two], [...args, '--json']).text)![1]!.match(/TR\w+/g),
    ['TRUNK'],
  )
})

test('a file includes others, each once', (t) => {
  const [, file] = waive(t, 'include waivers.txt\nBROADCAST-41: all')
  t.is(report([one], waive(t, `include ${file!}`)).code, 0)
})

test('each shipped waiver names a case that exists', (t) => {
  const titles = [...readCases(), ...allPeerCases].map(({ name }) => titleOf(name))
  const scenarios = readdirSync('docs', { recursive: true, encoding: 'utf8' }).map((path) => basename(path))
  const known = new Set([...titles, ...scenarios, 'a schedule', 'a random program'])
  for (const name of readdirSync('docs/waivers')) {
    const keys = [...waiversOf(`docs/waivers/${name}`).keys()]
    t.true(keys.length > 0, name)
    t.deepEqual(
      keys.filter((key) => !/^\S+( in \w+)? as "/.test(key) && !known.has(/"(.*?)"/.exec(key)?.[1] ?? '')),
      [],
      name,
    )
  }
})

test('each waiver of 3.9.6 has a code, and each shipped one a reason', (t) => {
  for (const key of waiversOf('docs/waivers/apache-3.9.6.txt').keys()) t.regex(key, / as "/)
  for (const name of readdirSync('docs/waivers'))
    for (const reason of waiversOf(`docs/waivers/${name}`).values())
      t.regex(reason, /^details withheld$|\(docs\/deviations\.md#/)
})

test("Apache's waivers accept a late end of a session, and no early one", (t) => {
  const cases = readCases().filter(({ rules }) => rules.includes('SESSION-26'))
  for (const name of readdirSync('docs/waivers')) {
    const isAccepted = (code: string) =>
      cases.some((each) => {
        const failure = fails(each.name, 'wrong', { rule: 'SERVICE-56', code })
        return report([failure], ['--waive', `docs/waivers/${name}`], { suite: 'ensemble' }).code === 0
      })
    t.deepEqual(['never-expires', 'expired-early'].map(isAccepted), [true, false], name)
  }
})

test('a green report fits on a screen, and --details shows what is waived', (t) => {
  const results = allPeerCases.map(({ name }, at) => (at % 2 === 0 ? fails(name) : passes(name)))
  const args = waive(t, allPeerCases.map(({ name, rules }) => `${rules[0]!} in "${name}": known`).join('\n'))
  const { code, text } = report(results, args)
  t.is(code, 0)
  t.regex(
    text,
    /^conformant with deviations: .*\n\d+ failures waived \(--details shows them\): .*\n\d+ waivers are not needed.*\ntested against.*\nit: .*\n$/,
  )
  t.regex(report(results, [...args, '--details']).text, /\nWAIVED .*\n[^]*> a request/)
})

test('the report names the rules and features that no played case has tested', (t) => {
  const multi = readCases().find(({ name }) => name.includes('a crash during multis'))!
  const results = [passes('TREE-49: played', { decided: ['TREE-50'] }), skipped(multi, notOffered(['multi']))]
  const notTested = (suite: 'server' | 'client') =>
    (JSON.parse(report(results, ['--json'], { suite }).text) as { notTested: UntestedParts }).notTested
  const { rules, features, of } = notTested('server')
  t.is(rules.length, of - 2)
  t.true(rules.includes('TREE-80') && !rules.includes('TREE-49') && !rules.includes('CLIENT-82'))
  t.true(features.includes('multi') && features.includes('tls') && !features.includes('tree'))
  t.true(features.some((each) => each.startsWith('tree: ')))
  t.true(notTested('client').rules.every((rule) => rule.startsWith('CLIENT-')))
  t.regex(
    report(results, ['--details']).text,
    /^not tested, \d+ of \d+ rules .*: \d+ [A-Z]+, .*\nnot tested, \d+ features: .*multi/m,
  )
})
