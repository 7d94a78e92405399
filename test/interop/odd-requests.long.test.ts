/** Requests as no client's library sends them, on Apache ZooKeeper and on this server: both answer the same, byte for byte. */
// runner: alone
import { once } from 'node:events'
import test from 'ava'
import { OpCode } from '../../spec/vocabulary/index.js'
import { Random } from '../../src/base/random/random.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { OddRequests } from '../support/odd-requests.js'
import { isApacheInstalled, startApache } from './apache.js'
import { ask, headerOf, hello } from './bytes.js'
import { skipMissing } from '../support/skips.js'
import { connectTo } from '../support/sockets.js'

const connections = 40
const requests = 100

/** Replies whose order no rule defines. */
const lists: ReadonlySet<number> = new Set([
  OpCode.getChildren,
  OpCode.getChildren2,
  OpCode.multiRead,
  OpCode.getEphemerals,
])

const awaitedTypes = new Set<number>([OpCode.multi, OpCode.setACL])

/**
 * Pipelines the requests, but waits for the reply to each multi and setACL. Until they are applied, Apache may treat a new container
 * as ephemeral (TREE-43), and check the old ACL (ACL-61). So its later answers would depend on the speed of its disk.
 */
async function converse(port: number, sent: readonly Buffer[]): Promise<Buffer[]> {
  const socket = await connectTo(port)
  const waiting = [...sent]
  /** @returns the xid of the last request that it sent */
  const sendBurst = () => {
    const burst = waiting.splice(
      0,
      1 + waiting.findIndex((each) => awaitedTypes.has(each.readInt32BE(8))) || Infinity,
    )
    if (burst.length > 0) socket.write(Buffer.concat(burst))
    return burst.at(-1)?.readInt32BE(4)
  }
  socket.write(hello())
  let awaited = sendBurst()
  const frames: Buffer[] = []
  let rest = Buffer.alloc(0)
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk])
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
      const frame = rest.subarray(4, 4 + rest.readInt32BE(0))
      rest = rest.subarray(4 + frame.length)
      frames.push(frame)
      if (frame.readInt32BE(0) === awaited) awaited = sendBurst()
    }
  })
  // A reset ends the conversation too.
  await once(socket, 'close').catch(() => {})
  return frames
}

/** The server's response until the session is closed, without its ids and times. */
async function answersOf(port: number, sent: readonly Buffer[]): Promise<string[]> {
  const closing = requests + 1
  const times = [0, 600_000].map((later) => (Date.now() + later).toString(16).padStart(16, '0').slice(0, 10))
  const frames = await converse(port, [...sent, ask(closing, OpCode.closeSession)])
  const session = frames[0]!.subarray(8, 16).toString('hex')
  const told = frames.slice(1).map(headerOf)
  const last = told.findLastIndex(({ xid }) => xid === requests)
  return told.slice(0, last + 1).map(({ xid, zxid, err, body }) => {
    const plain = body
      .replaceAll(session, 'the session')
      .replaceAll(new RegExp(`(${times.join('|')})[0-9a-f]{6}`, 'g'), 'a time')
    return `${xid} zxid=${zxid} err=${err} ${plain}`
  })
}

if (!isApacheInstalled) {
  skipMissing('odd requests', 'zookeeper')
} else {
  test('WIRE-42, WIRE-45: odd requests come to the same as on Apache ZooKeeper', async (t) => {
    const apache = await startApache(undefined, [], ['-Dznode.container.checkIntervalMs=3600000'])
    t.teardown(() => apache.stop())
    const ours = await startServer({
      config: { release: '3.9', 'znode.container.checkIntervalMs': 3_600_000 },
    })
    t.teardown(() => ours.stop())
    const odd = new OddRequests(new Random(1))
    let succeeded = 0
    for (let connection = 0; connection < connections; connection++) {
      const asked = Array.from({ length: requests }, (_, at) => odd.next(at + 1))
      const sent = asked.map(({ bytes }) => bytes)
      const [theirs, own] = await Promise.all([answersOf(apache.port, sent), answersOf(ours.port, sent)])
      for (const [at, answer] of theirs.entries()) {
        const request = asked[Number.parseInt(answer) - 1]
        const inOrder = (text = '') => (lists.has(request?.type ?? 0) ? [...text].sort().join('') : text)
        const says = `connection ${connection}, ${request?.type}: ${request?.bytes.toString('hex')}\nApache ${answer}\nhere   ${own[at]}`
        t.true(inOrder(answer) === inOrder(own[at]), says)
        if (answer.includes('err=0')) succeeded++
      }
      t.is(own.length, theirs.length)
    }
    t.log(`${connections * requests} requests, ${succeeded} of them successful`)
    t.true(succeeded > connections * 20)
  })
}
