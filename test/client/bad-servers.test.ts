/** Servers that answer badly, or not at all: the client says what is wrong and where, and its process lives. */
import { createServer, type Socket } from 'node:net'
import test from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Relay } from '../support/relay.js'
import { listen } from '../support/sockets.js'

const bytes = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex')

/** What a server does with each connection, and what the client says of it. */
const servers: Readonly<Record<string, readonly [(client: Socket) => void, RegExp]>> = {
  'answers garbage': [(client) => client.write(bytes('ffffffff 00112233')), /its answer can't be read: /],
  'answers half a frame, and ends': [
    (client) => client.end(bytes('00000025 0000')),
    /it closed the connection without an answer/,
  ],
  'answers half a frame, and waits': [
    (client) => client.write(bytes('00000025 0000')),
    /no answer within 1000 ms/,
  ],
  'speaks HTTP': [
    (client) => client.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n'),
    /it isn't a ZooKeeper server; it answers "HTTP\/1\.1 400 Bad Request"/,
  ],
  'never answers': [() => {}, /no answer within 1000 ms/],
  'answers a frame that is too short': [
    (client) => client.write(bytes('00000004 00000000')),
    /its answer can't be read: /,
  ],
}

for (const [does, [answer, message]] of Object.entries(servers))
  test(`a server that ${does}`, async (t) => {
    const listener = createServer((client) => {
      client.on('error', () => {})
      answer(client)
    })
    const port = await listen(listener)
    const options = { signal: AbortSignal.timeout(1500), sessionTimeout: 1000 }
    const failed = await connect(`127.0.0.1:${port}`, options).catch((error: unknown) => error as Error)
    t.true(failed instanceof DOMException && failed.name === 'TimeoutError')
    t.regex((failed as Error).message, message)
    t.true((failed as Error).message.includes(`127.0.0.1:${port}: `))
    listener.close()
  })

test('a server that isn’t there', async (t) => {
  const port = await freePort()
  const message = new RegExp(`; 127\\.0\\.0\\.1:${port}: connect ECONNREFUSED`)
  const options = { signal: AbortSignal.timeout(1500) }
  await t.throwsAsync(connect(`127.0.0.1:${port}`, options), { any: true, name: 'TimeoutError', message })
})

test('a chroot that doesn’t exist', async (t) => {
  await using server = await startServer()
  await t.throwsAsync(connect(`${server.address}/app`), {
    instanceOf: ZooKeeperError,
    message: 'connect /app: NoNode; all paths start from this znode',
  })
})

test('a wrong password of a session', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const session = { id: client.session.id, password: new Uint8Array(16) }
  await t.throwsAsync(connect(server.address, { session }), {
    instanceOf: ZooKeeperError,
    message: 'connect: SessionExpired; the session to continue has ended, or has another password',
  })
  t.not(await client.exists('/'), null)
})

test('a create whose answer is lost', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(server.port)
  await using client = await connect(relay.address, { sessionTimeout: 1200 })
  relay.isSilent = 'answers'
  const failed = await t.throwsAsync(client.create('/a'), { instanceOf: ZooKeeperError })
  t.is(failed.message, 'create /a: ConnectionLoss; it may have taken effect')
  t.is(failed.effect, 'unknown')
  relay.isSilent = false
  await client.sync()
  t.not(await client.exists('/a'), null)
})
