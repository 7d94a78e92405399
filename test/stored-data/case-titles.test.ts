/**
 * Waivers and baselines of earlier releases still find their cases. If you rename a case, add its title to `earlier-titles.ts`.
 * `waivers.txt.gz` names each rule of each case of its release. `full-baseline.json.gz` is that release's report on its own server.
 */
// runner: large
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { gunzipSync } from 'node:zlib'
import test, { type ExecutionContext } from 'ava'
import { conformArguments } from '../support/conform-cases.js'
import { waiversOf } from '../../src/cli/conform/waivers-argument.js'
import { allClientCases } from '../../src/conform/client/cases/index.js'
import { allPeerCases } from '../../src/conform/peer/cases/index.js'
import { shippedScenarios } from '../../src/cli/conform-peer/conform-real.js'
import type { Case } from '../../src/conform/suite/case.js'
import { Baseline } from '../../src/conform/suite/report/baseline.js'
import { parseEarlierRun } from '../../src/conform/suite/report/earlier-run.js'
import { headingOf } from '../../src/conform/suite/scripted-cases.js'
import { mayHarm, skipped } from '../../src/conform/suite/result.js'
import { unusedWaivers } from '../../src/conform/suite/verdict.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { baseline, fails, isSkipped, passes, report } from '../conform/report/runs.js'
import { runConform } from '../conform/suite/run-conform.js'
import { temporaryFile } from '../support/folders.js'

const unpack = (t: ExecutionContext, release: string, name: string): string =>
  temporaryFile(t, name, gunzipSync(readFileSync(`test/stored-data/files/${release}/${name}.gz`)).toString())

const { cases } = conformArguments(['2181'])
const server = { suite: 'server' } as const

for (const release of ['fecbd58d', '5ab5cf12']) {
  test(`each waiver of ${release} covers a case`, (t) => {
    const waivers = waiversOf(unpack(t, release, 'waivers.txt'))
    const scenarios = [3, 5]
      .flatMap(shippedScenarios)
      .map(({ file }) => ({ name: basename(file), rules: ['BROADCAST-74'], file }))
    const all = [...cases, ...allPeerCases, ...allClientCases, ...scenarios]
    const covering = new Set(
      unusedWaivers(
        all.map((each) => passes(each.name, { case: headingOf(each) })),
        waivers,
      ),
    )
    t.deepEqual(
      [...waivers.keys()].filter((key) => !covering.has(key)),
      [],
    )
  })

  test(`a run without destructive cases has every case of a baseline of ${release}, and is no worse`, (t) => {
    const results = cases.map((each) =>
      each.destructive === undefined ? passes(each.name) : skipped(each, mayHarm),
    )
    const { code, text } = report(results, ['--baseline', unpack(t, release, 'full-baseline.json')], server)
    t.is(code, 0, text)
    t.notRegex(text, /not in this run/)
  })

  test(`the server's behaviours and skips are no worse than in a baseline of ${release}`, async (t) => {
    const own = await startServer({ config: { release: '3.8', maxClientCnxns: 0 } })
    t.teardown(() => own.stop())
    const file = unpack(t, release, 'full-baseline.json')
    const { code, text } = await runConform(`${own.port}`, '--only', 'WIRE-42', '--baseline', file)
    t.is(code, 0, text)
  })
}

for (const [release, hasCombinations] of [
  ['5ab5cf12', false],
  ['18520874', true],
] as const)
  test(`only the combinations that a baseline of ${release} has can fail a run`, (t) => {
    const args = ['--baseline', unpack(t, release, 'full-baseline.json'), '--json']
    const combinations = cases.filter(({ combination }) => combination !== undefined)
    const isBoundary = (name: string) => / (size|closing)=/.test(name)
    const failed = combinations.map(failing)
    const { code, text } = report([passes('TREE-49: other'), ...failed], args, server)
    const { results } = JSON.parse(text) as { results: { baseline: { standing: string } }[] }
    t.deepEqual(
      results.slice(1).map((each) => each.baseline.standing === 'added'),
      combinations.map(({ name }) => !hasCombinations || isBoundary(name)),
    )
    t.is(code, Number(hasCombinations))
  })

interface JsonReport {
  readonly results: readonly object[]
  readonly classes: readonly { readonly class: string; readonly verdict: string }[]
}

const failing = (each: Case) => ({ ...fails('TREE-49: a case'), case: each })

for (const release of ['fecbd58d', '5ab5cf12', '18520874'])
  test(`a baseline of ${release} excuses the cases that its release lacked, whichever it has selected`, (t) => {
    const full = JSON.parse(readFileSync(unpack(t, release, 'full-baseline.json'), 'utf8')) as JsonReport
    const namesWith = (standing: string, earlier: JsonReport['results']) => {
      const run = parseEarlierRun(JSON.stringify({ ...full, results: earlier }))
      const now = cases.map((each) => passes(each.name, { case: each, ...server }))
      const results = new Baseline([run]).compare(now, new Map())
      return results.filter((each) => each.baseline?.standing === standing).map((each) => each.case.name)
    }
    const allPassed = full.results.map((each) => ({ ...each, outcome: 'kept' }))
    t.deepEqual(namesWith('new', allPassed), [], 'list new cases in editions.ts')
    t.deepEqual(namesWith('added', allPassed.slice(0, 1)), namesWith('added', allPassed))
  })

const later = cases.find(({ name }) => name.endsWith('an empty name of an ensemble is accepted'))!

test("a later case is not excused in a user's own file, or beside a newer baseline", (t) => {
  const old = ['--baseline', unpack(t, '5ab5cf12', 'full-baseline.json')]
  const newer = baseline(t, [passes('TREE-49: other')], server)
  t.is(report([failing(later)], old, server).code, 0)
  t.is(report([failing({ ...later, file: 'own.txt' })], old, server).code, 1)
  t.is(report([failing(later)], [...newer, ...old], server).code, 1)
})

test("an excused failure doesn't make its class conformant", (t) => {
  const args = ['--baseline', unpack(t, '5ab5cf12', 'full-baseline.json'), '--json']
  const { code, text } = report([passes('TREE-49: other'), failing(later)], args, server)
  t.like((JSON.parse(text) as JsonReport).classes[0], { class: 'Essential', verdict: 'not conformant' })
  t.is(code, 0)
})

test.serial('a default run is no worse than a baseline of 18520874, though it skips more', async (t) => {
  const own = await startServer({ config: { release: '3.8', maxClientCnxns: 0, extendedTypesEnabled: true } })
  t.teardown(() => own.stop())
  const only = ['TREE-82', 'TREE-92', 'SESSION-19', 'WATCHER-66', 'WIRE-11', 'WIRE-40'].flatMap((rule) => [
    '--only',
    rule,
  ])
  const { code, text } = await runConform(
    `${own.port}`,
    ...only,
    '--baseline',
    unpack(t, '18520874', 'full-baseline.json'),
  )
  t.is(code, 0, text)
})

test('a baseline that was taken with --destructive still needs that flag', (t) => {
  const marked = cases.filter(({ destructive }) => destructive !== undefined)
  const codes = (more: object) => {
    const args = baseline(
      t,
      marked.map(({ name }) => passes(name)),
      { ...server, ...more },
    )
    return new Set(
      marked.map((each) => report([passes('TREE-49: other'), skipped(each, mayHarm)], args, server).code),
    )
  }
  t.deepEqual(codes({ behaviours: {} }), new Set([1]))
  t.deepEqual(codes({}), new Set([0, 1]))
})

test('a client that failed before CLIENT-85 allowed its own clock may be skipped for it', (t) => {
  const [name, client] = ['CLIENT-16: a case', { suite: 'client' }] as const
  const now = [passes('CLIENT-10: other'), isSkipped(name, 'by its own clock (CLIENT-85)')]
  t.deepEqual(
    [fails(name), passes(name)].map((before) => report(now, baseline(t, [before], client), client).code),
    [0, 1],
  )
})

test('an earlier title selects its case, and its failure stays known', (t) => {
  const earlier = 'TREE-70, TREE-72: exists needs no permission'
  const [{ name } = { name: '' }] = conformArguments(['2181', '--only', earlier]).cases
  t.regex(name, /exists needs READ/)
  t.is(conformArguments(['2181', '--except', earlier]).cases.length, cases.length - 1)
  t.is(report([fails(name)], baseline(t, [fails(earlier)])).code, 0)
})

test('a case that an earlier release skipped for create2 may fail against its baseline', (t) => {
  const freed = cases.find(({ name }) => name.includes('a crash during writes loses no answered write'))!
  const results = [
    { ...server, name: freed.name, outcome: 'skipped', failure: undefined, choices: [] },
  ] as const
  const standingIn = (edition: number) =>
    new Baseline([{ edition, choices: [], results }]).compare(
      [{ ...failing(freed), ...server }],
      new Map(),
    )[0]!.baseline?.standing
  t.deepEqual([6, 7].map(standingIn), ['added', 'new'])
})
