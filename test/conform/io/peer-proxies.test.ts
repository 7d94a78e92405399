/** Proxies delay packets and closed connections between servers. */
import { createConnection, createServer, type Socket } from 'node:net'
import { once } from 'node:events'
import test, { type ExecutionContext } from 'ava'
import { cutNotifications, cutPackets } from '../../../src/conform/io/peer-chunks.js'
import { PeerProxies } from '../../../src/conform/io/peer-proxies.js'
import { initialMessageBytes, readInitialMessage } from '../../../src/core/wire/peer/initial-message.js'
import { notificationBytes } from '../../../src/core/wire/peer/notification.js'
import { packetBytes, PacketType, type QuorumPacket } from '../../../src/core/wire/peer/quorum-packet.js'
import { listen } from '../../support/sockets.js'
import { waitFor } from '../../support/until.js'

/** Server 2, and server 1's connection to it through a proxy. */
async function connect(t: ExecutionContext, proxies: PeerProxies<QuorumPacket>) {
  const heard: Buffer[] = []
  const accepted: Socket[] = []
  const server = createServer((socket) => {
    accepted.push(socket)
    socket.on('data', (bytes: Buffer) => heard.push(bytes))
    socket.on('error', () => {})
  })
  const port = await listen(server)
  await proxies.open([port, port])
  const socket = createConnection({ port: proxies.portOf(1, 2)!, host: '127.0.0.1' })
  socket.on('error', () => {})
  t.teardown(() => {
    proxies.close()
    server.close()
    socket.destroy()
  })
  await waitFor(() => accepted.length > 0)
  return { socket, accepted: accepted[0]!, heard: () => Buffer.concat(heard).toString('hex') }
}

const ping = packetBytes(PacketType.PING, 1n)
const ack = packetBytes(PacketType.ACK, 2n)
const commit = packetBytes(PacketType.COMMIT, 3n)

test('a held packet delays those behind it until it is delivered', async (t) => {
  const proxies = new PeerProxies({ cut: () => cutPackets() })
  const { socket, heard } = await connect(t, proxies)
  proxies.hold(1, 2, (packet) => packet?.type === PacketType.ACK)
  // Cut anywhere.
  const bytes = Buffer.concat([ping, ack, commit])
  socket.write(bytes.subarray(0, 27))
  await waitFor(() => heard() !== '')
  socket.write(bytes.subarray(27))
  await waitFor(() => proxies.waiting(1, 2).length === 2)
  t.is(heard(), ping.toString('hex'))
  proxies.pass(1, 2)
  await waitFor(() => heard().length === 2 * bytes.length)
  t.is(heard(), bytes.toString('hex'))
  t.deepEqual(
    proxies.passed(1, 2).map(({ type }) => type),
    [PacketType.PING, PacketType.ACK, PacketType.COMMIT],
  )
})

test('a snapshot is one chunk with its packet', (t) => {
  const snap = Buffer.concat([packetBytes(PacketType.SNAP, 5n), Buffer.from('its tree\0\0\0\nBenWasHere')])
  const cut = cutPackets()
  t.deepEqual(cut(snap.subarray(0, -1)).chunks, [])
  const { chunks, rest } = cut(Buffer.concat([snap, ack]))
  t.deepEqual(
    chunks.map(({ what, bytes }) => [what.type, bytes.length]),
    [
      [PacketType.SNAP, snap.length],
      [PacketType.ACK, ack.length],
    ],
  )
  t.is(rest.length, 0)
})

test('while the end of a connection is held, the other side is not notified; held packets are lost', async (t) => {
  const proxies = new PeerProxies({ cut: () => cutPackets() })
  const { socket, accepted, heard } = await connect(t, proxies)
  proxies.hold(1, 2, () => true)
  socket.write(ack)
  await waitFor(() => proxies.waiting(1, 2).length === 1)
  socket.destroy()
  await waitFor(() => proxies.waiting(1, 2)[0] === null)
  t.is(proxies.waiting(1, 2).length, 1)
  t.false(accepted.destroyed)
  proxies.pass(1, 2)
  await waitFor(() => accepted.destroyed)
  t.is(heard(), '')
})

test('servers that are cut apart do not reach each other until they are healed', async (t) => {
  const proxies = new PeerProxies({ cut: () => cutPackets() })
  const { socket, accepted } = await connect(t, proxies)
  proxies.cut(1, 2)
  await waitFor(() => socket.destroyed && accepted.destroyed)
  const refused = createConnection({ port: proxies.portOf(1, 2)!, host: '127.0.0.1' }).resume()
  await once(refused, 'close')
  proxies.heal(1, 2)
  const again = createConnection({ port: proxies.portOf(1, 2)!, host: '127.0.0.1' })
  t.teardown(() => again.destroy())
  again.write(ack)
  await waitFor(() => proxies.passed(1, 2).length === 1)
  t.pass()
})

test('on the election port a server is called back through its proxy', (t) => {
  const vote = { state: 'LOOKING', leader: 3n, zxid: 4n, round: 1n, peerEpoch: 1n, config: null } as const
  const told = notificationBytes(vote)
  const length = Buffer.alloc(4)
  length.writeInt32BE(told.length)
  const first = initialMessageBytes({ sid: 7n, addresses: [{ host: '10.0.0.1', port: 3888 }] })
  const cut = cutNotifications({ host: '127.0.0.1', port: 4000 })
  const { chunks } = cut(Buffer.concat([first, length, told]))
  t.is(chunks[0]!.what, 'hello')
  t.deepEqual(readInitialMessage(chunks[0]!.bytes)?.message, {
    sid: 7n,
    addresses: [{ host: '127.0.0.1', port: 4000 }],
  })
  t.like(chunks[1]!.what, { state: 'LOOKING', leader: 3n })
})
