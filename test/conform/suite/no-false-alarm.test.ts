/** Behaviour that the rules allow and the suite must not report. */
import test from 'ava'
import { treeMachine } from '../../../spec/tree/tree-machine.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { VariantSpec } from '../../../src/conform/suite/oracle/variant-spec.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { startFaultyServer } from '../../support/faulty-server.js'

test('WIRE-31: a notification may come before the reply to an earlier auth', async (t) => {
  const server = await startFaultyServer({ late: { auth: 300 } })
  t.teardown(() => server.stop())
  const cases = parseCases(
    `# WIRE-31: nothing tells which was first
a: create /x
a: getData /x watch
a: auth digest ann:secret
  b: setData /x data=2
`,
    'own-cases.txt',
  )
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases)
  t.is(results[0]!.outcome, 'passed', results[0]!.deviation?.why)
})

test('WIRE-18: the suite opens no more connections than a server accepts', async (t) => {
  const server = await startFaultyServer({ config: { maxClientCnxns: 9 } })
  t.teardown(() => server.stop())
  const text = Array.from(
    { length: 12 },
    (_, at) => `# TREE-41: case ${at}\na: create /x\nb: exists /x\nc: exists /x\n`,
  )
  const cases = parseCases(text.join(''), 'own-cases.txt')
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases)
  for (const { outcome, deviation } of results) t.is(outcome, 'passed', deviation?.why)
})

test('WIRE-16: a larger jute.maxbuffer is no deviation', async (t) => {
  const only = 'a length above the limit closes'
  const outcomeOf = async (config: Readonly<Record<string, number>>) => {
    const server = await startServer({ config })
    t.teardown(() => server.stop())
    const cases = readCases().filter(({ name }) => name.includes(only))
    const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases)
    return results.map(({ outcome }) => outcome)
  }
  t.deepEqual(await outcomeOf({}), ['passed'])
  t.deepEqual(await outcomeOf({ 'jute.maxbuffer': 4_194_304 }), ['skipped'])
})

test.serial('a slow variant does not block the event loop for a whole pipeline', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  let turn = 0
  const timer = setInterval(() => turn++, 1)
  t.teardown(() => clearInterval(timer))
  const turns = new Set<number>()
  const mayDelete = () => {
    turns.add(turn)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6)
    return true
  }
  const machines = { tree: () => treeMachine.provide({ guards: { mayDelete } }) }
  const variantSpec = new VariantSpec({ id: 'slow', title: 'slow', forbidden: [], bounds: {}, machines })
  const cases = parseCases('# TREE-49: a pipeline\na: create /n{1..20}\na: delete /n{1..20}', 'own-cases.txt')
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases, { variantSpec })
  t.is(results[0]!.outcome, 'passed', results[0]!.deviation?.why)
  // The first two requests can share a turn, since `setImmediate` follows the sockets' phase.
  t.true(turns.size >= 19, `${turns.size} turns`)
})
