/** The rule of baselines, on made-up results: a regression is something that worked in the baseline and fails now. */
import test, { type ExecutionContext } from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { mergeRepeats } from '../../../src/conform/suite/merge-repeats.js'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import { joinFindings, type Result, skipped } from '../../../src/conform/suite/result.js'
import { baseline, fails, passes, report } from './runs.js'

const server = { suite: 'server' } as const
const steps = 'a: create /x\na: delete /x version=7\na: getData /x\n'
const cases = parseCases(
  ['TREE-49: one', 'TREE-58: two', 'TREE-69: three'].map((name) => `# ${name}\n${steps}`).join(''),
  'own.txt',
)

type Finding = readonly [step: number, code: string, more?: Partial<Deviation>]
const detail = { isDetail: true }
const crash = (step: number): Finding => [step, 'closed-or-down delete', { rule: 'WIRE-44' }]

/** The findings of the first cases. The others pass. */
const run = (...all: readonly (readonly Finding[])[]): readonly Result[] =>
  cases.map((of, at) => {
    const failures = (all[at] ?? []).map(([step, code, more]) => ({
      ...fails(of.name, code, { rule: 'TREE-49', code, cause: code, line: of.steps[step]!.line, ...more }),
      case: of,
    }))
    return failures.length === 0 ? passes(of.name, { case: of }) : joinFindings(failures)
  })

const compare = (t: ExecutionContext, before: readonly Result[], now: readonly Result[], ...args: string[]) =>
  report(now, [...baseline(t, before, server), ...args], server)

const refused: Finding = [1, 'wrong-error delete APIError BadVersion', detail]
const otherError: Finding = [1, 'wrong-error delete NoNode BadVersion', detail]
const accepted: Finding = [1, 'wrong-error delete Ok BadVersion']

for (const [title, before, now, code] of [
  ['a case that fails later', run([[1, 'old']]), run([[2, 'new']]), 0],
  ['a case that fails earlier', run([[1, 'old']]), run([[0, 'new']]), 1],
  [
    'a failure after a detail',
    run([[0, 'old', detail]]),
    run([
      [0, 'old', detail],
      [2, 'new'],
    ]),
    1,
  ],
  ['a failure after a fixed detail', run([[0, 'old', detail]]), run([[2, 'new']]), 1],
  ['another failure at a step that ended its case', run([[1, 'old']]), run([[1, 'new']]), 0],
  ['a step that now only has a wrong detail', run([accepted]), run([refused]), 0],
  ['another error where a fix has removed the old one', run([refused], [refused]), run([otherError]), 0],
  ['another error without a fix', run([refused], [refused]), run([otherError], [refused]), 1],
  ['a refusal that turns into a success, despite a fix', run([refused], [refused]), run([accepted]), 1],
  ['a crash behind a fixed failure', run([[1, 'old']]), run([crash(2)]), 1],
  ['a known crash behind a fixed failure', run([[1, 'old']], [crash(2)]), run([crash(2)], [crash(2)]), 0],
  ['a known crash in a case that passed', run([crash(1)]), run([crash(1)], [crash(1)]), 1],
  ['a failure that a fixed crash had hidden', run([crash(2)]), run([[0, 'new', detail]]), 0],
] as const)
  test(`against a baseline, ${title} has the exit code ${code}`, (t) => {
    const found = compare(t, before, now)
    t.is(found.code, code, found.text)
  })

test('the report starts with the problems that are gone and the cases that get further', (t) => {
  const { text } = compare(t, run([[1, 'old']], [[1, 'old']]), run([[2, 'new']]))
  t.regex(
    text,
    /^.*\nsince the baseline: 1 problem gone, 1 more case passed, 1 case got further\n +gone: old .*\n +hidden before: new /,
  )
})

test('a case that a known failure had prevented may fail, and the report names the rules that are hidden', (t) => {
  const before = run([[1, 'old']]).with(1, skipped(cases[1]!, 'not reached: old'))
  t.is(compare(t, before, run([], [[0, 'new']])).code, 0)
  t.like(JSON.parse(compare(t, before, before, '--json').text), { hidden: { length: 2 } })
  t.regex(compare(t, before, before).text, /^hidden behind known failures.*: TREE-49, TREE-58$/m)
})

test('late notifications hide surplus ones, and other details do not', (t) => {
  const hiddenBy = (code: string): string[] => {
    const results = run([[1, code, detail]])
    return JSON.parse(compare(t, results, results, '--json').text).hidden
  }
  t.true(hiddenBy('notification-late').includes('SERVICE-47'))
  t.false(hiddenBy('wrong-field stat mtime').includes('SERVICE-47'))
})

test('a server with late notifications may have sent a surplus one that the baseline missed', (t) => {
  const codeOf = (lateRule: string, surplusRule: string) => {
    const late: Finding = [1, 'notification-late', { ...detail, rule: lateRule }]
    const surplus: Finding = [1, 'notification-unexpected NodeDataChanged', { rule: surplusRule }]
    return compare(t, run([late]), run([late], [surplus])).code
  }
  t.is(codeOf('SERVICE-40', 'SERVICE-47'), 0)
  t.is(codeOf('SERVICE-40', 'WATCHER-39'), 1, 'a notification of an unreadable znode is a regression')
  t.is(codeOf('SERVICE-43', 'SERVICE-47'), 1, 'this server is late only after setWatches')
})

const repeated = (...runs: readonly (readonly Result[])[]) =>
  mergeRepeats(runs.map((results) => ({ faults: [], results }))).results

test('a failure that comes and goes is accepted in any case, and listed even if it does not occur', (t) => {
  const steady: Finding = [2, 'steady']
  const before = repeated(run([[1, 'flaky']], [], [steady]), run([], [], [steady]))
  const codeOf = (...findings: readonly Finding[][]) => compare(t, before, run(...findings)).code
  t.deepEqual([codeOf([], [[0, 'flaky']]), codeOf([], [steady]), codeOf([[2, 'new']])], [0, 1, 1])
  t.regex(compare(t, before, run()).text, /^intermittent.*: flaky \(TREE-49\)$/m)
  t.like(JSON.parse(compare(t, before, run(), '--json').text), { intermittent: [{ code: 'flaky' }] })
})

test('a steady failure does not become intermittent because an intermittent one hides it', (t) => {
  const before = repeated(run([[1, 'flaky']]), run([[2, 'steady']]))
  t.is(compare(t, before, run([], [[2, 'steady']])).code, 1)
})

test('a pass fits in 10 lines, and is not called conformant while Essential cases are left', (t) => {
  const unselected = { classes: ['Essential', 'Essential'], remedy: 'omit --quick' } as const
  const results = run([[1, 'old']])
  const { code, text } = report(results, baseline(t, results, server), { ...server, unselected })
  t.is(code, 0)
  t.true(text.trimEnd().split('\n').length <= 10, text)
  t.notRegex(text, /conformant/)
  t.regex(
    text,
    /^2 of 5 Essential cases passed; to run 2 more: npx zoospec conform --launch .* --servers 3$/m,
  )
})

test('a report lists all problems with a crash and an ignored ACL first, and three transcripts', (t) => {
  const failing = (rule: string, code: string, more = {}) =>
    fails(`${rule}: ${code}`, code, { code, cause: code, ...more })
  const results = [
    failing('TREE-22', 'wrong-field stat cversion', { isStalled: true }),
    failing('SERVICE-56', 'never-expires'),
    failing('ACL-50', 'not-refused Ok getData'),
    failing('WIRE-44', 'down'),
  ]
  const { text } = report(results, [], server)
  t.deepEqual(text.match(/(?<=^Essential +)[A-Z]+-\d+/gm), ['WIRE-44', 'ACL-50', 'SERVICE-56', 'TREE-22'])
  t.is(text.match(/^MUST/gm)!.length, 3)
  t.is(report(results, ['--details'], server).text.match(/^MUST/gm)!.length, 4)
})
