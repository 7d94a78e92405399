/**
 * Resolves the addresses that a server announces when it connects to an election port (ELECTION-71). An address has a host to
 * connect to, and `names`: the host names under which the server may authenticate, in order of preference.
 */
import type { Link, PeerAddress } from '../../base/platform/peer-network.js'

/** Returns the addresses of `listed` whose host and port don't appear in `known`. */
export function without(
  listed: readonly PeerAddress[],
  known: readonly PeerAddress[],
): readonly PeerAddress[] {
  return listed.filter(({ host, port }) => !known.some((other) => other.host === host && other.port === port))
}

const localHostPattern = /^(0\.0\.0\.0|127\..*|localhost|::1?|(0:){7}[01])$/i

/**
 * Replaces an announced loopback address by the address from which the server has connected. `peer` is the socket's remote
 * `address:port`, which may have the prefix of an IPv4-mapped address.
 */
export function seenFrom({ peer }: Link, { host, port }: PeerAddress): PeerAddress {
  const [, from] = /^(?:::ffff:)?(.+):\d+$/i.exec(peer) ?? []
  if (from === undefined || host === null || !localHostPattern.test(host)) return { host, port }
  // Keep the announced address if both servers are on one machine. Each may listen on its own loopback address, although all
  // of them connect from 127.0.0.1.
  if (host.startsWith('127.') && from.startsWith('127.')) return { host, port }
  return { host: from, port, names: [host, from] }
}

/**
 * Lets each address of a `server.N` line authenticate under any host name of that line. The last name is preferred, as in
 * Apache.
 */
export function withSharedNames(line: readonly PeerAddress[]): readonly PeerAddress[] {
  const names = [...new Set(line.flatMap(({ host }) => host ?? []))].reverse()
  return line.map((address) => ({ ...address, names }))
}

const ipLiteralPattern = /^[\d.]+$|:/

/**
 * Adds a server's configured host names to the address that it has announced. The configured names are preferred, unless the
 * server has announced a host name rather than an IP or loopback address.
 */
export function withConfiguredNames(configured: readonly PeerAddress[], announced: PeerAddress): PeerAddress {
  const known = configured.flatMap(namesOf)
  const listed = namesOf(announced)
  // An announced address has `names` only if `seenFrom` has replaced its loopback host.
  const isNewName = announced.names === undefined && !listed.some((name) => ipLiteralPattern.test(name))
  return { ...announced, names: [...new Set(isNewName ? [...listed, ...known] : [...known, ...listed])] }
}

/** The names under which the server at an address authenticates (AUTHENTICATION-68). */
export function namesOf({ host, names }: PeerAddress): readonly string[] {
  return names ?? [host ?? 'localhost']
}
