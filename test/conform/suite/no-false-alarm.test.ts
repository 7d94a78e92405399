/** Behaviour that the rules allow and the suite must not report. */
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run-suite.js'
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
  t.is(results[0]!.outcome, 'kept', results[0]!.deviation?.why)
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
  for (const { outcome, deviation } of results) t.is(outcome, 'kept', deviation?.why)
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
  t.deepEqual(await outcomeOf({}), ['kept'])
  t.deepEqual(await outcomeOf({ 'jute.maxbuffer': 4_194_304 }), ['skipped'])
})
