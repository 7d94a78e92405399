/** The suite on an ensemble: it accepts the differences between servers that the rules allow, and finds the others. */
// runner: alone
import test from 'ava'
import { serverActionsOf, serversOf } from '../../../src/conform/suite/case.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { LocalEnsemble } from '../../../src/cli/ensemble/local-ensemble.js'
import { connectWhenReady } from '../../../src/conform/suite/suite-sessions.js'
import { temporaryFolder } from '../../support/folders.js'
import { launches } from '../peer/run-command.js'
import { type Alter, startAlteringProxy } from './altering-proxy.js'
import { runConform } from './run-conform.js'

/** Cases that stop no server. */
const several = readCases().filter((each) => serversOf(each) > 1 && serverActionsOf(each).length === 0)

test('every case for several servers passes on an ensemble and tests one of its rules', async (t) => {
  const folder = temporaryFolder(t)
  const [clientPort] = await freePorts(3)
  const ensemble = await LocalEnsemble.make({ size: 3, clientPort: clientPort!, tickTime: 500, folder })
  ensemble.startAll(() => {})
  t.teardown(() => ensemble.stop())
  const addresses = ensemble.members.map((member) => ({ host: '127.0.0.1', port: member.clientPort }))
  for (const address of addresses) await (await connectWhenReady(address)).close()
  const others = readCases().filter(({ file }) => file === 'spec/watcher/cases/order.txt')
  const { results } = await runSuite(addresses, [...several, ...others], { replyTimeout: 60_000 })
  for (const { case: one, outcome, deviation, why, transcript, decided } of results) {
    t.is(outcome, 'passed', `${one.name}\n${transcript.join('\n')}\n${deviation?.why ?? why ?? ''}`)
    t.true(
      one.rules.some((id) => decided.includes(id)),
      `${one.name}: decided by ${decided.join(', ')}`,
    )
  }
})

/** Runs cases on one server with two addresses, the second of which alters replies. */
async function besides(alter: Alter, only: string): Promise<{ code: number; text: string }> {
  const server = await startServer({ config: { maxClientCnxns: 0 } })
  const proxy = await startAlteringProxy(server.port, alter)
  try {
    return await runConform(
      `${server.port},${proxy.port},${server.port}`,
      '--only',
      only,
      '--reply-timeout',
      '2',
    )
  } finally {
    proxy.close()
    await server.stop()
  }
}

const sync = 'acknowledged to others'

test('a sync that returns too early is reported', async (t) => {
  /** Replies look as if they were from before the last write. */
  const older: Alter = (reply) => {
    if (reply.readInt32BE(0) > 0) reply.writeBigInt64BE(reply.readBigInt64BE(4) - 1n, 4)
  }
  t.is((await besides(() => {}, sync)).code, 0)
  const { code, text } = await besides(older, sync)
  t.is(code, 1)
  t.regex(text, /sync returns zxid 0x\w+, but an earlier write has/)
})

test.serial('an ensemble whose followers answer a sync without the leader violates SERVICE-33', async (t) => {
  t.timeout(120_000)
  const wayward = `${launches('test/conform/peer/wayward-server.js')} sync {config}`
  const flags = ['--servers', '3', '--only', 'more are on their way', '--reply-timeout', '60']
  const { code, text } = await runConform('--launch', wayward, ...flags)
  t.is(code, 1, text)
  t.regex(text, /: a read after a sync misses an acknowledged write \(SERVICE-33\)/)
})

test('a missing notification of another server’s write is reported', async (t) => {
  const { code, text } = await besides(
    (reply) => reply.readInt32BE(0) !== -1 && undefined,
    'a watch fires for a write',
  )
  t.is(code, 1)
  t.regex(text, /b does not get all that is due/)
})

test('cases for several servers are skipped on one server', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const { code, text } = await runConform(`${server.port}`, '--only', sync)
  t.is(code, 2)
  t.regex(text, /an ensemble of 2 servers is needed/)
})
