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
import { headingOf } from '../../src/conform/suite/scripted-cases.js'
import { idOf, skipped } from '../../src/conform/suite/result.js'
import { mayHarm } from '../../src/conform/suite/skip.js'
import { loadBaseline } from '../../src/conform/suite/baseline/load-baseline.js'
import { unusedWaivers } from '../../src/conform/suite/verdict.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { fails, jsonBaseline, passes, report } from '../conform/report/runs.js'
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

  test(`a run without destructive cases is no worse than a baseline of ${release}`, (t) => {
    const results = cases.map((each) =>
      each.destructive === undefined ? passes(each.name) : skipped(each, mayHarm),
    )
    const { code, text } = report(results, ['--baseline', unpack(t, release, 'full-baseline.json')], server)
    t.is(code, 0, text)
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
  readonly classes: readonly { readonly class: string; readonly verdict: string }[]
}

const failing = (each: Case) => ({ ...fails('TREE-49: a case'), case: each })

const ids = { server: cases, peer: allPeerCases, client: allClientCases }

test('no two cases of a suite share an id', (t) => {
  for (const own of Object.values(ids)) t.is(new Set(own.map(({ name }) => idOf(name))).size, own.length)
})

test('each case of 0.5.0 keeps its id, and each later one is listed in a new edition', (t) => {
  const stored = readFileSync(unpack(t, '0.5.0', 'all-cases.txt'), 'utf8')
  const { entries } = loadBaseline(stored, { listSelected: () => [], exists: () => true })
  for (const [suite, own] of Object.entries(ids))
    t.deepEqual(
      entries.flatMap((each) => (each.suite === suite && each.kind === 'case' ? each.name : [])).sort(),
      own.map(({ name }) => idOf(name)).sort(),
      'list a new case in load-baseline.ts, and a renamed one in earlier-titles.ts',
    )
})

for (const release of ['fecbd58d', '5ab5cf12', '18520874'])
  test(`a baseline of ${release} expects its own cases to pass, and no later ones`, (t) => {
    const args = ['--baseline', unpack(t, release, 'full-baseline.json')]
    const old = cases.find(({ name }) => name.includes('exists needs READ'))!
    const added = cases.find(({ name }) => name.includes('a network that ends within a byte'))!
    t.deepEqual(
      [old, added].map((each) => report([failing(each)], args, server).code),
      [1, 0],
    )
  })

const later = cases.find(({ name }) => name.endsWith('an empty name of an ensemble is accepted'))!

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

test('the failure of a case stays expected under its new title', (t) => {
  for (const [earlier, text] of [
    ['TREE-70, TREE-72: exists needs no permission', 'exists needs READ'],
    ['TREE-56: a missing znode is reported before a wrong version', 'for setData, a missing znode'],
  ] as const) {
    const { name } = cases.find((each) => each.name.includes(text))!
    t.is(report([fails(name)], jsonBaseline(t, [fails(earlier)])).code, 0)
  }
})
