/** Clients that accept a server without a quorum. */
import test from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { startWithoutQuorum } from '../support/members.js'
import { ScriptedServer } from './scripted-server.js'

const write: Request = { op: 'delete', path: '/a', version: -1 }
const read: Request = { op: 'exists', path: '/b', watch: false }
const sync: Request = { op: 'sync', path: '/c' }

function onReadOnlyServer(): ScriptedServer {
  const server = new ScriptedServer({ readOnly: true })
  server.client.start()
  server.ask(write)
  server.ask(sync)
  server.ask(read)
  server.welcome(3n, 6000, true)
  return server
}

test('CLIENT-70, CLIENT-72: a read-only server gets reads, and its session is not the client’s', (t) => {
  const server = onReadOnlyServer()
  t.true(server.client.isReadOnly)
  t.false(server.client.isConnected)
  t.is(server.client.session.id, 0n)
  t.deepEqual(server.received(), ['exists /b'])
  server.ask(read)
  server.fail(1, ErrorCode.NoNode)
  server.pass(2000)
  server.answerPing()
  t.false(server.client.lease.isValid)
  server.received()
  server.client.lost()
  server.passUntil('open')
  server.welcome(7n)
  t.is(server.greetings.at(-1)!.sessionId, 0n)
  t.is(server.client.session.id, 7n)
  t.deepEqual(server.received(), ['exists /b', 'delete /a', 'sync /c'])
})

test('CLIENT-71: a client with a session asks for reads after all servers have closed the connection', (t) => {
  const server = new ScriptedServer({ readOnly: true })
  server.client.start()
  server.welcome(7n)
  server.client.lost()
  const asked: bigint[] = []
  for (let count = 0; count < 6; count++) {
    server.passUntil('open')
    server.client.opened()
    asked.push(server.greetings.at(-1)!.sessionId)
    server.client.lost()
  }
  t.deepEqual(asked, [7n, 0n, 7n, 7n, 0n, 7n])
  server.passUntil('open')
  server.client.lost()
  server.passUntil('open')
  server.welcome(8n) // by a server that takes writes
  t.is(server.log.at(-1), 'close')
  t.is(server.client.session.id, 7n)
  t.false(server.log.includes('expired'))
  server.passUntil('open')
  server.welcome(7n)
  t.true(server.client.isConnected)
})

test('CLIENT-73: the client asks for a server with a quorum at growing intervals, and moves to it', (t) => {
  const server = onReadOnlyServer()
  server.pass(99)
  t.is(server.searches.length, 0)
  server.pass(1)
  server.pass(200)
  t.is(server.searches.length, 2)
  server.searches[0]!(false)
  t.true(server.client.isReadOnly)
  server.searches[1]!(true)
  t.false(server.client.isReadOnly)
  server.passUntil('open')
  server.welcome(7n)
  server.pass(1000)
  t.is(server.searches.length, 2)
})

test('CLIENT-73: reads are answered while there is no quorum, and writes as soon as there is one', async (t) => {
  const folder = new ScratchFolder('read-only')
  const alone = await startWithoutQuorum({ dataDir: folder.path })
  t.teardown(async () => {
    await alone.stop()
    folder.remove()
  })
  await using server = await startServer()
  await server.kill()
  await using client = await connect(`127.0.0.1:${alone.port},${server.address}`, { readOnly: true })
  t.is(client.state, 'readOnly')
  t.not(await client.exists('/'), null)
  const write = client.create('/a')
  await server.start()
  t.is((await write).path, '/a')
  t.is(client.state, 'connected')
})
