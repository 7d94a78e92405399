/** A client port that moves while clients are connected. All on loopback. */
import { once } from 'node:events'
import { createServer } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { freePorts } from '../../../src/base/io/free-ports.js'
import { SocketListener } from '../../../src/server/io/listener.js'
import { withSecondAddress } from '../../support/skips.js'
import { connectTo } from '../../support/sockets.js'

/** A listener that echoes, and a client that checks its connection. */
async function connected(t: ExecutionContext) {
  const [from, to] = (await freePorts(2)) as [number, number]
  const listener = new SocketListener({ keepAlive: false })
  const inbound = {
    connectionOpened: () => {},
    bytesReceived: (id: number, bytes: Uint8Array) => void listener.send(id, bytes),
    connectionClosed: () => {},
    drained: () => {},
    flush: () => {},
  }
  await listener.listen(inbound, from, '127.0.0.1', -1)
  t.teardown(() => listener.destroy())
  const client = await connectTo(from)
  const isAnswered = async () => {
    client.write('ruok')
    const [answer] = (await once(client, 'data')) as [Buffer]
    return answer.toString() === 'ruok'
  }
  return { listener, from, to, isAnswered }
}

test('new clients connect to the new port, and connections from before stay', async (t) => {
  const { listener, from, to, isAnswered } = await connected(t)
  t.is(await listener.move(to, '127.0.0.1'), to)
  ;(await connectTo(to)).destroy()
  await t.throwsAsync(connectTo(from), { code: 'ECONNREFUSED' })
  t.true(await isAnswered())
})

withSecondAddress(test)('the same port moves to another address', async (t) => {
  const { listener, from, isAnswered } = await connected(t)
  await listener.move(from, '127.0.0.2')
  ;(await connectTo(from, '127.0.0.2')).destroy()
  await t.throwsAsync(connectTo(from), { code: 'ECONNREFUSED' })
  t.true(await isAnswered())
})

test('if the new port is in use, clients still connect to the old one', async (t) => {
  const { listener, from, to } = await connected(t)
  const other = createServer().listen(to, '127.0.0.1')
  await once(other, 'listening')
  t.teardown(() => other.close())
  await t.throwsAsync(listener.move(to, '127.0.0.1'), { code: 'EADDRINUSE' })
  ;(await connectTo(from)).destroy()
  t.pass()
})

test('if the machine lacks the new address, clients still connect to the old one on the same port', async (t) => {
  const { listener, from } = await connected(t)
  await t.throwsAsync(listener.move(from, '203.0.113.1'), { code: 'EADDRNOTAVAIL' })
  ;(await connectTo(from)).destroy()
  t.pass()
})

test('a listener that stops during a move opens no port', async (t) => {
  const { listener, to } = await connected(t)
  const moved = listener.move(to, '127.0.0.1')
  listener.stopAccepting()
  await moved
  await t.throwsAsync(connectTo(to), { code: 'ECONNREFUSED' })
})
