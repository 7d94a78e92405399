/**
 * A model of where a server connects back to (ELECTION-70b), and under which names it expects the other server (AUTHENTICATION-68).
 * Each host is listed with its kind, so the model parses no addresses.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { silent } from '../../../src/base/platform/logger.js'
import type { PeerAddress } from '../../../src/base/platform/peer-network.js'
import { ElectionConnections } from '../../../src/core/election/election-connections.js'
import { withSharedNames } from '../../../src/core/election/known-addresses.js'
import { initialMessageBytes } from '../../../src/core/wire/peer/initial-message.js'
import { MemoryNetwork } from '../../support/memory-network.js'
import { announcedTimeout } from './port-model.js'

const hosts = {
  loopback: ['127.0.0.1', '127.1.2.3'],
  /** These also mean the announcing server's own machine. */
  local: ['0.0.0.0', 'localhost', 'LOCALHOST', '::', '::1', '0:0:0:0:0:0:0:0', '0:0:0:0:0:0:0:1'],
  address: ['10.0.0.1', '10.127.0.1', '10.0.0.0', 'fd00::1', '::12', '0:0:0:0:0:0:0:2'],
  name: ['one', 'two', 'zk1', '1zk', 'localhost.example', 'my-localhost'],
}

/** A socket's remote address, and the host in it. */
const sources: readonly (readonly [peer: string, host?: string])[] = [
  ['10.9.9.9:4000', '10.9.9.9'],
  ['::ffff:10.9.9.9:4000', '10.9.9.9'],
  ['fd00::9:4000', 'fd00::9'],
  ['127.0.0.9:4000', '127.0.0.9'],
  ['pipe'],
  ['pipe:1a'],
]

const configuredPort = 1

interface Announcement {
  readonly host: string
  readonly port: number
  readonly source: (typeof sources)[number]
  /** The hosts in the server's line of the configuration. Null stands for an empty host. */
  readonly line: readonly (string | null)[]
  readonly connectTimeout: number
}

export const announcements: fc.Arbitrary<Announcement> = fc.record({
  host: fc.constantFrom(...Object.values(hosts).flat()),
  port: fc.constantFrom(configuredPort, 2),
  source: fc.constantFrom(...sources),
  line: fc.constantFrom([], ['one'], ['one', 'two'], ['10.0.0.1', null]),
  connectTimeout: fc.constantFrom(0, 100, 5000),
})

/** Rejects unless the server tries the expected addresses, in their order. Nobody listens at any of them. */
export async function compareAddresses(announcement: Announcement): Promise<void> {
  const { host, port, source, line, connectTimeout } = announcement
  const network = new MemoryNetwork(() => '')
  const tried: unknown[] = []
  network.connect = (to, timeout) => {
    tried.push([to, timeout])
    return Promise.reject(new Error(`nobody listens at port ${to.port}`))
  }
  const warnings: string[] = []
  const configured = withSharedNames(line.map((each) => ({ host: each, port: configuredPort })))
  const connections = new ElectionConnections({
    sid: 2n,
    addresses: [{ host: 'own', port: 3 }],
    peers: new Map(line.length === 0 ? [] : [[1n, configured]]),
    network,
    connectTimeout,
    introductionTimeout: 1000,
    logger: { ...silent, warn: (_, text) => void warnings.push(text) },
    heard: () => {},
    unreachable: () => {},
  })
  await connections.listen(async (accept) => [await network.listen({ host: 'own', port: 3 }, accept)])
  Object.assign(network.dial(), { peer: source[0] }).deliver(
    initialMessageBytes({ sid: 1n, addresses: [{ host, port }] }),
  )
  await network.drain()
  const expected = listAttempts(announcement)
  assert.deepEqual(tried, expected)
  assert.match(
    warnings.join(),
    new RegExp(`port ${expected.at(-1)![0].port}`),
    'the log explains the last failure',
  )
}

function listAttempts({
  host,
  port,
  source: [, from],
  line,
  connectTimeout,
}: Announcement): (readonly [PeerAddress, number])[] {
  const known = line.filter((each) => each !== null).toReversed()
  const fallbacks = line.map(
    (each) => [{ host: each, port: configuredPort, names: known }, connectTimeout] as const,
  )
  // Servers on one machine may each have a loopback address of their own, and all connect from the same one.
  const isLocal = hosts.local.includes(host) || (hosts.loopback.includes(host) && from !== '127.0.0.9')
  const target = isLocal ? (from ?? host) : host
  if (port === configuredPort && line.includes(target)) return fallbacks
  const isNewName = target === host && (hosts.name.includes(host) || host.toLowerCase() === 'localhost')
  const names = [...new Set(isNewName ? [host, ...known] : [...known, host, target])]
  return [
    [{ host: target, port, names }, Math.min(connectTimeout || Infinity, announcedTimeout)],
    ...fallbacks,
  ]
}
