/** A server with a mistake passes against its own baseline, also in the cases with races. */
import test, { type ExecutionContext } from 'ava'
import { baselineOf } from '../../../src/cli/conform/baseline-argument.js'
import { conformArguments } from '../../support/conform-cases.js'
import { runOnTarget } from '../../../src/conform/suite/run/run-on-target.js'
import { type Case, hasCommand, hasRace } from '../../../src/conform/suite/case.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type * as Embedded from '../../../src/server/io/embedded-server.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { mutants } from '../../../tools/mutants/list/index.js'
import { rotate } from '../../support/skips.js'
import { baseline, report } from './runs.js'

const inServer = { suite: 'server' } as const
const quick = readCases().filter((each) => !hasCommand(each, 'expire', 'wait', 'keeping', 'readingSlowly'))
const races = quick.filter(hasRace)
const ofTree = quick.filter((each) => each.file.startsWith('spec/tree/') && !hasRace(each))

async function startMutant(t: ExecutionContext, id: string) {
  t.timeout(300_000)
  const mutant = mutants.find((each) => each.id === id)!
  const { startServer } = (await importMutated(
    'dist/src/server/io/embedded-server.js',
    mutant,
  )) as typeof Embedded
  const server = await startServer({ config: { maxClientCnxns: 0 } })
  t.teardown(() => server.stop())
  const { port } = server
  const run = async (cases: readonly Case[], races = 1) =>
    (
      await runSuite({ host: '127.0.0.1', port }, cases, {
        replyTimeout: 60_000,
        destructive: true,
        races,
      })
    ).results
  return { port, run }
}

const others = [
  'check-in-multi-passes',
  'version-check-off-by-one',
  'sequence-from-cversion',
  'pzxid-kept-on-delete',
]

for (const [declare, id] of [
  [test.serial, 'delete-ignores-version'] as const,
  ...rotate(test.serial, others, 4),
])
  declare(`${id} passes against its own baseline five times`, async (t) => {
    const { port, run } = await startMutant(t, id)
    const first = await run([...ofTree, ...races], 10)
    t.is(report(first, [], inServer).code, 1)
    const args = baseline(t, first, inServer)
    const recorded = baselineOf({ baseline: [args[1]!], update: false }, { server: races }, () => quick)
    const criteria = { ...inServer, waivers: new Map(), baseline: recorded }
    for (let times = 0; times < 5; times++) {
      const options = { replyTimeout: 60_000, destructive: true, criteria }
      const { results, unconfirmed } = await runSuite({ host: '127.0.0.1', port }, races, options)
      const { code, text } = report(
        results,
        args,
        { ...inServer, unconfirmed },
        ofTree.map(({ name }) => name),
      )
      t.is(code, 0, text)
    }
  })

test.serial('a failure belongs to the first request that deviates, whoever notices it first', async (t) => {
  const { run } = await startMutant(t, 'delete-ignores-version')
  const programs = [
    'delete /x version=7',
    'multi create /y; delete /x version=7; delete /none',
    'multi delete /x version=7',
  ].map(
    (request, at) =>
      `# SERVICE-22: race ${at}\na: create /x\na: exists /x watch\nb: ${request}\n  b: create /x\n  a: exists /x\n`,
  )
  for (const { deviation } of await run(parseCases(programs.join(''), 'own.txt')))
    t.like(deviation, { rule: 'TREE-49', code: 'wrong-error delete Ok BadVersion' })
})

test.serial('random programs continue after a failure that the baseline knows', async (t) => {
  const { port, run } = await startMutant(t, 'sequence-nine-digits')
  const parsed = conformArguments([`${port}`, '--only', 'TREE-42'])
  const [, file] = baseline(t, await run(parsed.cases), inServer)
  const { results } = await runOnTarget(
    { ...parsed, random: { seed: 1, milliseconds: 3000 } },
    {
      ...inServer,
      ended: () => {},
      baseline: baselineOf({ baseline: [file!], update: false }, { server: parsed.cases }, () => quick),
    },
  )
  t.regex(results.at(-1)!.case.name, /random program/)
  t.not(results.at(-1)!.deviation?.code, 'wrong-sequence-number')
})
