/** Servers that end during a case: the report names the case, and the others are run. */
// runner: large
import anyTest, { type ExecutionContext } from 'ava'
import { commandWord } from '../../../src/base/text/shell-word.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type { Outage } from '../../../src/conform/suite/run/supervisor.js'
import { Interrupted } from '../../../src/conform/suite/run/open-target.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFile } from '../../support/folders.js'
import { inGate } from '../../support/skips.js'
import { runConform, runConformUntil } from './run-conform.js'

// Suites and servers share one event loop, so concurrent tests would use up each other's short timeouts.
const test = anyTest.serial

const cases = parseCases(
  `# TREE-41: one that goes well
a: create /x
# TREE-59: one that ends the server
a: create /x
a: setData /x data=deadly
a: getData /x
# TREE-73: another that goes well
a: create /x data=1
a: getData /x
`,
  'own-cases.txt',
)
const isDeadly = (_: string, record: Buffer): boolean => record.includes('deadly')

test('only one case fails if the server can be restarted', async (t) => {
  const server = await startFaultyServer({ endsAt: isDeadly })
  t.teardown(() => server.stop())
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases, {
    control: server,
    replyTimeout: 2000,
  })
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['passed', 'failed', 'passed'],
  )
  t.is(results[1]!.deviation!.why, 'the server went down during this case')
  t.is(results[1]!.deviation!.cause, 'the server went down at setData')
})

test('a crash that does not recur fails the run, and is recorded with the running cases', async (t) => {
  let times = 0
  const server = await startFaultyServer({ endsAt: (op, record) => isDeadly(op, record) && ++times === 1 })
  t.teardown(() => server.stop())
  const outages: Outage[] = []
  const options = { control: server, replyTimeout: 2000, onOutage: (each: Outage) => outages.push(each) }
  // Generated programs run concurrently, so only a repetition can blame one.
  const programs = cases.map((each) => ({ ...each, isGenerated: true }))
  const { faults, results } = await runSuite({ host: '127.0.0.1', port: server.port }, programs, options)
  t.like(faults, [{ deviation: { rule: 'WIRE-44', code: 'down unknown' } }])
  t.true(results.every(({ outcome }) => outcome === 'passed'))
  t.deepEqual(
    outages.map((each) => [each.text, each.cases.includes(programs[1]!)]),
    [['went down', true]],
  )
})

test('a server that stays down is reported with the running cases', async (t) => {
  const server = await startFaultyServer({ endsAt: isDeadly })
  t.teardown(() => server.stop())
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases, {
    replyTimeout: 1000,
    atOnce: 1,
  })
  t.is(results[0]!.outcome, 'passed')
  t.regex(results[1]!.deviation!.why, /the server went down during this case/)
  t.is(results[2]!.why, 'not reached: the server went down')
})

test('an interrupted run reports its results so far', async (t) => {
  const server = await startFaultyServer({ operations: [], others: 'unanswered' })
  t.teardown(() => server.stop())
  const began = performance.now()
  // Writing the combinations takes seconds of a busy processor, which are no wait for the server.
  const early = await runConformUntil(AbortSignal.timeout(300), `${server.port}`, '--except', 'combination')
  t.is(early.code, 2)
  t.regex(early.text, /\d+ cases skipped: the run was interrupted\n[^]*: incomplete\./)
  t.true(performance.now() - began < 8000)
})

test('an interruption during the cases reports the played ones and cleans up', async (t) => {
  const server = await startFaultyServer({})
  t.teardown(() => server.stop())
  const stop = new AbortController()
  const address = { host: '127.0.0.1', port: server.port }
  const run = runSuite(address, [...cases, ...cases], {
    signal: stop.signal,
    atOnce: 1,
    ended: () => stop.abort(),
  })
  const { results } = await t.throwsAsync(run, { instanceOf: Interrupted })
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['passed', ...Array.from({ length: 5 }, () => 'skipped')],
  )
  const client = await connectClient(address)
  const { result } = await client.request({ op: 'getChildren', path: '/', watch: false })
  t.deepEqual(result, { op: 'getChildren', children: ['zookeeper'] })
  await client.close()
})

test('SESSION-11: session ids that are reused after a crash are reported', async (t) => {
  let count = 0
  const server = await startFaultyServer({
    alter: (frame, op) => {
      if (op === 'connect') frame.writeBigInt64BE(BigInt(++count), 8)
    },
  })
  t.teardown(() => server.stop())
  const start = () => {
    count = 0
    return server.start()
  }
  const crash = readCases().filter(({ name }) => name.startsWith('SESSION-11, SERVICE-50'))
  const control = { kill: server.kill, start }
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, crash, { control })
  t.is(results[0]!.deviation!.rule, 'SESSION-11')
})

/** The report of a server that stays down. */
async function reportOn(
  t: ExecutionContext,
  endsAt: typeof isDeadly,
  programs: readonly string[],
  ...flags: string[]
) {
  const server = await startFaultyServer({ endsAt })
  t.teardown(() => server.stop())
  const file = temporaryFile(
    t,
    'cases.txt',
    programs.map((each, at) => `# TREE-41: case ${at}\n${each}\n`).join(''),
  )
  return (await runConform(`${server.port}`, '--case', file, '--reply-timeout', '5', ...flags)).text
}

inGate(test)('unusual requests come last, and none of several running cases is blamed', async (t) => {
  // Only cases whose clients race run concurrently.
  const racing = ['a: exists deadly', 'a: getData deadly'].map((line) => `${line}\n  b: exists /`)
  const programs = [...racing, 'a: create /x', 'a: create2 /x']
  const text = await reportOn(t, isDeadly, programs, '--at-once=2')
  t.deepEqual(text.match(/^MUST.*/gm), ['MUST WIRE-44: the server went down'])
  t.regex(text, /in flight .*\n +TREE-41: case 0\n +TREE-41: case 1\n/)
  t.regex(text, /isolates the case.*\n +npx zoospec conform \d+ --case .* 5 --at-once 1\n/)
  t.regex(text, /not conformant\. 2 cases passed, 1 failed, 2 not reached/)
})

inGate(test)('ordinary cases run before a rarer operation is even tried', async (t) => {
  const text = await reportOn(t, (op) => op === 'whoAmI', ['a: whoAmI', 'a: create /x'], '--without', 'ttl')
  const without = commandWord('ttl,whoAmI', process.platform)
  t.regex(text, new RegExp(` 5 --without ${without}\n[^]*1 case passed, 1 failed, 1 not reached`))
})
