/** The rules of the client, one by one, against a server that does as the test says. */
// runner: computes
import test from 'ava'
import { ErrorCode, type Request, Xid } from '../../spec/vocabulary/index.js'
import { ScriptedServer } from './scripted-server.js'

const write = (path: string): Request => ({ op: 'delete', path, version: -1 })
const read = (path: string): Request => ({ op: 'exists', path, watch: false })

function connected(options?: ConstructorParameters<typeof ScriptedServer>[0]): ScriptedServer {
  const server = new ScriptedServer(options)
  server.client.start()
  server.welcome(7n)
  server.log.length = 0
  return server
}

test('CLIENT-11, CLIENT-12: an attempt without an answer ends after its share, and the next one comes a moment later', (t) => {
  const server = new ScriptedServer()
  server.client.start()
  server.client.opened()
  server.pass(2999)
  t.deepEqual(server.log, ['open'])
  server.pass(1)
  t.deepEqual(server.log, ['open', 'close'])
  server.pass(1000)
  t.deepEqual(server.log, ['open', 'close', 'open'])
})

test('CLIENT-13, CLIENT-14: the next handshake names the session and the last zxid', (t) => {
  const server = connected()
  server.ask(read('/'))
  server.answer(1, 42n, { op: 'exists', stat })
  server.client.lost()
  server.pass(1000)
  server.welcome(7n, 4000)
  t.like(server.greetings[0], { sessionId: 0n, lastZxidSeen: 0n })
  t.like(server.greetings[1], { sessionId: 7n, lastZxidSeen: 42n })
  t.is(server.client.session.timeout, 4000)
  t.false(server.log.includes('expired'))
})

test('CLIENT-15: a welcome with another session is the end of the own one', (t) => {
  const server = connected()
  server.client.lost()
  server.ask(write('/a'))
  server.pass(1000)
  server.welcome(8n)
  t.deepEqual(server.log, ['disconnected', 'open', 'delete /a: SessionExpired none', 'expired', 'connected'])
  t.is(server.client.session.id, 8n)
})

test('CLIENT-16, CLIENT-34: after a refusal writes fail, and the client asks for a new session, in which reads continue', (t) => {
  const server = connected()
  server.client.lost()
  server.ask(write('/a'))
  server.ask(read('/b'))
  server.pass(1000)
  server.welcome(0n, 0)
  server.pass(1000)
  t.deepEqual(server.log, [
    'disconnected',
    'open',
    'close',
    'delete /a: SessionExpired none',
    'expired',
    'open',
  ])
  server.welcome(9n)
  t.is(server.greetings.at(-1)!.sessionId, 0n)
  t.deepEqual(server.received(), ['exists /b'])
})

test('CLIENT-18: a client whose identity is refused closes, and says why to everyone who asks', (t) => {
  const server = connected({ identities: [{ scheme: 'digest', credentials: Buffer.from('a:b') }] })
  server.ask(write('/a'))
  server.refuseIdentity()
  server.ask(read('/b'))
  t.deepEqual(server.log, ['close', 'delete /a: AuthFailed none', 'closed', 'exists /b: AuthFailed none'])
})

for (const op of ['auth', 'setWatches', 'ping'] as const)
  test(`CLIENT-41: after ThrottledOp for its ${op}, a client reconnects at growing intervals`, (t) => {
    const server = connected({ identities: [{ scheme: 'digest', credentials: Buffer.from('a:b') }] })
    server.watched = { persistent: ['/a'], recursive: [] }
    const pauses = [1, 2, 3].map(() => {
      const began = server.now()
      server.received()
      server.fail(Xid[op], ErrorCode.ThrottledOp)
      server.passUntil('open')
      server.welcome(7n)
      t.deepEqual(server.received(), ['auth', 'setWatches2'])
      return server.now() - began
    })
    t.deepEqual(pauses, [50, 100, 200])
  })

test('CLIENT-20: a client that is quiet pings', (t) => {
  const server = connected()
  server.pass(1999)
  t.deepEqual(server.received(), [])
  server.pass(1)
  t.deepEqual(server.received(), ['ping'])
})

test('CLIENT-21: a client leaves a server that is silent for two thirds of the timeout', (t) => {
  const server = connected()
  server.pass(2000)
  server.notify('/a')
  server.pass(3999)
  t.deepEqual(server.log, ['notified /a'])
  server.pass(1001)
  t.deepEqual(server.log.slice(1, 3), ['close', 'disconnected'])
})

test('CLIENT-26: after a pause a client pings, and leaves a server that doesn’t answer in the rest of its time', (t) => {
  for (const pause of [3999, 4000, 5000, 60_000]) {
    const server = connected()
    server.pause(pause)
    server.pass(0)
    t.deepEqual(server.received(), ['ping'], `${pause}`)
    server.pass(1999)
    t.deepEqual(server.log, [], `${pause}`)
    server.answerPing()
    server.pass(3999)
    t.deepEqual(server.log, [], `${pause}`)
  }
  const silent = connected()
  silent.resume()
  silent.pass(4001)
  t.deepEqual(silent.log.slice(0, 2), ['close', 'disconnected'])
})

test('CLIENT-26: a client that often stops for a moment leaves a silent server, too', (t) => {
  const server = connected()
  for (let time = 0; time < 8000 && server.log.length === 0; time += 1100) {
    server.pass(999)
    server.pause(101)
    server.pass(0)
  }
  t.deepEqual(server.log.slice(0, 2), ['close', 'disconnected'])
})

test('CLIENT-26: after a pause a client still reads the answers to its handshake and to its end', (t) => {
  const server = new ScriptedServer()
  server.client.start()
  server.resume()
  server.welcome(7n)
  t.true(server.client.isConnected)
  server.client.close()
  server.resume()
  server.answerClosing()
  t.deepEqual(server.log, ['open', 'connected', 'close', 'closed'])
})

test('CLIENT-30, CLIENT-31: requests wait for a connection, in their order, and a cancelled one is never sent', (t) => {
  const server = new ScriptedServer()
  server.client.start()
  server.ask(write('/a'))
  const cancelled = server.ask(write('/b'))
  server.ask(read('/c'))
  t.true(server.client.cancel(cancelled))
  server.welcome(7n)
  t.deepEqual(server.received(), ['delete /a', 'exists /c'])
  t.false(server.client.cancel(cancelled))
})

test('CLIENT-32, CLIENT-33: reads are sent again, first; writes fail, and may have taken effect', (t) => {
  const server = connected()
  server.ask(write('/a'))
  server.ask(read('/b'))
  server.received()
  server.client.lost()
  server.ask(write('/c'))
  t.deepEqual(server.log, ['delete /a: ConnectionLoss unknown', 'disconnected'])
  server.pass(1000)
  server.welcome(7n)
  t.deepEqual(server.received(), ['exists /b', 'delete /c'])
})

test('CLIENT-35: an answer that nobody waits for, or that can’t be read, ends the connection', (t) => {
  for (const bytes of ['0000001000000009000000000000000100000000', '0000000400000001', 'ffffffff']) {
    const server = connected()
    server.ask(read('/a'))
    server.client.received(Buffer.from(bytes, 'hex'))
    t.deepEqual(server.log, ['close', 'disconnected'], bytes)
  }
})

test('CLIENT-37: xids continue from one connection to the next', (t) => {
  const server = connected()
  server.ask(write('/a'))
  server.client.lost()
  server.ask(read('/b'))
  server.pass(1000)
  server.welcome(7n)
  server.answer(2, 5n, { op: 'exists', stat })
  t.is(server.log.at(-1), 'exists /b: ok')
})

test('CLIENT-41: identities and watches come before all requests, in frames of a limited size', (t) => {
  const server = connected({ identities: [{ scheme: 'digest', credentials: Buffer.from('a:b') }] })
  server.received()
  server.client.lost()
  server.watched = {
    persistent: ['/a'],
    recursive: Array.from({ length: 3 }, (_, at) => `/${at}${'x'.repeat(60_000)}`),
  }
  server.ask(read('/c'))
  server.pass(1000)
  server.welcome(7n)
  t.deepEqual(server.received(), ['auth', 'setWatches2', 'setWatches2', 'setWatches2', 'exists /c'])
})

test('CLIENT-43: notifications come in their order, before the answer of a later read', (t) => {
  const server = connected()
  server.ask(read('/c'))
  server.notify('/a')
  server.notify('/b')
  server.answer(1, 5n, { op: 'exists', stat })
  t.deepEqual(server.log, ['notified /a', 'notified /b', 'exists /c: ok'])
})

test('CLIENT-50: close ends the session, and doesn’t wait for a server that is silent', (t) => {
  const server = connected()
  server.client.close()
  t.deepEqual(server.received(), ['closeSession'])
  server.ask(read('/a'))
  server.pass(2999)
  t.deepEqual(server.log, [])
  server.pass(1)
  t.deepEqual(server.log, ['close', 'close', 'exists /a: SessionExpired none', 'closed'])
  server.ask(write('/b'))
  t.is(server.log.at(-1), 'delete /b: SessionExpired none')
  const waiting = new ScriptedServer()
  waiting.client.start()
  waiting.client.close()
  t.is(waiting.log.at(-1), 'closed')
})

const stat = {
  czxid: 1n,
  mzxid: 1n,
  pzxid: 1n,
  ephemeralOwner: 0n,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  dataLength: 0,
  numChildren: 0,
}
