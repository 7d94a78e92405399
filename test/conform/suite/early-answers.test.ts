/** SERVICE-26: on a slow disk, the suite finds a server that answers before its fsync. */
// runner: large
import test from 'ava'
import { timingCases } from '../../../src/conform/suite/oracle/early-answers.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { OwnMachine } from '../../support/own-machine.js'
import { runConform } from './run-conform.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { mutants } from '../../../tools/mutants/list/index.js'

test('SERVICE-26: a server that waits for each fsync passes', async (t) => {
  const machine = new OwnMachine({}, 40)
  await machine.start()
  t.teardown(machine.kill)
  const { results } = await runSuite({ host: '127.0.0.1', port: machine.port }, timingCases(40))
  t.deepEqual(new Set(results.map(({ outcome }) => outcome)), new Set(['passed']))
})

test('SERVICE-26: a server that skips the fsync fails by its replies, notifications and reads', async (t) => {
  const server = await startServer({ config: { forceSync: 'no' } })
  t.teardown(() => server.stop())
  const { code, text } = await runConform(`${server.port}`, '--fsync-delay', '400')
  t.is(code, 1)
  t.regex(text, /^not conformant: writes are visible before they are on disk \(SERVICE-26\)\. 6 of 6 cases/)
})

test('SERVICE-26: a server that answers with an fsync that began before the write fails', async (t) => {
  const mutant = mutants.find(({ id }) => id === 'reply-before-durable')!
  const mutated = (await importMutated('dist/test/support/own-machine.js', mutant)) as {
    OwnMachine: typeof OwnMachine
  }
  const machine = new mutated.OwnMachine({}, 200)
  await machine.start()
  t.teardown(machine.kill)
  const { results } = await runSuite({ host: '127.0.0.1', port: machine.port }, timingCases(200).slice(0, 3))
  t.true(results.some(({ deviation }) => deviation?.code === 'before-disk reply'))
})
