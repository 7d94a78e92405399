/** A server with several addresses is reached although some don't answer. */
// runner: computes
import test from 'ava'
import { connectFirst, UnreachableError } from '../../../src/base/platform/connect-first.js'
import type { Link } from '../../../src/base/platform/peer-network.js'
import { seenFrom } from '../../../src/core/election/known-addresses.js'
import { MemoryNetwork } from '../../support/memory-network.js'

const at = (host: string) => ({ host, port: 5 })
const silent = { received: () => {}, drained: () => {}, ended: () => {} }

test('the first address that answers is used, and later connections are closed', async (t) => {
  const network = new MemoryNetwork(String)
  const held: (() => void)[] = (network.held = [])
  network.down.add(2)
  const heard: Link[] = []
  const addresses = [1, 2, 3, 4].map((port) => ({ host: 'a', port }))
  const connecting = connectFirst(network, addresses, 1000, (link) => {
    heard.push(link)
    return silent
  })
  const [, refuse, answerLate, answer] = held
  refuse!()
  await network.drain()
  answer!()
  const first = await connecting
  t.like(first, { name: 'to 4 #1' })
  answerLate!()
  t.deepEqual([await network.drain(), heard], [['to 3 #1: closed'], [first]])
})

test('where none can be reached, each is named with its reason', async (t) => {
  const error = await t.throwsAsync(
    connectFirst(new MemoryNetwork(), [at('refuses'), { host: 'refuses', port: 6 }], 1000, () => silent),
    { instanceOf: UnreachableError },
  )
  t.is(error.message, 'refuses:5 (nobody listens there), refuses:6 (nobody listens there)')
})

test('ELECTION-71: a server’s loopback address is translated for others', (t) => {
  const from = (peer: string, host: string) => seenFrom({ peer } as Link, at(host)).host
  t.is(from('10.0.0.7:4711', '0.0.0.0'), '10.0.0.7')
  t.is(from('::ffff:10.0.0.7:4711', '127.0.0.1'), '10.0.0.7')
  t.is(from('127.0.0.1:4711', '127.0.0.1'), '127.0.0.1')
  t.is(from('127.0.0.1:4711', '127.0.0.9'), '127.0.0.9')
  t.is(from('10.0.0.7:4711', 'zk1'), 'zk1')
})
