/** The verdict of a class claims only what ran, and its row names the rest with the flags that add it. */
// runner: large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { classOfCase } from '../../../src/conform/suite/case-class.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import type { ClassScore } from '../../../src/conform/suite/report/report.js'
import { type Result, skipped } from '../../../src/conform/suite/result.js'
import { otherFiles } from '../../../src/conform/suite/storage/prepare-restart.js'
import { findSkipReason } from '../../../src/conform/suite/target/skip-reason.js'
import type { Target } from '../../../src/conform/suite/target/target.js'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { onPosix } from '../../support/skips.js'
import { runConform } from '../suite/run-conform.js'
import { baseline, fails, isSkipped, passes, report, waive } from './runs.js'
import { notOffered, unsuitable } from '../../../src/conform/suite/skip.js'
import { findMissingFeatures } from '../../../src/conform/suite/missing-features.js'

const server = { suite: 'server' } as const
const passed = passes('TREE-41: essential')
const launch = ['--launch', `"${process.execPath}" "${process.cwd()}/dist/test/conform/serve.js" {config}`]
const parseClasses = (text: string) => (JSON.parse(text) as { classes: readonly ClassScore[] }).classes

test('each flag that selects cases leaves Essential incomplete, and the run conformant', async (t) => {
  const target = await startServer()
  t.teardown(() => target.stop())
  const all = readCases().filter((each) => classOfCase(each) === 'Essential').length
  const runs = {
    'omit --only': ['--only', 'TREE-49'],
    'omit --level and --only': ['--level', 'core', '--only', 'TREE-49'],
    'omit --only and --except': ['--only', 'TREE-49', '--except', 'only -1'],
    'omit --case': ['--case', temporaryFile(t, 'own.txt', 'a: create /x\n')],
  }
  for (const [remedy, args] of Object.entries(runs)) {
    const { code, text } = await runConform(String(target.port), '--json', ...args)
    const essential = parseClasses(text)[0]!
    const notRun = args[0] === '--case' ? all : all - essential.passed
    t.like(essential, { verdict: 'incomplete', notRun, missing: [{ remedy, cases: notRun }] })
    t.like([code, JSON.parse(text)], [0, { verdict: 'conformant' }])
  }
})

onPosix(test)('a selection of --all, and a shard, leave their class incomplete', async (t) => {
  const { text } = await runConform(...launch, '--all', '--class', 'essential', '--only', 'TREE-49', '--json')
  t.like(parseClasses(text), [
    { verdict: 'incomplete' },
    { verdict: 'incomplete' },
    { verdict: 'not tested' },
  ])
  const output = kept()
  await conformPeerWith([...launch, '--shard', '1/200', '--report', temporaryFolder(t), '--json'], output)
  t.like(parseClasses(output.text())[2], { verdict: 'incomplete', missing: [{ remedy: 'omit --shard' }] })
})

test('the row of a running server names restarts, the ensemble and reaping, on the terminal and in HTML', (t) => {
  const target = { addresses: [{}], missing: new Set(), faulty: new Map(), settings: {} } as unknown as Target
  const results = readCases().map((each) => {
    const why = findSkipReason(each, target, {})
    return why === undefined ? { ...passed, case: each } : skipped(each, why)
  })
  const html = temporaryFile(t, 'report.html', '')
  const { text } = report(results, ['--html', html, '--details'], server)
  const page = readFileSync(html, 'utf8').replaceAll('</tr>', '\n').replaceAll(/<.*?>/g, ' ')
  for (const each of [text, page]) {
    const [row = ''] =
      /Essential +incomplete +\d+ +0 +\d+ +what applications rely on.*?Exact/s.exec(each) ?? []
    t.regex(row, /missing an ensemble \(\d+ cases\): use --launch .* --servers 3/)
    t.regex(row, /missing restarts, .*reaping.*: use --launch \S+ \{config\}\S+ *$/m)
  }
})

test('any unjudged case limits its class, except a generated one and one that needs the files of Apache', (t) => {
  const verdictWith = (one: Result, ...args: string[]) =>
    parseClasses(report([passed, one], ['--json', ...args], server).text)[0]!.verdict
  t.is(verdictWith(isSkipped('SERVICE-70: x', 'the server starts too slowly')), 'incomplete')
  t.is(verdictWith(fails('TREE-41: x', 'x', { rule: 'TREE-11' }), ...waive(t, 'TREE-11: ours')), 'incomplete')
  t.is(verdictWith(isSkipped('SERVICE-70: x', otherFiles)), 'conformant')
  t.is(verdictWith(isSkipped('combination 0001 x', 'no observer')), 'conformant')
})

test('a missing Essential feature fails a run, unless --without or the baseline names it', (t) => {
  const cases = [
    passed,
    isSkipped('TREE-86: x', notOffered(['containers'])),
    isSkipped('TREE-32: x', notOffered(['ttl'])),
  ]
  const results = [...findMissingFeatures(cases, []), ...cases]
  const { code, text } = report(results, ['--details'], { ...server, without: ['ttl'] })
  t.is(code, 1)
  t.regex(text, /^not conformant: the server does not offer containers \(TREE-86\)[^]*--without containers/)
  t.regex(text, /missing containers, which the server lacks \(1 case\)\n.*\n +missing ttl .*: omit --without/)
  t.like(JSON.parse(report(results, ['--json'], server).text), {
    problems: [{ feature: 'containers', class: 'Essential', rule: 'TREE-86', standing: 'failing' }],
  })
  t.deepEqual(findMissingFeatures(cases, ['containers']), [])
  t.is(report(results, baseline(t, results, server), server).code, 0)
  t.is(report(results, baseline(t, [passed], server), server).code, 1)
})

test("an ensemble completes Essential without a single server's pauses, but not without its own", (t) => {
  const verdictWithout = (title: string) => {
    const one = skipped(
      readCases().find(({ name }) => name.includes(title))!,
      unsuitable('no pause'),
    )
    return parseClasses(report([passed, one], ['--json'], { suite: 'ensemble' }).text)[0]!.verdict
  }
  t.deepEqual(['acknowledged before a pause', 'a paused follower'].map(verdictWithout), [
    'conformant',
    'incomplete',
  ])
})
