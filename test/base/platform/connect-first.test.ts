/** A server with several addresses is reached although some don't answer. */
// runner: computes
import test from 'ava'
import { connectFirst, Unreachable } from '../../../src/base/platform/connect-first.js'
import type { Link, PeerNetwork } from '../../../src/base/platform/peer-network.js'
import { seenFrom } from '../../../src/core/election/known-addresses.js'

class Network implements PeerNetwork {
  readonly closed: string[] = []
  readonly answer = new Map<string, () => void>()

  listen = () => Promise.reject(new Error('nobody does'))

  connect: PeerNetwork['connect'] = ({ host }, _timeout, listener) =>
    new Promise((resolve, reject) => {
      if (host === 'refuses') reject(Object.assign(new Error(), { code: 'ECONNREFUSED' }))
      this.answer.set(host!, () => {
        const link = { peer: host!, close: () => void this.closed.push(host!) } as unknown as Link
        listener(link)
        resolve(link)
      })
    })
}

const at = (host: string) => ({ host, port: 5 })
const silent = { received: () => {}, drained: () => {}, ended: () => {} }

test('the first address that answers is used, and later connections are closed', async (t) => {
  const network = new Network()
  const heard: string[] = []
  const connecting = connectFirst(
    network,
    ['silent', 'refuses', 'late', 'quick'].map(at),
    1000,
    ({ peer }) => {
      heard.push(peer)
      return silent
    },
  )
  network.answer.get('quick')!()
  t.is((await connecting).peer, 'quick')
  network.answer.get('late')!()
  await new Promise((resolve) => setImmediate(resolve))
  t.deepEqual([heard, network.closed], [['quick'], ['late']])
})

test('where none can be reached, each is named with its reason', async (t) => {
  const error = await t.throwsAsync(
    connectFirst(new Network(), [at('refuses'), { host: 'refuses', port: 6 }], 1000, () => silent),
    { instanceOf: Unreachable },
  )
  t.is(error.message, 'refuses:5 (nobody listens there), refuses:6 (nobody listens there)')
})

test('ELECTION-71: a server’s loopback address is translated for others', (t) => {
  const from = (peer: string, host: string) => seenFrom({ peer } as Link, at(host)).host
  t.is(from('10.0.0.7:4711', '0.0.0.0'), '10.0.0.7')
  t.is(from('::ffff:10.0.0.7:4711', '127.0.0.1'), '10.0.0.7')
  t.is(from('127.0.0.1:4711', '127.0.0.1'), '127.0.0.1')
  t.is(from('10.0.0.7:4711', 'zk1'), 'zk1')
})
