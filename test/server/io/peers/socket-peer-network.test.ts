/** Connections between servers on real sockets. */
import test from 'ava'
import { freePort } from '../../../../src/base/io/free-ports.js'
import { SocketPeerNetwork } from '../../../../src/server/io/peers/socket-peer-network.js'
import type { Link } from '../../../../src/base/platform/peer-network.js'
import { Ear } from '../../../support/ear.js'

test('bytes arrive in both directions, and both sides are notified of the end', async (t) => {
  const network = new SocketPeerNetwork()
  const at = { host: '127.0.0.1', port: await freePort() }
  const [leader, learner] = [new Ear(), new Ear()]
  let accepted!: Link
  const port = await network.listen(at, (link) => {
    accepted = link
    return leader
  })
  const link = await network.connect(at, 5000, () => learner)
  link.send(Buffer.from('from the learner'))
  await leader.until('from the learner')
  accepted.send(Buffer.from('from the leader'))
  await learner.until('from the leader')
  t.is(link.unsent, 0)
  t.regex(accepted.peer, /^127\.0\.0\.1:\d+$/)
  link.close()
  await leader.end
  await learner.end
  await port.close()
})

test('a listener is notified that a short message has left', async (t) => {
  const network = new SocketPeerNetwork()
  const at = { host: '127.0.0.1', port: await freePort() }
  const port = await network.listen(at, () => new Ear())
  const learner = new Ear()
  const link = await network.connect(at, 5000, () => learner)
  link.send(Buffer.from('one'))
  link.send(Buffer.from('two'))
  t.is(link.unsent, 6)
  await learner.next()
  t.deepEqual([learner.drains, link.unsent], [1, 0])
  await port.close()
})

test('short and long messages keep their order, within an input and across inputs', async (t) => {
  const network = new SocketPeerNetwork()
  const at = { host: '127.0.0.1', port: await freePort() }
  const leader = new Ear()
  const port = await network.listen(at, () => leader)
  t.teardown(() => port.close())
  const link = await network.connect(at, 5000, () => new Ear())
  let sent = ''
  for (const lengths of [[1, 5000, 2, 6000, 3], [4], Array<number>(40).fill(4000), [5]]) {
    for (const length of lengths) {
      const message = Buffer.alloc(length, `${sent.length},`)
      link.send(message)
      sent += message.toString()
    }
    await leader.until(sent)
  }
  t.is(link.unsent, 0)
})

test('a closed port ends its connections, and rejects new ones', async (t) => {
  const network = new SocketPeerNetwork()
  const at = { host: '127.0.0.1', port: await freePort() }
  const learner = new Ear()
  const port = await network.listen(at, () => new Ear())
  await network.connect(at, 5000, () => learner)
  await port.close()
  await learner.end
  await t.throwsAsync(
    network.connect(at, 5000, () => new Ear()),
    { message: /ECONNREFUSED/ },
  )
})

test('a port in use is reported', async (t) => {
  const network = new SocketPeerNetwork()
  const at = { host: '127.0.0.1', port: await freePort() }
  const port = await network.listen(at, () => new Ear())
  await t.throwsAsync(
    network.listen(at, () => new Ear()),
    { message: /EADDRINUSE/ },
  )
  await port.close()
})
