/** One mistake of a server is one problem, and the cases that don't test it still run. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { parseCases, parseProgram } from '../../../src/conform/suite/case-file.js'
import { pairCases } from '../../../src/conform/suite/combinations/combination-cases.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { qualifyLateExpiries } from '../../../src/conform/suite/oracle/ended-sessions.js'
import { pairsOf } from '../../../src/conform/suite/report/pair-coverage.js'
import { findingsOf, type Result } from '../../../src/conform/suite/result.js'
import { runSuite, type SuiteOptions } from '../../../src/conform/suite/run/index.js'
import { featuresOf } from '../../../src/conform/suite/target/features-of.js'
import { omitFeatures } from '../../../src/conform/suite/target/omit-features.js'
import { detectSessionBounds } from '../../../src/conform/suite/target/session-bounds.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { baseline, fails, passes, report, waive } from '../report/runs.js'

async function start(t: ExecutionContext, faults: Faults) {
  t.timeout(120_000)
  const server = await startFaultyServer(faults)
  t.teardown(() => server.stop())
  return { host: '127.0.0.1', port: server.port }
}

async function run(t: ExecutionContext, faults: Faults, program: string, options: SuiteOptions = {}) {
  const found = await runSuite(await start(t, faults), parseProgram(program, 'own.txt'), {
    replyTimeout: 60_000,
    ...options,
  })
  return [...found.faults, ...found.results]
}

const codesOf = (results: readonly Result[]) =>
  results.flatMap(findingsOf).map(({ deviation }) => deviation?.code)

test.serial('SESSION-20: no single wrong timeout becomes a limit', async (t) => {
  const bounds = { minSessionTimeout: 4000, maxSessionTimeout: 40_000 }
  let [left, wrong] = [0, 0]
  const address = await start(t, {
    config: bounds,
    alter: (frame, op) => void (op === 'connect' && left-- === 0 && frame.writeInt32BE(wrong, 4)),
  })
  for (wrong of [1, 7000, 2 ** 31 - 1])
    for (let nth = 0; nth <= 8; nth++) {
      left = nth
      const found = await detectSessionBounds(address, {}, 60_000)
      t.deepEqual([found.bounds, found.fault !== undefined], [bounds, nth < 8])
    }
})

test.serial('a case does not wait for an endless timeout', async (t) => {
  const config = { minSessionTimeout: 2 ** 30, maxSessionTimeout: 2 ** 30 }
  t.regex((await run(t, { config }, 'a: create /x mode=ephemeral\nexpire a'))[0]!.why!, /too long to wait/)
})

const shifted = (ops: readonly string[], offset: bigint): Faults => ({
  alter: (frame, op) => void (ops.includes(op) && frame.writeBigInt64BE(frame.readBigInt64BE(4) + offset, 4)),
})
const readsAndWrites =
  'a: getData /x\na: create /x\na: getData /x\n  b: setData /x data=1\na: exists /x\na: delete /x'

for (const offset of [1n, 5n, -1n])
  test.serial(`SERVICE-30: reads whose zxids are off by ${offset} fail only a probe`, async (t) => {
    const results = await run(t, shifted(['getData', 'exists'], offset), readsAndWrites)
    t.deepEqual(codesOf(results), [`zxid-offset ${offset}`, undefined])
    const [rule, code] = offset > 0n ? ['SERVICE-20', 'zxid-reused write'] : ['SERVICE-24', 'stale-read']
    const earlier = [[], baseline(t, [passes('TREE-41: other')]), waive(t, `${rule} as "${code}": known`)]
    t.deepEqual(
      earlier.map((args) => report(results, args).code),
      [1, 1, 0],
    )
  })

test.serial('the offset of reads hides no wrong zxid of a write', async (t) => {
  const results = await run(t, shifted(['getData', 'delete'], -1n), readsAndWrites)
  t.deepEqual(codesOf(results), ['zxid-offset -1', 'zxid-reused write'])
})

test.serial('SERVICE-30: the zxid of auth accuses no other request', async (t) => {
  t.deepEqual(codesOf(await run(t, shifted(['auth'], 1000n), 'a: auth digest ann:secret\na: create /x')), [
    'wrong-zxid auth',
  ])
})

test.serial(
  'the transcript of a hang ends with the unanswered request, also after a wrong detail',
  async (t) => {
    const faults = {
      silentAfter: Infinity,
      alter(frame: Buffer, op: string) {
        if (op === 'sync' && frame.includes('/x')) frame.write('y', frame.length - 1)
        if (frame.includes('/last')) faults.silentAfter = 0
      },
    }
    const [hung] = await run(t, faults, 'a: sync /x\na: create /last\n  getData /last\n  delete /last', {
      replyTimeout: 3000,
    })
    t.is(hung!.deviation!.rule, 'WIRE-44')
    t.is(hung!.transcript.at(-1), '> a: getData /last')
  },
)

test.serial(
  'SESSION-42: the waiver of a refusal with a negative timeout accepts no positive one',
  async (t) => {
    const refuseWith = (timeOut: number) =>
      run(
        t,
        {
          alter: (frame, op) =>
            void (op === 'connect' && frame.readInt32BE(4) === 0 && frame.writeInt32BE(timeOut, 4)),
        },
        'a: closeSession\na: connect session=a',
      )
    const runs = [await refuseWith(-1), await refuseWith(5000)]
    t.deepEqual(
      runs.map((each) => report(each, waive(t, /to waive (.*)/.exec(report(runs[0]!).text)![1]!)).code),
      [0, 1],
    )
    t.regex(report(runs[1]!).text, /^not conformant: a handshake is accepted that must be refused/)
  },
)

test('a late expiry is called a missing one only if no session of the run expires', (t) => {
  const late = fails('SERVICE-56: late', 'wrong', {
    code: 'never-expires',
    cause: 'sessions of silent clients do not expire',
  })
  const [expiry] = parseCases('# SERVICE-56: in time\na: connect\nexpire a', 'own.txt')
  const beside = (other: Result) => report(qualifyLateExpiries([late, other]), [], { suite: 'server' }).text
  t.regex(beside(passes('TREE-41: other')), /do not expire: dead clients keep their locks/)
  t.notRegex(beside(passes(expiry!.name, { case: expiry! })), /do not expire|keep their locks/)
})

const without = [
  'create2',
  'getEphemerals',
  'getAllChildrenNumber',
  'whoAmI',
  'persistentWatches',
  'removeWatches',
  'quotas',
] as const
const isMissing = (feature: string) => (without as readonly string[]).includes(feature)
const combinations = pairCases({ isEnsemble: false, isConfigurable: false })

test('a combination needs an optional request only as its operation', (t) => {
  for (const each of combinations) {
    const { reduced = each } = omitFeatures(each, isMissing) ?? {}
    const isTested = /create2$|getEphemerals|getAllChildren|addWatch|(check|remove)Watches|setWatches2/.test(
      each.combination!.operation.name,
    )
    t.is([...featuresOf(reduced)].some(isMissing), isTested, each.name)
  }
  t.false(
    pairsOf(combinations[0]!.combination!, ['persistentWatches']).some((pair) => pair.includes('watches=')),
  )
})

test.serial('cases run without the requests that they do not test, and the report says so', async (t) => {
  const cases = readCases().filter(({ name }) =>
    /a new znode's Stat|program 2|white space is no prefix/.test(name),
  )
  const address = await start(t, {
    alter: (frame, op) => void (op === 'exists' && frame.length === 84 && frame.writeInt32BE(9, 56)),
  })
  const { results } = await runSuite(address, cases, { without, replyTimeout: 60_000 })
  for (const each of results)
    t.deepEqual(
      codesOf([each]),
      [each.case.rules.includes('TREE-77') ? undefined : 'wrong-field stat aversion value value'],
      each.case.name,
    )
  t.regex(
    report(results, ['--details']).text,
    /\n1 case skipped: .*\n\d cases ran without the requests of create2, /,
  )
})

test('a baseline notices that a case has lost a feature', (t) => {
  const reduced = passes('TREE-41: one', { omitted: ['create2'] })
  t.deepEqual(
    [reduced, passes('TREE-41: one')].map((before) => report([reduced], baseline(t, [before])).code),
    [0, 1],
  )
})
