/** How long a client relies on its session: never longer than the session lives. */
import test from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Relay } from '../support/relay.js'
import { ScriptedServer } from './scripted-server.js'

/** Welcomed at 0, with a timeout of 6000. */
function connected(): ScriptedServer {
  const server = new ScriptedServer()
  server.client.start()
  server.welcome(7n)
  return server
}

test('CLIENT-22: a lease ends two thirds of the timeout after the handshake was sent, whatever notifications arrive', (t) => {
  const server = connected()
  const { lease } = server.client
  for (let time = 0; time < 3900; time += 100) {
    server.notify('/a')
    server.pass(100)
  }
  server.pass(99)
  t.true(lease.isValid)
  t.false(lease.signal.aborted)
  server.pass(1)
  t.true(lease.signal.aborted)
  t.false(lease.isValid)
  t.true(server.client.isConnected)
})

test('CLIENT-22: an answer renews the lease from the moment when the request was sent', (t) => {
  const server = connected()
  const { lease } = server.client
  server.pass(1000)
  server.ask({ op: 'delete', path: '/a', version: -1 })
  server.pass(900)
  server.fail(1, ErrorCode.NoNode)
  server.pass(3099)
  t.true(lease.isValid)
  server.pass(1)
  t.true(lease.signal.aborted)
})

test('CLIENT-24: a quiet client keeps its lease while answers take less than a third of the timeout', (t) => {
  const server = connected()
  const { lease } = server.client
  for (let count = 0; count < 1000; count++) {
    while (server.received().length === 0) server.pass(1)
    server.pass(1999)
    server.answerPing()
    t.true(lease.isValid)
  }
  t.is(server.client.lease, lease)
})

test('CLIENT-22: a lease survives a lost connection, if another server answers in time', (t) => {
  const server = connected()
  const { lease } = server.client
  server.pass(1900)
  server.client.lost()
  server.pass(1000)
  server.welcome(7n)
  server.pass(3000)
  t.true(lease.isValid)
})

test('CLIENT-22: a lease ends before the client closes its session, and with the session', (t) => {
  const closing = connected()
  let sent: number | undefined
  closing.client.lease.signal.addEventListener('abort', () => (sent = closing.requests.length))
  closing.client.close()
  t.is(sent, 0)

  const refused = connected()
  refused.ask({ op: 'delete', path: '/a', version: -1 })
  const { lease } = refused.client
  refused.fail(1, ErrorCode.SessionExpired)
  t.true(lease.signal.aborted)

  const lost = connected()
  const { lease: last } = lost.client
  lost.client.lost()
  lost.pass(100)
  lost.welcome(8n)
  t.true(last.signal.aborted)
  t.true(lost.client.lease.isValid)
})

test('CLIENT-23: after a pause the lease has ended, although no timer ran, and a late answer doesn’t bring it back', (t) => {
  const server = connected()
  const { lease } = server.client
  server.pass(2000)
  server.pause(4000)
  t.false(lease.signal.aborted)
  server.answerPing()
  t.true(lease.signal.aborted)
  t.false(server.client.lease.isValid)
  server.pass(0)
  server.answerPing()
  t.true(server.client.lease.isValid)
  t.false(lease.isValid)

  const paused = connected()
  paused.pause(4000)
  t.false(paused.client.lease.isValid)
})

test('CLIENT-21: after a pause the client reads before it leaves a server', (t) => {
  const server = connected()
  server.pause(5000)
  server.pass(0)
  server.notify('/a')
  server.pass(100)
  t.true(server.client.isConnected)
})

test('LOCK-24: a lock of a client whose server falls silent is given up before another client gets it', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(server.port)
  const [client, other] = await Promise.all(
    [relay.address, server.address].map((address) => connect(address, { sessionTimeout: 1200 })),
  )
  const lock = await client!.lock('/lock')
  t.true(lock.isHeld)
  const next = other!.lock('/lock')
  const order: string[] = []
  lock.signal.addEventListener('abort', () => order.push('stopped'))
  relay.isSilent = true
  await next.then(() => order.push('next'))
  t.deepEqual(order, ['stopped', 'next'])
  t.false(lock.isHeld)
  await Promise.all([client!.close(), other!.close()])
})
