/** With a baseline a run fails for what is worse than before, and only for that. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { differingKeys, masked, placesIn } from '../../../src/conform/suite/oracle/failure-code.js'
import { isSameWay } from '../../../src/conform/suite/report/way-of-failing.js'
import { interrupted, mayHarm, type Result } from '../../../src/conform/suite/result.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { baseline, fails, isSkipped, passes, report, waive } from './runs.js'

const must = 'BROADCAST-41: TRUNC cuts the log’s end'
const should = 'ELECTION-35: votes are repeated'
const other = passes('BROADCAST-20: a learner says who it is')
const lacking = isSkipped(must, 'the server does not offer multi')

const changes: readonly (readonly [string, Result | undefined, Result | undefined, number, RegExp])[] = [
  ['a known failure', fails(must), fails(must), 0, /\n1 failure as in the baseline .*: BROADCAST-41\n/],
  ['a new failure', passes(must), fails(must), 1, /before +passed in the baseline[^]*it: not conformant\./],
  ['a new failure of a SHOULD', passes(should), fails(should), 1, /it: worse than the baseline\./],
  [
    'another failure',
    fails(must),
    fails(must, 'it exits'),
    1,
    /another way in the baseline: BROADCAST-41: it is wrong/,
  ],
  [
    'a failure under another rule',
    fails(must),
    fails(must, undefined, { rule: 'BROADCAST-80' }),
    1,
    /another way/,
  ],
  [
    'a reworded failure',
    fails(must, 'it ends', { code: 'exits' }),
    fails(must, 'it exits', { code: 'exits' }),
    0,
    /\n1 failure as in/,
  ],
  [
    'another code with the same words',
    fails(must, 'it ends', { code: 'exits' }),
    fails(must, 'it ends', { code: 'closed' }),
    1,
    /another way/,
  ],
  [
    'a repair',
    fails(must),
    passes(must),
    0,
    /^since the baseline: 1 problem gone, 1 more case passed\n +gone: it is wrong/,
  ],
  [
    'a case that is skipped now',
    passes(must),
    lacking,
    1,
    /^worse than the baseline: played in the baseline, and skipped now: the server/,
  ],
  ['a case that is still skipped', lacking, lacking, 0, /1 skipped/],
  ['a new case that violates a MUST', undefined, fails(must), 1, /before +the baseline has not played/],
  ['a new case that deviates from a SHOULD', undefined, fails(should), 0, /it: conformant with deviations/],
  ['a failure of a feature that was missing', lacking, fails(must), 0, /1 case got further/],
  ['a failure of a case that a flag had skipped', isSkipped(must, mayHarm), fails(must), 1, /not conformant/],
  ['a case that is not selected', passes(must), undefined, 0, /1 case not in this run/],
  [
    'a case that names one more rule',
    fails(must),
    fails(must.replace(':', ', BROADCAST-16:')),
    0,
    /1 failure as in/,
  ],
]

for (const [title, before, now, code, shown] of changes)
  test(`${title} has the exit code ${code}`, (t) => {
    const found = report([other, ...(now ? [now] : [])], baseline(t, [other, ...(before ? [before] : [])]))
    t.regex(found.text, shown)
    t.is(found.code, code)
  })

test('a faulty operation and a search by seed fail a run, though no baseline has them', (t) => {
  const fault = {
    ...fails(must),
    case: { ...fails(must).case, file: 'src/conform/suite/target/try-operations.ts' },
  }
  for (const now of [fault, fails('a random program of seed 7', 'wrong', { rule: 'TREE-49' })])
    t.is(report([other, now], baseline(t, [other])).code, 1)
})

test('an interrupted run is incomplete, not worse', (t) => {
  const now = [other, isSkipped(must, interrupted)]
  t.is(report(now, baseline(t, [other, passes(must)]), { isPartial: true }).code, 2)
})

test('a case that fails now and then is accepted by a second baseline, or by its waiver', (t) => {
  const [good, bad] = [baseline(t, [passes(must)]), baseline(t, [fails(must)])]
  for (const args of [
    [...good, ...bad],
    [...bad, ...good],
    [...good, ...waive(t, `BROADCAST-41 in "${must}": a race`)],
  ])
    for (const now of [passes(must), fails(must)]) t.is(report([now], args).code, 0)
  t.is(report([fails(must, 'it exits')], [...good, ...bad]).code, 1)
})

test('CLIENT-82: another choice of a client fails the run, in both directions', (t) => {
  const name = 'CLIENT-40: a watch survives a lost connection'
  const [keeps, drops] = [
    passes(name),
    passes(name, { choices: [{ rule: 'CLIENT-82', text: 'watches end' }] }),
  ]
  const client = { suite: 'client' } as const
  const against = (before: Result, now: Result, ...args: string[]) =>
    report([now], [...baseline(t, [before], client), ...args], client)
  t.regex(
    against(keeps, drops).text,
    /^worse than the baseline: CLIENT-82: a choice that the baseline lacks: watches end\n/,
  )
  const codes = [against(keeps, drops), against(drops, keeps), against(drops, drops)].map(({ code }) => code)
  t.deepEqual(codes, [1, 1, 0])
  t.is(against(keeps, drops, ...waive(t, 'CLIENT-82: either')).code, 0)
})

test('a written case that fails at another step fails in another way, wherever its file has it', (t) => {
  const at = (step: number, above = ''): Result => {
    const [own] = parseCases(`${above}# TREE-41: twice\na: create /x\na: create /y\n`, 'own.txt')
    return { ...fails(own!.name, 'x', { cause: 'create fails', line: own!.steps[step]!.line }), case: own! }
  }
  t.is(report([at(1, '\n\n')], baseline(t, [at(1)])).code, 0)
  t.regex(report([at(0)], baseline(t, [at(1)])).text, /another way in the baseline at "a: create \/y"/)
})

test('a code has no numbers of a run, but tells paths, fields and lost writes apart', (t) => {
  t.is(masked('/zoospec-k3x/7/a/n-0000000012 0x1f'), '/#/#/a/n# #')
  t.deepEqual([placesIn([5n, 6n, 7n], [5n, 7n, 9n]), placesIn([5n, 6n, 7n], [5n, 6n])], ['1,3,0/3', '1,2/3'])
  t.is(
    differingKeys({ path: '/a', stat: { version: 1 } }, { path: '/a', stat: { version: 2 } }),
    'stat.version',
  )
})

test('the lines of --real --json have their codes too', (t) => {
  const broken = { rule: 'BROADCAST-41', code: 'exits', found: 'it ends' }
  const file = temporaryFile(
    t,
    'real.json',
    JSON.stringify({ matched: 1, name: must, broken, scenariosLeft: 0 }),
  )
  t.is(report([fails(must, 'it exits', { code: 'exits' })], ['--baseline', file], { suite: 'real' }).code, 0)
})

test('without codes, a closed connection is one way of failing, whichever reply it has lost first', (t) => {
  const lost = (cause: string) => ({ rule: 'R', why: `frame 2 is missing: ${cause}`, cause, allowed: [] })
  const closed = (op: string) => lost(`${op} is not answered, and the connection closed`)
  t.true(isSameWay(closed('create'), closed('delete')))
  t.false(isSameWay(closed('create'), lost('create is not answered')))
})

test('without codes, numbers of a run make no other way of failing, but another mistake does', (t) => {
  const isSame = (one: string, two: string, allowed = ['0x100000001, 0x200000001, 0x200000002']) =>
    isSameWay({ rule: 'R', why: one, allowed }, { rule: 'R', why: two, allowed })
  t.true(
    isSame(
      'in its vote, zxid is 0x30000009f, not 0x200000002',
      'in its vote, zxid is 0x300000400, not 0x200000002',
    ),
  )
  t.true(
    isSame(
      'session 0x1a2992a on 127.0.0.1:1201 ends after 9.5 s',
      'session -0x7f on 10.0.0.12:17 ends after 10 s',
    ),
  )
  t.true(
    isSame(
      '/zoospec-k3x/a/n-7 is missing: it printed\nat 10:01 A',
      '/zoospec-9qz/a/n-12 is missing: it printed\nB',
    ),
  )
  t.true(isSame('the zxids are 1, 2, 4', 'the zxids are 10, 12'))
  t.false(isSame('the learner has 0x100000001, 0x200000002', 'the learner has 0x100000001, 0x200000001'))
  t.false(isSame('clients see epoch-1-write-1', 'clients see epoch-1-write-2'))
  t.false(isSame('/x is missing', '/y is missing'))
  const waiting = { rule: 'R', why: 'no message arrives' }
  t.false(isSameWay({ ...waiting, allowed: ['DIFF'] }, { ...waiting, allowed: ['UPTODATE'] }))
})

test('JUnit, TAP and HTML fail for the same results as the exit code', (t) => {
  const folder = temporaryFolder(t)
  const formats = ['junit', 'tap', 'html']
  const files = formats.flatMap((format) => [`--${format}`, join(folder, format)])
  report([fails(should), lacking], [...baseline(t, [fails(should), passes(must)]), ...files])
  const [junit, tap, html] = formats.map((format) => readFileSync(join(folder, format), 'utf8'))
  t.regex(
    junit!,
    /tests="2" failures="1" skipped="1"[^]*<skipped message="fails as in[^]*<failure type="baseline"/,
  )
  t.regex(tap!, /not ok 1 - .* # TODO fails as in the baseline\n[^]*not ok 2 - [^#\n]*\n/)
  t.regex(html!, /skipped now: the server does not offer multi \(BROADCAST-41/)
})

test('a baseline may be saved by PowerShell, which writes UTF-16 and garbles apostrophes', (t) => {
  const text = report([fails(must, 'the log’s end stays')], ['--json']).text
  const file = temporaryFile(t, 'baseline.json', '')
  writeFileSync(file, `\uFEFF${text.replaceAll('’', 'ΓÇÖ').replaceAll('\n', '\r\n')}`, 'utf16le')
  t.is(report([fails(must, 'the log’s end stays')], ['--baseline', file]).code, 0)
})

test('the report of a release that named no suite is a baseline of its own suite', (t) => {
  const results = [{ name: must, outcome: 'broken', rule: 'BROADCAST-41', why: 'it is wrong', allowed: [] }]
  const targets = {
    server: { port: 1, addresses: [{}] },
    ensemble: { port: 1, addresses: [{}, {}, {}] },
    peer: { command: 'x', tickTime: 200 },
    client: { command: 'x' },
  }
  for (const suite of ['server', 'ensemble', 'peer', 'client'] as const) {
    const file = temporaryFile(
      t,
      'old.json',
      JSON.stringify({ verdict: 'not conformant', target: targets[suite], results }),
    )
    t.is(report([fails(must)], ['--baseline', file], { suite }).code, 0)
  }
})

test('a file that is no report of a complete run of the suite is refused', (t) => {
  const refused = (args: readonly string[], message: RegExp) =>
    t.throws(() => report([other], args), { message })
  const file = (text: string) => ['--baseline', temporaryFile(t, 'baseline.json', text)]
  refused(['--baseline', 'no-such.json'], /^--baseline: .*no-such\.json/)
  refused(file(''), /baseline\.json is empty/)
  refused(file(report([other]).text), /is no JSON/)
  refused(file(report([other], ['--json']).text.slice(0, 200)), /is no JSON/)
  refused(file('null'), /has no verdict and results/)
  refused(
    file('{"verdict":"conformant","results":[7]}'),
    /is damaged: result 1: it must be an object, found 7/,
  )
  refused(baseline(t, [fails(must)], { isPartial: true }), /is of an interrupted run/)
  refused(baseline(t, [fails(must), isSkipped(should, interrupted)]), /is of an interrupted run/)
  refused(baseline(t, [lacking]), /has no case that ran/)
  refused(baseline(t, [other], { suite: 'server' }), /found results of server in .*, but none of peer/)
  refused(file('{"matched":3,"broken":null}\n'), /an earlier release wrote it/)
  refused(file('{"matched":3,"broken":null,"name":"a.txt","scenariosLeft":1}\n'), /is of an interrupted run/)
})
