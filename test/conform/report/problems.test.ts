/** What a maintainer reads first: the verdict, one problem for each mistake, and the server's outages. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { buildReport, type Run } from '../../../src/conform/suite/report/build-report.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { findProblems } from '../../../src/conform/suite/report/problems.js'
import { formatReport } from '../../../src/conform/suite/report/terminal-report.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { temporaryFolder } from '../../support/folders.js'
import { baseline, fails, passes, report, waive } from './runs.js'

const failure = (rule: string, code: string, why = code) =>
  fails(`${rule}: shows ${code}`, why, { code, cause: code })
const rulesByProblem = (...results: Result[]) =>
  findProblems(results, new Map()).map(({ main, related }) =>
    [main, ...related].map(({ rule }) => rule).join(),
  )

const deletion = failure('TREE-49', 'wrong-error delete Ok BadVersion')
const change = failure('TREE-58', 'wrong-error setData Ok BadVersion')
const notEmpty = failure('TREE-51', 'wrong-error delete Ok NotEmpty')
const java = `exec '/usr/bin/java' -cp '${'/lib/some.jar:'.repeat(9)}' org.apache.QuorumPeerMain {config}`

function page(t: ExecutionContext, results: readonly Result[], args: string[] = [], more: Partial<Run> = {}) {
  const file = join(temporaryFolder(t), 'report.html')
  const { text } = report(results, [...args, '--html', file], more)
  const html = readFileSync(file, 'utf8')
  return { text, html, top: html.slice(0, html.indexOf('<h2>Details')) }
}

test('a missing error is one problem alone and in a multi, but not in another operation', (t) => {
  const multi = failure(
    'TREE-81',
    'wrong-field multi',
    'results.0.err is nothing, not 0, results.1.err is 0, not -103',
  )
  t.deepEqual(rulesByProblem({ ...multi, decided: ['TREE-49'] }, deletion, notEmpty, change), [
    'TREE-49,TREE-81',
    'TREE-51',
    'TREE-58',
  ])
  t.is(rulesByProblem(multi, deletion).length, 2)
})

test('wrong fields of a Stat are separate problems, though they have one rule', (t) => {
  const fields = ['pzxid', 'ctime'].map((field) => failure('TREE-20', `wrong-field stat ${field}`))
  t.deepEqual(rulesByProblem(...fields), ['TREE-20', 'TREE-20'])
})

test('a shared rule, error or subsystem joins no failures', (t) => {
  const results = [
    failure('SERVICE-33', 'wrong-error sync NoNode Ok'),
    failure('SERVICE-33', 'stale-after-sync'),
    failure('TREE-81', 'wrong-field multi', 'results.0.err is nothing, not -101'),
    failure('WATCHER-30', 'notification-missing NodeCreated'),
    failure('SERVICE-47', 'notification-unexpected NodeDeleted'),
  ].map((each) => ({ ...each, decided: ['SERVICE-33'] }))
  t.is(rulesByProblem(...results).length, results.length)
})

test('a problem names its suites and its related symptoms', (t) => {
  const results = [
    { ...failure('TREE-38', 'wrong-error create Ok NodeExists'), suite: 'server' },
    { ...failure('TREE-38', 'wrong-error create2 Ok NodeExists'), suite: 'ensemble' },
  ] as const
  const run = buildReport(
    { subject: 'it', target: {}, results, waivers: new Map(), seconds: 1 },
    () => new Map(),
  )
  const text = (details: boolean) => formatReport(run, { width: 100, paint: noPaint }, details)
  t.regex(text(false), /^not conformant: .* \(TREE-38\)\. 2 of 2 cases affected\n/)
  t.regex(text(false), /suites +server, ensemble\n +related +TREE-38, 1 case: /)
  t.deepEqual(
    [false, true].map((details) => text(details).match(/^MUST/gm)?.length),
    [1, 2],
  )
  t.like(JSON.parse(report(results, ['--json']).text), {
    problems: [{ standing: 'failing', rule: 'TREE-38', cases: 2, related: [{ rule: 'TREE-38' }] }],
  })
})

test('a new failure leads the page with its suite, and does not join a known one', (t) => {
  const { top, html } = page(t, [deletion, change], baseline(t, [deletion, passes(change.case.name)]))
  t.regex(top, /<h1 class="bad">Failed: not conformant, 1 new problem</)
  t.regex(top, /<h3>TREE-58.*\n<p><span class="suite">peer</)
  t.notRegex(top, /TREE-49/)
  t.regex(html, /else <code>BadVersion<\/code>/)
  t.regex(html, /<details><summary>Known from the baseline: 1 problem.*\n.*TREE-49/)
})

test('a run that passes with waivers is not red, and its command is no headline', (t) => {
  const { text, top, html } = page(t, [deletion, passes('TREE-41: one')], waive(t, 'TREE-49: <b>ours</b>'), {
    subject: java,
  })
  t.regex(text, /^conformant with deviations: no new failures; 1 waived\n/)
  t.regex(text, /\njava … QuorumPeerMain: conformant with deviations\. 1 case passed, 1 failed, 0 skipped/)
  t.regex(top, /<h1 class="good">Conformant/)
  t.notRegex(top, /some\.jar|Failed/)
  t.notRegex(html, /class="(bad|failing)"|<b>/)
})

test('a long transcript shows its end, and all with --details', (t) => {
  const long = { ...deletion, transcript: Array.from({ length: 100 }, (_, at) => `line ${at}`) }
  t.regex(report([long]).text, /76 earlier lines.*\n +line 76\n/)
  t.regex(report([long], ['--details']).text, / line 0\n/)
})

test('every report lists an outage, but only the terminal names a destructive case', (t) => {
  const cases = [{ ...deletion.case, name: 'harmful', destructive: '' }]
  const more = {
    outages: [{ suite: 'ensemble', code: 'down', text: 'went down', isPermanent: false, cases }],
  } as const
  const { text, top } = page(t, [passes('TREE-41: one')], [], more)
  t.regex(text, /^1 unplanned restart or outage:\n +ensemble: the server went down during "harmful"/)
  t.regex(top, /<li>ensemble: the server went down; it served again/)
  t.regex(report([], ['--json'], more).text, /went down",\s+"isPermanent": false,\s+"cases": \[\]/)
})

test('one record, one validation or one way of notifying is one problem', (t) => {
  const results = [
    failure('TREE-75', 'wrong-field getACL acl.N.perms'),
    failure('TREE-75', 'wrong-field getACL acl.N.id.id'),
    failure('TREE-34', 'wrong-error create Ok InvalidACL'),
    failure('TREE-61', 'wrong-error setACL NoNode InvalidACL'),
    failure('WATCHER-62', 'notification-missing NodeCreated'),
    failure('WATCHER-63', 'notification-unexpected NodeDeleted'),
    failure('SERVICE-47', 'notification-unexpected NodeCreated'),
    failure('SERVICE-47', 'notification-unexpected NodeDataChanged'),
  ]
  t.is(rulesByProblem(...results).length, 4)
})
