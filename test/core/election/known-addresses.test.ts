// runner: computes
import test from 'ava'
import { withSharedNames, seenFrom } from '../../../src/core/election/known-addresses.js'
import { reachPeer } from '../../../src/core/election/election-connections.js'
import { ignoreEvents } from '../../../src/base/platform/connect-first.js'
import type { Link, PeerAddress } from '../../../src/base/platform/peer-network.js'
import { MemoryNetwork } from '../../support/memory-network.js'

const from = (peer: string) => ({ peer }) as Link

/** The addresses that a server connects to, with the names that it expects there. */
async function dialled(announced: readonly PeerAddress[], line: readonly PeerAddress[]): Promise<string[]> {
  const all: string[] = []
  const network = new MemoryNetwork()
  network.onAttempt = ({ host, names }) => all.push(`${host}: ${names?.join()}`)
  const addresses = { announced, configured: withSharedNames(line) }
  await reachPeer(network, addresses, 1, () => ignoreEvents).catch(() => {})
  return all
}

test('AUTHENTICATION-68: a server that is called back has the name of its line, whatever address leads there', async (t) => {
  const port = 3888
  for (const [host, peer] of [
    ['localhost', '127.0.0.1:50000'],
    ['0.0.0.0', '::ffff:10.0.0.1:50000'],
    ['::1', '::1:50000'],
  ] as const) {
    const [first] = await dialled([seenFrom(from(peer), { host, port })], [{ host: 'zk1', port }])
    t.regex(first!, /^[\d.:]+: zk1,/, host)
  }
  const numbered = seenFrom(from('10.0.0.1:50000'), { host: '10.0.0.1', port })
  t.deepEqual(await dialled([numbered], [{ host: 'zk1', port }]), ['10.0.0.1: zk1,10.0.0.1', 'zk1: zk1'])
})

test('AUTHENTICATION-68: a server that has moved, or that no line has, is expected under the name that it announces', async (t) => {
  const moved = seenFrom(from('10.0.0.4:50000'), { host: 'zk4', port: 3888 })
  t.deepEqual(await dialled([moved], [{ host: 'zk1', port: 3888 }]), ['zk4: zk4,zk1', 'zk1: zk1'])
  t.deepEqual(await dialled([moved], []), ['zk4: zk4'])
})

test('AUTHENTICATION-68: a server with several addresses has one name at all of them', async (t) => {
  const line = ['a', 'b'].map((host) => ({ host, port: 3888 }))
  t.deepEqual(await dialled([], line), ['a: b,a', 'b: b,a'])
})

test('ELECTION-70: only an announced address of the sender’s own machine is translated', (t) => {
  const translate = (host: string | null, peer = '10.0.0.1:50000') =>
    seenFrom(from(peer), { host, port: 1 }).host
  for (const host of ['0.0.0.0', '127.0.0.1', 'LocalHost', '::', '::1', '0:0:0:0:0:0:0:0', '0:0:0:0:0:0:0:1'])
    t.is(translate(host), '10.0.0.1', host)
  for (const host of ['10.0.0.0', '10.127.0.1', 'localhost.example', '::12', 'fe80::1', null])
    t.is(translate(host), host)
  t.is(translate('localhost', 'a pipe'), 'localhost', 'the link has no address')
})

test('AUTHENTICATION-68: a translated address is expected under the configured name first', async (t) => {
  const translated = seenFrom(from('gateway:50000'), { host: 'localhost', port: 3888 })
  const [first] = await dialled([translated], [{ host: 'zk1', port: 3888 }])
  t.is(first, 'gateway: zk1,localhost,gateway')
})
