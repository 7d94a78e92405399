/** Listening on a name with several addresses. */
// runner: alone
import { createServer } from 'node:net'
import test from 'ava'
import { systemResolve } from '../../../src/base/io/listening.js'
import { SocketListener } from '../../../src/server/io/listener.js'
import { SocketPeerNetwork } from '../../../src/server/io/peers/socket-peer-network.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { connectTo } from '../../support/sockets.js'

const both = () => Promise.resolve(['::1', '127.0.0.1'])
const quiet = { received: () => {}, drained: () => {}, ended: () => {} }
const inbound = {
  connectionOpened: () => {},
  bytesReceived: () => {},
  connectionClosed: () => {},
  drained: () => {},
  flush: () => {},
}

const reach = async (host: string, port: number): Promise<void> =>
  void (await connectTo(port, host)).destroy()

/** Whether the machine has IPv6. */
const hasIPv6 = await new Promise<boolean>((resolve) => {
  const server = createServer().once('error', () => resolve(false))
  server.listen(0, '::1', () => server.close(() => resolve(true)))
})
const addresses = hasIPv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1']

test('a name that is ::1 first and 127.0.0.1 second: servers are reached on both, and by the name', async (t) => {
  const network = new SocketPeerNetwork(both)
  const port = await freePort()
  const listening = await network.listen({ host: 'twofold', port }, () => quiet)
  t.teardown(() => listening.close())
  for (const host of [...addresses, 'twofold'])
    (await network.connect({ host, port }, 5000, () => quiet)).close()
  t.pass()
})

test('clientPortAddress likewise, on one port where any is free', async (t) => {
  const listener = new SocketListener({ keepAlive: false, resolve: both })
  const port = await listener.listen(inbound, 0, 'twofold', -1)
  t.teardown(() => listener.destroy())
  for (const host of addresses) await reach(host, port)
  t.pass()
})

test('0.0.0.0 is every address, of either kind, as in Apache', async (t) => {
  const listener = new SocketListener({ keepAlive: false })
  const port = await listener.listen(inbound, 0, '0.0.0.0', -1)
  t.teardown(() => listener.destroy())
  for (const host of addresses) await reach(host, port)
  t.pass()
})

test('an address that this machine lacks is ignored, unless it is the one that Apache uses', async (t) => {
  const lacking = '203.0.113.1'
  const listen = async (...found: string[]) => {
    const listener = new SocketListener({ keepAlive: false, resolve: () => Promise.resolve(found) })
    t.teardown(() => listener.destroy())
    return listener.listen(inbound, await freePort(), 'some', -1)
  }
  await t.notThrowsAsync(listen('127.0.0.1', lacking))
  await t.notThrowsAsync(listen('2001:db8::1', '127.0.0.1'), 'Apache takes the IPv4 address')
  await t.throwsAsync(listen(lacking, '127.0.0.1'), { code: 'EADDRNOTAVAIL' })
  t.true((await systemResolve('localhost')).length > 0)
})

test('a connection that has no time left is refused, and its failure ends nothing', async (t) => {
  const network = new SocketPeerNetwork()
  const port = await freePort()
  await t.throwsAsync(
    network.connect({ host: '127.0.0.1', port }, -5, () => quiet),
    { code: 'ECONNREFUSED' },
  )
})
