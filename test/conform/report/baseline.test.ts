/** The rule of baselines, and their file, on made-up results. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { currentEdition } from '../../../src/conform/suite/baseline/load-baseline.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { mergeResults } from '../../../src/conform/suite/merge-repeats.js'
import { lostServer } from '../../../src/conform/suite/outage-results.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { interrupted, mayHarm, notOffered, notReached } from '../../../src/conform/suite/skip.js'
import { outage } from '../../../src/conform/suite/target/target-servers.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { baseline, fails, isSkipped, jsonBaseline, passes, report, waive } from './runs.js'

const must = 'BROADCAST-41: TRUNC cuts the log’s end'
const should = 'ELECTION-35: votes are repeated'
const other = passes('BROADCAST-20: a learner says who it is')
const [ofMulti] = parseCases(`# ${must}\na: multi create /x`, 'own.txt')
const lacking = { ...isSkipped(must, notOffered(['multi'])), case: ofMulti! }
const crashes = fails(must, 'it is down', { rule: 'WIRE-44' })
const lost = { ...lostServer(outage('down')), suspects: [crashes.case] }
const unreached = isSkipped(must, notReached('the server went down'))
const flaky = mergeResults([passes(must), fails(must)])
const selected = { unselected: { classes: ['Peer'], remedy: 'omit --only', isNarrowed: true } } as const

for (const [title, before, now, code, shown] of [
  [
    'an expected failure',
    fails(must),
    fails(must),
    0,
    /^1 case expected to fail\nit: no new failure\.[^\n]*\n$/,
  ],
  [
    'another problem in a failing case',
    fails(must),
    fails(must, 'x', { code: 'other' }),
    1,
    /before +this case was failing already.* uncovered/,
  ],
  ['a new failure', passes(must), fails(must), 1, /before +the baseline does not expect this failure/],
  ['a new failure of a SHOULD', passes(should), fails(should), 1, /it: worse than the baseline\./],
  ['a failure of a case without a line', undefined, fails(must), 1, /not conformant/],
  ['a fix', fails(must), passes(must), 0, /^now passing.*\n +peer case TRUNC cuts the log's end\n/],
  ['a flaky case that passes', flaky, passes(must), 0, /^it: conformant/],
  ['a flaky case that fails', flaky, fails(must), 0, /expected to fail/],
  ['a case that has become flaky', passes(must), flaky, 1, /--repeat.*\n +BROADCAST-41/],
  ['a crash in a failing case', fails(must), crashes, 1, /not conformant/],
  ['an expected crash', crashes, crashes, 0, /it: no new failure, but the server crashed or froze\./],
  ['a crash that is not attributed', fails(must), lost, 1, /not conformant/],
  ['a crash beside a fatal case', crashes, lost, 0, /server crashed/],
  ['a crash in a case that was never reached', unreached, crashes, 0, /server crashed/],
  ['a case that is no longer reached', passes(must), unreached, 1, /expected to pass, but not reached/],
  ['a case that no longer works here', passes(must), isSkipped(must, 'too large'), 1, /but too large/],
  [
    'a case that never worked here',
    isSkipped(must, 'too large'),
    isSkipped(must, 'too large'),
    0,
    /1 skipped/,
  ],
  ['a case that a flag skips', passes(must), isSkipped(must, mayHarm), 0, /1 skipped/],
  ['a lost feature', passes(must), lacking, 1, /feature multi: offered in the baseline, missing now/],
  ['a feature that is still missing', lacking, lacking, 0, /1 skipped/],
  ['a failure of a new feature', lacking, { ...fails(must), case: ofMulti! }, 1, /was failing already/],
  ['a case with one more rule', fails(must), fails(must.replace(':', ', BROADCAST-16:')), 0, /expected/],
] as const)
  test(`against a baseline, ${title} has the exit code ${code}`, (t) => {
    for (const record of [baseline, jsonBaseline]) {
      const found = report([other, now], record(t, [other, ...(before ? [before] : [])]), {}, [must])
      t.regex(found.text, shown)
      t.is(found.code, code)
    }
  })

const withCode = (name: string, code: string) => fails(name, 'it is wrong', { code })

test('a problem has one line, and is accepted in each failing case, but in no other', (t) => {
  const args = baseline(t, [
    withCode(must, 'one #'),
    withCode(should, 'two'),
    withCode('TREE-49: third', 'two'),
    other,
  ])
  t.deepEqual(readFileSync(args[1]!, 'utf8').match(/^peer problem.*/gm), [
    'peer problem one # = fail  # BROADCAST-41: it is wrong',
    'peer problem two = fail  # ELECTION-35: it is wrong',
  ])
  const codeOf = (now: Result) => report([now], args, {}, [must, should, 'third']).code
  t.deepEqual(
    [withCode(must, 'two'), withCode(should, 'one #'), withCode(other.case.name, 'two')].map(codeOf),
    [0, 0, 1],
  )
})

test("a code is hashed if it doesn't fit on a line, or tells how a destructive case fails", (t) => {
  const harmful = withCode(must, 'secret')
  for (const now of [
    withCode(must, 'a = b #\n\uFFFD'),
    { ...harmful, case: { ...harmful.case, destructive: '' } },
  ]) {
    const args = baseline(t, [now])
    t.regex(readFileSync(args[1]!, 'utf8'), /^peer problem sha256:\w+ = fail/m)
    t.deepEqual(
      [args, jsonBaseline(t, [now])].map((each) => report([now], each).code),
      [0, 0],
    )
  }
})

test('a problem loses its line once all failing cases have run without it', (t) => {
  const args = baseline(t, [withCode(must, 'one'), withCode(should, 'two')])
  const update = (...now: Result[]) => {
    report(now, [...args, '--update'], selected, [must, should])
    return readFileSync(args[1]!, 'utf8').match(/(?<=problem )\w+/g)
  }
  t.deepEqual(update(withCode(should, 'two')), ['one', 'two'])
  const fixed = [withCode(must, 'two'), withCode(should, 'two')]
  t.regex(report(fixed, args, selected).text, /^now passing.*\n +peer problem one\n/)
  t.deepEqual(update(...fixed), ['two'])
})

test('--update names what it newly accepts, and the flaky cases that were steady', (t) => {
  const args = baseline(t, [flaky, mergeResults([passes(should), fails(should)]), other])
  const { said } = report(
    [passes(must), fails(should), withCode(other.case.name, 'new')],
    [...args, '--update'],
  )
  t.regex(
    said,
    /newly accepted:\n +peer case a learner says who it is = fail\n +peer problem new = fail +# BROADCAST-20/,
  )
  t.regex(said, /log's end always passed\n +peer case votes are repeated always failed\n/)
})

test('if the server is lost during --update, the cases that had to pass still have to', (t) => {
  const args = baseline(t, [other, passes(must), passes(should)])
  const before = readFileSync(args[1]!, 'utf8')
  const { code, said } = report(
    [other, crashes, isSkipped(should, notReached('the server went down'))],
    [...args, '--update'],
  )
  t.deepEqual([code, readFileSync(args[1]!, 'utf8')], [1, before])
  t.regex(said, /not recorded, because the server was lost.*\n +peer case TRUNC cuts the log's end = fatal\n/)
})

test('a comment stays as long as a line below it does', (t) => {
  const lines = [
    `peer edition = ${currentEdition}`,
    '# both',
    'peer case a = skip',
    'peer case b = skip',
    '# one',
    'peer case c = skip',
  ]
  const file = temporaryFile(t, 'baseline.txt', lines.join('\n'))
  report([passes('TREE-49: a'), passes('TREE-49: c')], ['--baseline', file, '--update'], selected, ['b'])
  t.is(readFileSync(file, 'utf8'), `${lines[0]!}\n# both\npeer case b = skip\n`)
})

test('a new failure alone does not suggest --repeat', (t) => {
  t.notRegex(report([fails(must)], baseline(t, [other]), { suite: 'peer' }).text, /--repeat/)
})

test('a changed behaviour fails a run even beside a fix, but only if both runs have measured it', (t) => {
  const run = (peer: object) => ({ behaviours: { peer } })
  const args = baseline(
    t,
    [fails(must)],
    run({ removesHalves: false, minSessionTimeout: 4000, maxConnections: 48 }),
  )
  const changes = [
    { removesHalves: true },
    { minSessionTimeout: 1 },
    { maxConnections: 10 },
    {},
    { tellsZxid: true },
  ]
  t.deepEqual(
    changes.map((now) => report([passes(must)], args, run(now)).code),
    [1, 1, 1, 0, 0],
  )
  t.is(report([passes(must)], [...args, ...waive(t, 'WATCHER-54: ours')], run(changes[0]!)).code, 0)
})

test('CLIENT-82: another choice of a client fails the run, in both directions', (t) => {
  const keeps = passes('CLIENT-40: a watch survives a lost connection')
  const drops = { ...keeps, choices: [{ rule: 'CLIENT-82', text: 'watches end' }] }
  const against = (before: Result, now: Result, more = {}) => report([now], baseline(t, [before]), more).code
  t.deepEqual([against(keeps, drops), against(drops, keeps), against(drops, drops)], [1, 1, 0])
  t.is(against(drops, keeps, selected), 0, 'the case that shows the choice may not be selected')
})

test('--update sorts the file, and keeps comments, flaky cases and what the run has not selected', (t) => {
  const text = (...lines: string[]) =>
    `# ours\npeer edition = ${currentEdition}\n${lines.join('\n')}\n# end\n`
  const lines = ['peer case b = fail  # issue 7', '# about c', 'peer case c = fail', 'peer case d = flaky']
  const file = temporaryFile(t, 'baseline.txt', text(...lines, 'peer case e = fail', 'peer case f = fail'))
  const results = [fails('TREE-49: c'), fails('TREE-49: b', 'x', { rule: 'WIRE-44' }), fails('TREE-49: a')]
  const update = (more = {}) => {
    t.is(
      report(
        [...results, passes('TREE-49: d'), passes('TREE-49: e')],
        ['--baseline', file, '--update'],
        more,
        ['f'],
      ).code,
      0,
    )
    return readFileSync(file, 'utf8')
  }
  const updated = ['peer case a = fail', 'peer case b = fatal  # issue 7', ...lines.slice(1)]
  const problem = 'peer problem TREE-49 = fail  # TREE-49: it is wrong'
  t.is(update(selected), text(...updated, 'peer case f = fail', problem))
  t.is(update(), text(...updated, problem))
})

test('an interrupted run is incomplete, and records nothing', (t) => {
  const now = [other, isSkipped(must, interrupted)]
  t.is(report(now, baseline(t, [other, passes(must)]), { isPartial: true }).code, 2)
  const file = join(temporaryFolder(t), 'baseline.txt')
  t.is(report(now, ['--baseline', file, '--update'], { isPartial: true }).code, 2)
  t.false(existsSync(file))
})

test('a failure is accepted by any of several baselines, or by its waiver, which needs no line', (t) => {
  const [good, bad] = [baseline(t, [passes(must)]), baseline(t, [fails(must)])]
  const waiver = waive(t, `BROADCAST-41 in "${must}": a race`)
  for (const args of [
    [...good, ...bad],
    [...bad, ...good],
    [...good, ...waiver],
  ])
    t.is(report([fails(must)], args).code, 0)
  report([other, fails(must)], [...good, ...waiver, '--update'])
  t.is(report([fails(must)], good).code, 1)
})

test('JUnit, TAP and HTML fail for the same results as the exit code', (t) => {
  const folder = temporaryFolder(t)
  const formats = ['junit', 'tap', 'html']
  const files = formats.flatMap((format) => [`--${format}`, join(folder, format)])
  report([fails(should), unreached], [...baseline(t, [fails(should), passes(must)]), ...files])
  const [junit, tap, html] = formats.map((format) => readFileSync(join(folder, format), 'utf8'))
  t.regex(
    junit!,
    /tests="2" failures="1" skipped="1"[^]*<skipped message="the baseline expects[^]*<failure type="baseline"/,
  )
  t.regex(tap!, /not ok 1 - .* # TODO the baseline expects.*\n[^]*not ok 2 - [^#\n]*\n/)
  t.regex(html!, /expected to pass, but not reached: the server went down \(BROADCAST-41/)
})

test('a baseline may be saved by PowerShell, which writes UTF-16 and garbles the apostrophes of a report', (t) => {
  for (const args of [baseline(t, [fails(must)]), jsonBaseline(t, [fails(must)])]) {
    const text = readFileSync(args[1]!, 'utf8')
    writeFileSync(args[1]!, `\uFEFF${text.replaceAll('’', 'ΓÇÖ').replaceAll('\n', '\r\n')}`, 'utf16le')
    t.is(report([fails(must)], args).code, 0)
  }
})

test('a file that is no baseline of the suite is refused', (t) => {
  const refused = (args: readonly string[], message: RegExp) =>
    t.throws(() => report([other], args), { message })
  const file = (text: string) => ['--baseline', temporaryFile(t, 'baseline.txt', text)]
  refused(['--baseline', 'no-such.txt'], /no-such\.txt doesn't exist; add --update/)
  refused(['--update'], /needs one --baseline/)
  refused(file(''), /has no results of the suite "peer"/)
  refused(baseline(t, [other], { suite: 'server' }), /has no results of the suite "peer"/)
  refused(file(report([other]).text), /error in line 1: expected a line such as/)
  refused(file('\npeer case a = fails'), /line 2: expected fail\|flaky.* found "fails"/)
  refused(file('peer edition = 11\npeer edition = 12'), /second line for "peer edition"/)
  refused(file('peer edition = 999'), /upgrade zoospec/)
  refused(file('peer edition = 8'), /line 1: no release has written the revision 8; expected 11 to/)
  for (const line of [
    'case x = fail',
    'behaviour x = true',
    'feature x = missing',
    'probe x = fail',
    'choice x = made',
    'edition x = 11',
  ])
    for (const flags of [[], ['--update']])
      refused([...file(`peer edition = 11\npeer ${line}`), ...flags], /error in line 2: .*"x"/)
  refused(file(report([other], ['--json']).text.slice(0, 200)), /damaged JSON report/)
  refused(file('{"results":[7]}'), /damaged JSON report/)
  refused([...jsonBaseline(t, [other]), '--update'], /is a JSON report, but --update writes text/)
  refused(jsonBaseline(t, [fails(must)], { isPartial: true }), /is of an interrupted run/)
  refused(jsonBaseline(t, [lacking]), /has no case that ran/)
  refused(file('{"matched":3,"broken":null,"name":"a.txt","scenariosLeft":1}\n'), /is of an interrupted run/)
})
