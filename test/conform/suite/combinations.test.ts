/** The generated combinations cover all pairs, and their programs do what their values say. */
// runner: large
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { Random } from '../../../src/base/random/random.js'
import { conformArguments } from '../../support/conform-cases.js'
import { parseProgram } from '../../../src/conform/suite/case-file.js'
import { Barrier } from '../../../src/conform/suite/combinations/barrier.js'
import { pairCases } from '../../../src/conform/suite/combinations/combination-cases.js'
import { CoveringArray, type Row, subsets } from '../../../src/conform/suite/combinations/covering-array.js'
import {
  type Combination,
  families,
  isCostly,
  isPossible,
  plainest,
  type Value,
} from '../../../src/conform/suite/combinations/dimensions.js'
import { pairsOf } from '../../../src/conform/suite/report/pair-coverage.js'
import { withTarget } from '../../support/with-target.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { sampleOf, seed } from '../../support/runs.js'
import { baseline, fails, passes, report } from '../report/runs.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'

const running = pairCases({ isEnsemble: false, isConfigurable: false })

for (const strength of [2, 3])
  test(`a covering array of strength ${strength} has each tuple of any possible row, in fewer rows`, (t) => {
    const sizes = [4, 3, 3, 2, 2]
    // The first two constraints together exclude a pair that neither names.
    const isPossible = ([a, b, c, d]: Row) =>
      !(a === 0 && d === 0) && !(b === 0 && d === 1) && !(a === 1 && b === 1 && c === 1)
    const maskOf = (row: Row) => (row[2] === 2 ? 2 : undefined)
    const tuplesOf = (rows: readonly Row[]) =>
      new Set(
        rows
          .flatMap((row) =>
            subsets([...sizes.keys()], strength)
              .filter((some) => maskOf(row) === undefined || some.includes(2))
              .map((some) => some.map((at) => `${at}=${row[at]}`).join()),
          )
          .sort(),
      )
    const all = sizes
      .reduce<Row[]>(
        (rows, size) => rows.flatMap((row) => [...Array(size).keys()].map((each) => [...row, each])),
        [[]],
      )
      .filter(isPossible)
    const rows = [
      ...new CoveringArray(
        { sizes, isPossible, maskOf, isCostly: () => false },
        strength,
        new Random(seed),
      ).rows(),
    ]
    t.deepEqual(tuplesOf(rows), tuplesOf(all))
    t.true(rows.every(isPossible) && rows.length < 0.7 * all.length)
  })

test('the cases for launched targets have the pairs of any possible combination', (t) => {
  const covered = [false, true].map(
    (isEnsemble) =>
      new Set(
        pairCases({ isEnsemble, isConfigurable: true }).flatMap(({ combination }) => pairsOf(combination!)),
      ),
  )
  const random = new Random(seed)
  const drawn = families
    .flatMap((family, at) =>
      Array.from({ length: at === 0 ? 20_000 : 50 }, (): Combination => ({
        ...plainest,
        ...Object.fromEntries(
          Object.entries(family).map(([name, values]) => [name, random.pick<Value>(values)]),
        ),
      })),
    )
    .filter(isPossible)
  t.true(drawn.length > 200)
  t.deepEqual(
    drawn.flatMap((each) =>
      pairsOf(each).filter((pair) => !covered[Number(each.route.role !== undefined)]!.has(pair)),
    ),
    [],
  )
})

test.serial(
  'SERVICE-22: a pending write succeeds, and the operation has the outcome that its combination names',
  async (t) => {
    t.timeout(300_000)
    const server = await startServer({
      config: { release: '3.9', extendedTypesEnabled: true, maxClientCnxns: 0 },
    })
    t.teardown(() => server.stop())
    const certain = running.filter(
      ({ combination: of }) => of!.operation.failsAt !== undefined && !isCostly(of!),
    )
    await withTarget({ host: '127.0.0.1', port: server.port }, { replyTimeout: 60_000 }, async ({ run }) => {
      for (const each of sampleOf(certain, 12)) {
        const { failure, pending, pendingFrom, operation } = each.combination!
        const { outcome, transcript } = await run(each)
        const untilSurvey = transcript.slice(0, transcript.indexOf('> survey /'))
        const replies = untilSurvey
          .filter((line) => line.startsWith('< a: reply'))
          .slice(0, operation.isWrite === true ? -1 : undefined)
        const errorOf = (reply: string) =>
          /"err":(-\d{3})/.exec(reply)?.[1] ?? /zxid \w+, (\w+)/.exec(reply)![1]!
        const name = failure === 'none' ? 'Ok' : failure === 'a later part' ? 'NoNode' : failure
        const message = [each.name, ...untilSurvey].join('\n')
        t.is(outcome, 'passed', message)
        t.true([name, String(ErrorCode[name])].includes(errorOf(replies.at(-1)!)), message)
        if (pendingFrom === 'the pipeline')
          t.is(errorOf(replies.at(-1 - pending.requests.length)!), 'Ok', message)
      }
    })
  },
)

test.serial('WIRE-16: the longest frame has exactly the length of the limit', async (t) => {
  t.timeout(300_000)
  const limit = 128 * 1024
  const server = await startServer({ config: { 'jute.maxbuffer': limit, maxClientCnxns: 0 } })
  t.teardown(() => server.stop())
  const cases = ['longest frame', 'one byte less'].map((size) =>
    running.find(({ name }) => name.includes('multi setData') && name.includes(size))!,
  )
  const run = async (configured: { maxBuffer?: number }) => {
    const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases, {
      configured,
      replyTimeout: 60_000,
    })
    return results.map(({ deviation }) => deviation?.rule)
  }
  t.deepEqual(await run({}), [undefined, undefined])
  t.deepEqual(await run({ maxBuffer: limit + 1 }), ['WIRE-16', undefined])
})

test('the report gives the share of the pairs that ran, and names the values and pairs that did not', (t) => {
  const lost = running.find(({ name }) => name.includes('operation=sync, pending=delete,'))!
  const results = running.map((each) =>
    each.name.includes('operation=sync, pending=delete,')
      ? { ...fails('TREE-41: ends before its operation'), case: each }
      : passes('', { case: each }),
  )
  t.regex(
    report(results, ['--details'], { suite: 'server' }).text,
    /^server: \d+ of \d+ pairs ran \(9\d %\); not run .*origin=log/m,
  )
  t.regex(report(results, [], { suite: 'server' }).text, /: not conformant\. \d{4} cases passed/)
  const [{ notRun }] = JSON.parse(report(results, ['--json'], { suite: 'server' }).text).pairs as [
    { notRun: string[] },
  ]
  const values = notRun.slice(0, 7).map((each) => each.replace(/^settings=.*/, 'settings'))
  t.deepEqual([...new Set(values)].sort(), [
    'number=many sessions',
    'origin=log',
    'origin=snapshot',
    'settings',
  ])
  t.true(notRun.includes('operation=sync × pending=delete'))
  t.true(
    notRun
      .slice(7)
      .every((pair) => pair.includes('size=longest') || pairsOf(lost.combination!).includes(pair)),
  )
})

test('a baseline has a line for each combination that fails', (t) => {
  const server = { suite: 'server' } as const
  const failures = running.slice(0, 2).map((each) => ({ ...fails('TREE-49: x'), case: each }))
  const flags = baseline(t, [failures[0]!], server)
  t.deepEqual(
    failures.map((each) => report([each], flags, server).code),
    [0, 1],
  )
})

test('only their own words select combinations', (t) => {
  const count = (...flags: string[]) =>
    conformArguments(['2181', ...flags]).cases.filter(({ combination }) => combination).length
  t.deepEqual(
    [
      count(),
      count('--only', 'combination 0417'),
      count('--only', 'delete'),
      count('--only', 'combination 0417', '--only', 'delete', '--only', 'combination 0418'),
      count('--except', 'combination'),
    ],
    [running.length, 1, 0, 2, 0],
  )
})

test('a range repeats its line within one step, up to a limit', (t) => {
  const commandsOf = (text: string) => parseProgram(text, 'own.txt')[0]!.steps.map(({ commands }) => commands)
  t.deepEqual(commandsOf('s{1..2}: create /n{1..2}'), commandsOf('s1: create /n1\n  s2: create /n2'))
  t.throws(() => commandsOf('a: create /n{1..99999}'), { message: /^own.txt:1: .* 10000 numbers at most/ })
  t.throws(() => commandsOf('wait {1..2}'), { message: /can repeat only/ })
})

test('a barrier does shared work once, when the last party has arrived or left', async (t) => {
  const barrier = new Barrier(3)
  let count = 0
  const meet = () => Promise.all([1, 2].map(() => barrier.share(async () => ++count)))
  const first = meet()
  await new Promise(setImmediate)
  t.is(count, 0)
  barrier.leave()
  t.deepEqual(
    [await first, await meet()],
    [
      [1, 1],
      [2, 2],
    ],
  )
})

test('the suite reads its programs before it connects, and does not block the pings of other runs', async (t) => {
  const events: string[] = []
  const cases = running.slice(0, 2).map((each) => ({
    ...each,
    get steps() {
      events.push('read')
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10) // longer than a time slice
      setImmediate(() => events.push('other work'))
      return each.steps
    },
  }))
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  t.teardown(() => server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await t.throwsAsync(
    withTarget({ host: '127.0.0.1', port }, { cases }, async () => {}),
    { message: /creates no session/ },
  )
  t.deepEqual(events, ['read', 'other work', 'read', 'other work'])
})
