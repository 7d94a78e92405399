/** Apache's own bytes on the election port: a server of an ensemble of two, and this test as the other one. */
import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { freeMembers, type Member, memberLine } from '../../src/base/io/ensemble-processes.js'
import { ServerProcess } from '../../src/base/io/server-process.js'
import { ElectionStream } from '../../src/core/wire/peer/election-stream.js'
import { initialMessageBytes, type InitialMessage } from '../../src/core/wire/peer/initial-message.js'
import { notificationBytes, readNotification } from '../../src/core/wire/peer/notification.js'
import { temporaryFolder } from '../support/folders.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { frame } from './bytes.js'
import { skipMissing } from '../support/skips.js'
import { listen } from '../support/sockets.js'

const host = '127.0.0.1'
const replyTimeout = 30_000

/** Connects, as soon as the other side listens. */
async function connected(port: number): Promise<Socket> {
  for (const until = Date.now() + replyTimeout; ; await sleep(100)) {
    const socket = connect({ port, host })
    const error = await once(socket, 'connect').then(
      () => undefined,
      (refusal: unknown) => refusal,
    )
    if (error === undefined) return socket
    if (Date.now() > until) throw error
  }
}

/** The first message from a socket that is as wanted. */
function firstMessage(socket: Socket, isWanted: (bytes: Buffer) => boolean): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const stream = new ElectionStream(false, {
      initial: () => reject(new Error('an initial message where none belongs')),
      message: (bytes) => {
        if (isWanted(bytes)) resolve(Buffer.from(bytes))
      },
    })
    socket.on('data', (chunk: Buffer) => stream.push(chunk))
    socket.on('close', () => reject(new Error('closed')))
  })
}

const name = 'ELECTION-70 to ELECTION-73: the messages of Apache ZooKeeper are read, and ours are understood'
if (!isApacheInstalled) skipMissing(name, 'zookeeper')
else
  test(name, async (t) => {
    t.timeout(2 * replyTimeout)
    const folder = temporaryFolder(t)
    const server = createServer()
    const ourPort = await listen(server)
    const [apaches, ours] = (await freeMembers(2)) as [Member, Member]
    const config = [apaches, { ...ours, election: ourPort }].map((each) => `${memberLine(each)}:participant`)
    const apache = new ServerProcess({
      command: apacheCommand(),
      folder,
      settings: ['tickTime=500', 'initLimit=10', 'syncLimit=5', 'admin.enableServer=false', ...config],
      clientPort: apaches.client,
      sid: 1,
    })
    apache.start()
    const sockets: Socket[] = []
    t.teardown(async () => {
      for (const socket of sockets) socket.destroy()
      server.close()
      await apache.kill()
    })

    // The server with the lesser sid sends its sid and closes.
    const [fromApache] = (await once(server, 'connection')) as [Socket]
    sockets.push(fromApache)
    const said: InitialMessage[] = []
    const accepted = new ElectionStream(true, {
      initial: (message) => said.push(message),
      message: () => t.fail(),
    })
    fromApache.on('data', (chunk: Buffer) => accepted.push(chunk))
    await once(fromApache, 'close')
    t.deepEqual(said, [{ sid: 1n, addresses: [{ host, port: apaches.election }] }])

    // The greater one connects, and that connection stays.
    const socket = await connected(apaches.election)
    sockets.push(socket)
    const first = firstMessage(socket, () => true)
    socket.write(initialMessageBytes({ sid: 2n, addresses: [{ host, port: ourPort }] }))
    const bytes = await first
    const vote = readNotification(bytes)
    t.like(vote, { state: 'LOOKING', leader: 1n, zxid: 0n, peerEpoch: 0n, version: 2 })
    t.true(vote.round > 0n)
    for (const line of config) t.true(vote.config?.includes(line), vote.config ?? 'no configuration')
    t.deepEqual(notificationBytes(vote), bytes)

    // A better vote in the same round: it adopts the vote and announces it.
    const isOurs = (message: Buffer): boolean => readNotification(message).leader === 2n
    const taken = firstMessage(socket, isOurs)
    const better = { ...vote, leader: 2n, zxid: 0x1_0000_0003n, peerEpoch: 1n }
    socket.write(frame(notificationBytes(better)))
    t.like(readNotification(await taken), { leader: 2n, zxid: better.zxid, peerEpoch: 1n, round: vote.round })
  })
