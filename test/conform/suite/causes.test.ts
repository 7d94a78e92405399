/** A report groups failed cases by cause, the most frequent first, and its headline names that cause. */
import test from 'ava'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import { causesOf } from '../../../src/conform/suite/causes.js'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import { formatReport } from '../../../src/conform/suite/report/terminal-report.js'
import { jsonReport } from '../../../src/conform/suite/report/json-report.js'
import type { Result } from '../../../src/conform/suite/result.js'
import type { Waivers } from '../../../src/conform/suite/verdict.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { temporaryFile } from '../../support/folders.js'

const cases = parseCases(
  ['TREE-41', 'TREE-49', 'TREE-59', 'WATCHER-30']
    .map((rule) => `# ${rule}: shows ${rule}\na: create /x\na: delete /x\n`)
    .join('\n'),
  'own.txt',
)

function broken(rule: string, deviation: Partial<Deviation>): Result {
  const of = cases.find(({ rules }) => rules[0] === rule)!
  const { line } = of.steps[0]!
  return {
    case: of,
    outcome: 'failed',
    transcript: ['> create /x'],
    decided: [],
    seconds: 0,
    deviation: { rule, why: 'other', allowed: [], line, ...deviation },
  }
}

const cause = 'create is not answered'
const results = [
  broken('TREE-59', { rule: 'WATCHER-30', why: 'late', cause: 'a notification arrives too late' }),
  broken('TREE-49', { rule: 'TREE-41', why: 'no answer within 10 s', cause }),
  broken('TREE-41', { why: 'no answer within 11 s', cause }),
  broken('WATCHER-30', { rule: 'TREE-41', why: 'no answer within 10 s', cause }),
]
const reportOf = (of: readonly Result[], waivers: Waivers = new Map()) => ({
  subject: 'here',
  target: {},
  results: of,
  waivers,
  seconds: 1,
  verdict: 'not conformant' as const,
})
const text = (of: readonly Result[]) => formatReport(reportOf(of), { width: 100, paint: noPaint })

test('cases with the same cause are one finding with the most fitting case as the example', (t) => {
  const [first, second] = causesOf(results)
  t.is(first?.text, cause)
  t.is(first?.example.case.name, 'TREE-41: shows TREE-41')
  t.deepEqual(
    first?.unreached.map((each) => each.case.name),
    ['TREE-49: shows TREE-49', 'WATCHER-30: shows WATCHER-30'],
  )
  t.is(second?.results.length, 1)
})

test('a cause with several rules gets the one that most cases name', (t) => {
  const wrong = 'create answers Ok instead of BadArguments'
  const [found] = causesOf([
    { ...broken('TREE-49', { cause: wrong }), transcript: [] },
    broken('TREE-41', { cause: wrong }),
    { ...broken('TREE-41', { cause: wrong }), transcript: ['> create /x', '> create /y'] },
  ])
  t.is(found?.rule, 'TREE-41')
})

test('without a text of its own, deviations that differ only in names and numbers are one cause', (t) => {
  const of = (why: string) => broken('TREE-41', { why })
  t.is(causesOf([of('zxid 0x1a of /a/b is 12.5 ms old'), of('zxid 0x2 of /c is 3 ms old')]).length, 1)
  t.is(causesOf([of('zxid 0x1a is old'), of('zxid 0x1a is new')]).length, 2)
})

test('the first line names the most frequent cause, and the last one has the counts', (t) => {
  const lines = text(results).trimEnd().split('\n')
  t.is(
    lines[0],
    'not conformant: create is not answered (TREE-41). 3 of 4 cases affected, 1 other problem below',
  )
  t.is(lines.at(-1), 'here: not conformant. 0 cases passed, 2 failed, 2 not reached, 0 skipped, 1.0 s')
})

test('without a played case, the first line names the most frequent reason', (t) => {
  const skipped = cases.map((each, at): Result => ({
    case: each,
    outcome: 'skipped',
    transcript: [],
    decided: [],
    seconds: 0,
    why: at === 0 ? 'another' : 'the server does not offer create',
  }))
  t.regex(text(skipped), /^.*: no case was played\. 3 of 4: the server does not offer create\n/)
})

test('waived deviations come last and are no headline', (t) => {
  const waivers = new Map([['TREE-41', 'on purpose']])
  const found = causesOf(results, waivers)
  t.deepEqual(
    found.map(({ waived }) => waived),
    [undefined, 'on purpose'],
  )
})

test('JSON has the causes and all results', (t) => {
  const report = JSON.parse(jsonReport(reportOf(results))) as {
    causes: { cause: string; cases: number; notReached: number }[]
    results: { rule: string; why: string; allowed: string[]; cause: string; isReached: boolean }[]
  }
  t.like(report.causes[0], { cause, rule: 'TREE-41', level: 'must', cases: 3, notReached: 2 })
  t.like(report.results[1], { rule: 'TREE-41', why: 'no answer within 10 s', cause, isReached: false })
})

test('an unused waiver is reported, unless its cases were not played', (t) => {
  const kept: Result = { ...results[1]!, outcome: 'passed' }
  delete (kept as { deviation?: Deviation }).deviation
  const waivers = new Map([
    ['TREE-49', 'once'],
    ['TREE-41', 'on purpose'],
    ['SESSION-11', 'not played'],
  ])
  const report = reportOf([results[2]!, kept], waivers)
  const told = formatReport(report, { width: 100, paint: noPaint })
  t.deepEqual(told.match(/the waiver for \S+ is not needed/g), ['the waiver for TREE-49 is not needed'])
  t.like(JSON.parse(jsonReport(report)), { needlessWaivers: ['TREE-49'] })
})

test('a waiver for an unknown rule is rejected with its line', (t) => {
  const file = temporaryFile(t, 'waived.txt', '# ours\nTREE-41: on purpose\nLAMP-999: it went\n')
  t.throws(() => waiversOf(file), {
    message: /waived\.txt:3: there is no rule LAMP-999/,
  })
})
