/** Crash cases on a server that loses everything it has not synced. */
// runner: large
import test from 'ava'
import { serversOf } from '../../../src/conform/suite/case.js'
import { crashCases } from '../../../src/conform/suite/crashes/crash-cases.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { requireEqual } from '../../../src/conform/suite/oracle/read-subtree.js'
import { connect } from '../../../src/conform/suite/suite-sessions.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { OwnMachine } from '../../support/own-machine.js'
import { inGate } from '../../support/skips.js'

const cases = crashCases().filter((each) => serversOf(each) === 1 && each.crashes.settings === undefined)

/** @param forceSync as in zoo.cfg: whether a write is on disk before it is answered */
async function run(forceSync: boolean): Promise<readonly Result[]> {
  const control = new OwnMachine({ forceSync })
  await control.start()
  try {
    return (await runSuite({ host: '127.0.0.1', port: control.port }, cases, { control })).results
  } finally {
    await control.kill()
  }
}

inGate(test)('zoospec loses no acknowledged write in a crash, and no part of a write', async (t) => {
  for (const { case: one, outcome, deviation, why, transcript } of await run(true))
    t.is(outcome, 'passed', `${one.name}\n${transcript.join('\n')}\n${deviation?.why ?? why ?? ''}`)
})

test('a server that replies before a write is on disk is not conformant', async (t) => {
  const [result] = await run(false)
  t.is(result?.outcome, 'failed')
  t.is(result?.deviation?.rule, 'SERVICE-70')
  t.regex(result?.deviation?.why ?? '', /was answered with zxid 0x\w+, and is missing after the crash/)
})

test('different trees of two servers after a crash are reported', (t) => {
  const stat = {
    czxid: 1n,
    mzxid: 1n,
    pzxid: 1n,
    ctime: 0,
    mtime: 0,
    ephemeralOwner: 0n,
    version: 0,
    cversion: 0,
    aversion: 0,
    dataLength: 1,
    numChildren: 0,
  }
  const znode = (text: string) => ({ data: Buffer.from(text), stat })
  const whole = new Map([
    ['/a', znode('1')],
    ['/a/b', znode('2')],
  ])
  t.is(requireEqual([whole, new Map(whole)]), whole)
  const lacking = new Map([['/a', znode('one child less')]])
  const missing = { message: /^after a crash \/a\/b is \{.*\} on server 1, and missing on server 3$/ }
  t.like(
    t.throws(() => requireEqual([whole, whole, lacking], true), missing),
    { rule: 'BROADCAST-74' },
  )
  t.throws(() => requireEqual([lacking, whole]), { message: /^\/a\/b is missing on server 1/ })
  t.throws(() => requireEqual([whole, new Map([...whole, ['/a', znode('3')]])]), {
    message: /\/a is .* on server 2$/,
  })
})

test('the writes of a crash case do not depend on earlier ones, which a crash may lose', async (t) => {
  const server = await startServer()
  t.teardown(() => server.stop())
  const client = await connect({ host: '127.0.0.1', port: server.port })
  await client.request(parseRequest('create /a'))
  for (const [at, { name, crashes }] of crashCases().entries())
    for (const text of crashes.writes('a', 7 + at))
      t.is((await client.request(parseRequest(text))).err, 0, `${name}: ${text}`)
  await client.close()
})
