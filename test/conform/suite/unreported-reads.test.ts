/** The suite's own pings and probes don't decide whether a session has expired early. */
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startFaultyServer } from '../../support/faulty-server.js'
import { inGate } from '../../support/skips.js'

// The wait stands for a busy machine, on which the suite sends its last probe long after the case's last request.
const owning = 'a: connect timeout=5000\na: create /x mode=ephemeral\nwait 2000'
const ending = 'a: disconnect\nexpire a'
const cases = parseCases(
  `# SERVICE-56: a write comes last\n${owning}\n${ending}\n` +
    `# SERVICE-56: a read comes last\n${owning}\na: exists /x\n${ending}\n`,
  'own.txt',
)

inGate(test)('SERVICE-56: a server that forgets reads fails only the case that sends one', async (t) => {
  t.timeout(120_000)
  const config = { tickTime: 100, maxSessionTimeout: 60_000 }
  const server = await startFaultyServer({ unreported: ['ping', 'exists'], config })
  t.teardown(() => server.stop())
  const { results } = await runSuite({ host: '127.0.0.1', port: server.port }, cases)
  t.deepEqual(
    results.map(({ outcome, deviation }) => deviation?.code ?? outcome),
    ['passed', 'expired-early'],
  )
})
