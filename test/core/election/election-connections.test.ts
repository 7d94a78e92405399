/** Election connections over pipes in memory: which of two stays, what is resent, and which are rejected. */
// runner: computes
import test from 'ava'
import { ElectionConnections } from '../../../src/core/election/election-connections.js'
import { initialMessageBytes } from '../../../src/core/wire/peer/initial-message.js'
import type { Notification } from '../../../src/core/wire/peer/notification.js'
import { logMessagesTo } from '../../support/loggers.js'
import { type MemoryLink, MemoryNetwork } from '../../support/memory-network.js'

const notification = (round: bigint): Omit<Notification, 'version'> => ({
  state: 'LOOKING',
  leader: 1n,
  zxid: 0n,
  round,
  peerEpoch: 0n,
  config: '',
})
const addressOf = (sid: bigint) => ({ host: 'a', port: Number(sid) })

class Servers {
  readonly network = new MemoryNetwork()
  readonly heard: string[] = []
  readonly warned: string[] = []
  readonly servers = new Map<bigint, ElectionConnections>()

  /** @param at its address; the others know the one of its sid. @param list the servers in its configuration */
  async start(sid: bigint, at = addressOf(sid), list = [1n, 2n, 3n]): Promise<ElectionConnections> {
    const logger = logMessagesTo(this.warned, 'warn', 'error')
    const server = new ElectionConnections({
      sid,
      addresses: [at],
      peers: new Map(list.filter((of) => of !== sid).map((of) => [of, [addressOf(of)]])),
      network: this.network,
      connectTimeout: 1,
      introductionTimeout: 1000,
      logger,
      heard: (from, { round }) => void this.heard.push(`${sid} hears ${from}: ${round}`),
      unreachable: (of) => void this.heard.push(`${sid} can't reach ${of}`),
    })
    await server.listen(async (accept) => [await this.network.listen(at, accept)])
    this.servers.set(sid, server)
    return server
  }

  /** Delivers everything in transit. */
  async rest(): Promise<string[]> {
    await new Promise((resolve) => setImmediate(resolve))
    return this.heard.splice(0)
  }
}

test('ELECTION-70: both servers use the connection that the larger sid has opened, whoever sends first', async (t) => {
  for (const first of [1n, 2n]) {
    const all = new Servers()
    const [one, two] = [await all.start(1n), await all.start(2n)]
    if (first === 1n) one.send(2n, notification(5n))
    else two.send(1n, notification(6n))
    const heard = await all.rest()
    t.deepEqual(heard, [first === 1n ? '2 hears 1: 5' : '1 hears 2: 6'])
    t.is(all.network.openCount, 1)
    one.send(2n, notification(7n))
    two.send(1n, notification(8n))
    t.deepEqual((await all.rest()).sort(), ['1 hears 2: 8', '2 hears 1: 7'])
    t.is(all.network.made.length, first === 1n ? 2 : 1)
  }
})

test('ELECTION-62, ELECTION-71: an unknown server gets answers, whichever sid is larger', async (t) => {
  for (const sid of [0n, 9n]) {
    const all = new Servers()
    const two = await all.start(2n)
    const stranger = await all.start(sid, addressOf(sid), [2n, sid])
    stranger.send(2n, notification(5n))
    t.deepEqual(await all.rest(), [`2 hears ${sid}: 5`])
    two.send(sid, notification(6n))
    t.deepEqual(await all.rest(), [`${sid} hears 2: 6`])
    await stranger.close()
    await all.rest()
    const made = all.network.made.length
    two.connectAll()
    await all.rest()
    t.is(all.network.made.length, made, 'nobody calls it back once it is gone')
  }
})

test('an unknown server without an announced address is not connected to', async (t) => {
  const all = new Servers()
  const two = await all.start(2n)
  two.send(9n, notification(1n))
  t.deepEqual(await all.rest(), [])
  t.deepEqual(all.warned, [])
})

test('ELECTION-70: a server with a new address is connected back at the announced one', async (t) => {
  const all = new Servers()
  const two = await all.start(2n)
  two.send(1n, notification(1n))
  t.deepEqual(await all.rest(), ["2 can't reach 1"])
  const one = await all.start(1n, { host: 'a', port: 11 })
  one.send(2n, notification(2n))
  t.deepEqual((await all.rest()).sort(), ['1 hears 2: 1', '2 hears 1: 2'])
  t.is(all.network.openCount, 1)
})

test('ELECTION-75, ELECTION-76: only the newest notification waits, and the last one is sent again on a new connection', async (t) => {
  const all = new Servers()
  const two = await all.start(2n)
  for (const round of [1n, 2n, 3n]) two.send(1n, notification(round))
  t.deepEqual(await all.rest(), ["2 can't reach 1"], 'ELECTION-49')
  await all.start(1n)
  two.connectAll()
  t.deepEqual(await all.rest(), ["2 can't reach 3", '1 hears 2: 3'])
  const cut = async () => {
    for (const end of all.network.made) end.close()
    return all.rest()
  }
  t.deepEqual(await cut(), ['1 hears 2: 3'], 'made again at once')
  t.deepEqual(await cut(), [], 'not for ever')
  t.is(all.network.openCount, 0)
  two.connectAll()
  t.deepEqual(await all.rest(), ["2 can't reach 3", '1 hears 2: 3'])
})

test('ELECTION-71, ELECTION-72, ELECTION-74: nonsense costs its own connection, a bad message not even that', async (t) => {
  const all = new Servers()
  const two = await all.start(2n)
  await all.start(1n)
  two.send(1n, notification(1n))
  await all.rest()
  const dial = async (...bytes: Buffer[]) => {
    const end = await all.network.connect(addressOf(1n), 1, () => ({
      received: () => {},
      drained: () => {},
      ended: () => {},
    }))
    for (const chunk of bytes) end.send(chunk)
    await all.rest()
    return !end.isOpen
  }
  const initial = (sid: bigint) => initialMessageBytes({ sid, addresses: [addressOf(3n)] })
  const length = (count: number) => {
    const bytes = Buffer.alloc(4)
    bytes.writeInt32BE(count)
    return bytes
  }
  t.true(await dial(Buffer.alloc(8, 0x80)), 'no version')
  t.true(await dial(initial(1n)), 'its own number')
  t.true(await dial(initial(3n), length(-1)), 'a length below 0')
  t.true(await dial(initial(3n), length(1 << 20)), 'a huge length')
  t.is(all.warned.length, 4)
  t.false(await dial(initial(3n), length(3), Buffer.alloc(3)), 'a message that is too short')
  t.regex(all.warned.at(-1)!, /^notification dropped: /)
  two.send(1n, notification(4n))
  t.deepEqual(await all.rest(), ['1 hears 2: 4'], 'the others go on')
})

test('clients and unknown programs on the election port are named, and not taken for servers', async (t) => {
  const all = new Servers()
  await all.start(1n)
  const strangers: readonly (readonly [bytes: Buffer, found: string])[] = [
    [Buffer.from('GET / HTTP/1.1\r\n\r\n'), 'it speaks HTTP'],
    [Buffer.from('1603010200010001fc0303', 'hex'), 'it speaks TLS'],
    [Buffer.from('ruok'), 'it begins with the text "ruok"'],
    [Buffer.from('300c020101600702', 'hex'), 'it begins with the bytes 300c020101600702'],
    [Buffer.from('0000002d00000000', 'hex'), 'it is a client of ZooKeeper'],
  ]
  for (const [bytes, found] of strangers) {
    const listener = { received: () => {}, drained: () => {}, ended: () => {} }
    const end = await all.network.connect(addressOf(1n), 1, () => listener)
    end.send(bytes)
    await all.rest()
    t.is(
      all.warned.pop(),
      `connection on the election port closed: ${found}, and this port takes other servers`,
    )
    t.is(all.network.openCount, 0)
  }
})

test('ELECTION-79: a server that does not identify itself in time is disconnected, and so is one that keeps an old connection', async (t) => {
  const all = new Servers()
  const [one] = [await all.start(1n), await all.start(2n)]
  const silent = { received: () => {}, drained: () => {}, ended: () => {} }
  const dial = async () => await all.network.connect(addressOf(1n), 1, () => silent)
  const [quiet, slow, known] = [await dial(), await dial(), await dial()]
  known.send(initialMessageBytes({ sid: 3n, addresses: [addressOf(3n)] }))
  // Server 2's port is held by something that reads, and never closes.
  await all.network.listen(addressOf(2n), () => silent)
  one.send(2n, notification(1n))
  const left = all.network.made.at(-1)!
  left.end = () => {}
  await all.rest()
  one.tick(5000)
  slow.send(Buffer.alloc(3))
  await all.rest()
  one.tick(5999)
  await all.rest()
  t.deepEqual(
    [quiet, slow, known, left].map(({ isOpen }) => !isOpen),
    [false, false, false, false],
  )
  one.tick(6000)
  await all.rest()
  t.deepEqual(
    [quiet, slow, known, left].map(({ isOpen }) => !isOpen),
    [true, true, false, true],
  )
  t.deepEqual(
    all.warned,
    Array(2).fill('connection on the election port closed: no initial message within 1000 ms'),
  )
})

test('a closed instance ends its connections and accepts none', async (t) => {
  const all = new Servers()
  const [one, two] = [await all.start(1n), await all.start(2n)]
  two.send(1n, notification(1n))
  await all.rest()
  await one.close()
  await all.rest()
  t.is(all.network.openCount, 0)
  two.send(1n, notification(2n))
  t.deepEqual(await all.rest(), ["2 can't reach 1"])
})

test('a changed configuration: servers that joined or moved are connected to, and those that left are dropped', async (t) => {
  const all = new Servers()
  const three = await all.start(3n)
  for (const sid of [1n, 2n, 4n]) await all.start(sid)
  await all.start(5n, { host: 'a', port: 55 })
  three.send(1n, notification(1n))
  three.send(2n, notification(1n))
  t.deepEqual(await all.rest(), ['1 hears 3: 1', '2 hears 3: 1'])
  const [toOne, toTwo] = all.network.made as [MemoryLink, MemoryLink]
  // Server 2 is replaced by another machine, 1 is removed, 4 and 5 are new.
  await all.servers.get(2n)!.close()
  await all.start(2n, { host: 'a', port: 22 })
  t.deepEqual(await all.rest(), ["3 can't reach 2"])
  three.updatePeers(
    new Map([
      [2n, [{ host: 'a', port: 22 }]],
      [4n, [addressOf(4n)]],
      [5n, [{ host: 'a', port: 55 }]],
    ]),
  )
  t.deepEqual(await all.rest(), ['2 hears 3: 1'], 'ELECTION-76')
  t.false(toOne.isOpen)
  t.false(toTwo.isOpen)
  t.is(all.network.openCount, 3)
  const made = all.network.made.length
  three.connectAll()
  await all.rest()
  t.is(all.network.made.length, made, 'all are connected')
})
