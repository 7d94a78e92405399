/** A failure that happens once counts, unless the suite has seen a cause that explains it. */
// runner: alone, large
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Relay } from '../../support/relay.js'
import { type Alter, startAlteringProxy } from './altering-proxy.js'

const parse = (...lines: string[]) =>
  parseCases(['# SERVICE-22: a case', ...lines].join('\n'), 'own-cases.txt')
const [create, read] = ['a: create /x data=marker', 'a: getData /x']
const isRead = (reply: Buffer) => reply.includes('marker')
const corrupt: Alter = (reply) => void reply.write('M', reply.indexOf('marker'))
const shortTimeout = 4000

/** Alters only the first reply that matches. */
function once(matches: (reply: Buffer) => boolean, alter: Alter): Alter {
  let isDone = false
  return (reply) => {
    if (isDone || !matches(reply)) return undefined
    isDone = true
    return alter(reply)
  }
}

async function run(
  t: ExecutionContext,
  cases: ReturnType<typeof parse>,
  alter: Alter,
  startDelay = 0,
  lateness = 0,
) {
  const config = {
    maxClientCnxns: 0,
    tickTime: 200,
    minSessionTimeout: shortTimeout,
    maxSessionTimeout: 60_000,
  }
  const server = await startServer({ config })
  const proxy = await startAlteringProxy(server.port, alter)
  t.teardown(() => {
    proxy.close()
    return server.stop()
  })
  let starts = 0
  const control = {
    kill: () => server.kill(),
    start: () =>
      sleep(startDelay)
        .then(() => server.start())
        .then(() => sleep(starts++ === 0 ? lateness : 0)),
  }
  const { results } = await runSuite({ host: '127.0.0.1', port: proxy.port }, cases, {
    control,
    destructive: true,
  })
  return results[0]!
}

test.serial('a reset of a connection that should stay open fails the case', async (t) => {
  t.like(
    await run(
      t,
      parse(create, read),
      once(isRead, () => 'reset'),
    ),
    { outcome: 'failed' },
  )
})

test.serial('a slow start excuses no failure if the session has survived', async (t) => {
  const cases = parse(
    'a: connect timeout=1',
    create,
    'server: kill',
    'server: start',
    'a: connect session=a timeout=1',
    read,
  )
  t.like(await run(t, cases, once(isRead, corrupt), shortTimeout), { outcome: 'failed' })
})

test.serial('a slow start excuses no end of a session whose client has returned', async (t) => {
  const restart = ['server: kill', 'server: start', 'a: connect session=a timeout=1']
  const cases = parse('a: connect timeout=1', create, ...restart, read, 'a: closeSession')
  let hasRead = false
  const isClose = (reply: Buffer) => (hasRead ||= isRead(reply)) && reply.readInt32BE(0) === 2
  const fail: Alter = (reply) => void reply.writeInt32BE(ErrorCode.SystemError, 12)
  t.like(await run(t, cases, once(isClose, fail), shortTimeout), { outcome: 'failed' })
})

for (const [title, flags, outcome] of [
  ['a session that a slow start has lost excuses no failure of another client', '', 'failed'],
  ['a case is repeated if a slow start has lost a session with an ephemeral', ' mode=ephemeral', 'passed'],
] as const)
  test.serial(title, async (t) => {
    const cases = parse(
      'a: connect timeout=1',
      create + flags,
      'server: kill',
      'server: start',
      'b: getData /x',
    )
    const alter = flags === '' ? once(isRead, corrupt) : () => {}
    t.like(await run(t, cases, alter, 0, shortTimeout + 600), { outcome })
  })

/** Runs a case on one server with two addresses. It closes the first handshakes with a timeout of 7777 ms. */
async function closeHandshakes(t: ExecutionContext, times: number, ...lines: string[]) {
  const server = await startServer({ config: { maxClientCnxns: 0 } })
  const relay = await Relay.to(server.port, {
    answersTo: (client) => (bytes) => {
      const isMarked = client.bytesWritten === 0 && bytes.length >= 12 && bytes.readInt32BE(8) === 7777
      return isMarked && times-- > 0 ? client.end() : client.write(bytes)
    },
    onServerClose: (client) => client.end(),
  })
  t.teardown(() => {
    relay.close()
    return server.stop()
  })
  const address = { host: '127.0.0.1', port: relay.port }
  return (await runSuite([address, address], parse(...lines))).results[0]!
}

test.serial(
  'SESSION-47: a serving member may close a handshake only if it may lag, and only once',
  async (t) => {
    const renew = (server: number) => [
      create,
      'a: disconnect',
      `a: connect session=a timeout=7777 server=${server}`,
    ]
    t.like(await closeHandshakes(t, 1, 'a: connect timeout=7777'), { outcome: 'failed' })
    t.like(await closeHandshakes(t, 1, ...renew(1)), { outcome: 'failed' })
    t.like(await closeHandshakes(t, 2, ...renew(2)), { outcome: 'failed' })
    t.like(await closeHandshakes(t, 1, ...renew(2)), {
      outcome: 'passed',
      unchecked: ['whether the server lagged when it closed the handshake of a'],
    })
  },
)

test.serial('late pings excuse no failure if the session has survived', async (t) => {
  const cases = parse('a: connect timeout=1', create, 'b: create /stall', 'wait 400', read)
  const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, shortTimeout / 2 + 50)
  const stall = once(
    (reply) => reply.includes('/stall'),
    () => void setTimeout(block, 100),
  )
  const fail = once(isRead, corrupt)
  t.like(await run(t, cases, (reply) => stall(reply) ?? fail(reply)), { outcome: 'failed' })
})

for (const [title, offset, outcome] of [
  ['a gap in the zxids can be the write of another client, so its case is repeated', 1n, 'passed'],
  ['no other client explains a write without a zxid', -1n, 'failed'],
] as const)
  test.serial(title, async (t) => {
    const cases = readCases().filter(({ name }) => name.includes('administrative request takes no zxid'))
    const isLastWrite = (reply: Buffer) =>
      reply.readInt32BE(0) === 9 && reply.readInt32BE(12) === ErrorCode.NoNode
    const shift: Alter = (reply) => void reply.writeBigInt64BE(reply.readBigInt64BE(4) + offset, 4)
    t.like(await run(t, cases, once(isLastWrite, shift)), { outcome })
  })

test.serial("a server can't avoid the race of sync by an error", async (t) => {
  let replies = 0
  // The first reply with the path is that of its creation.
  const isSync = (reply: Buffer) => reply.includes('/raced') && ++replies > 1
  const fail: Alter = (reply) => void reply.writeInt32BE(ErrorCode.SystemError, 12)
  const { deviation } = await run(t, parse('a: create /raced', 'a: race b /raced'), once(isSync, fail))
  t.is(deviation?.code, 'fails-in-race sync -1')
})
