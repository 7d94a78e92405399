/** The spellings of simulated hosts. Each machine has a short name and a long one, and the wildcard means the machine itself. */
import type { Link, PeerNetwork } from '../../base/platform/peer-network.js'
import { isEverywhere } from '../../server/config/members.js'
import { clientPort } from './config-file.js'

const domain = '.example'

export const wildcard = '0.0.0.0'

/** The other name of the same machine. */
export const respell = (host: string): string => (host.endsWith(domain) ? machineOf(host) : host + domain)

export const machineOf = (host: string): string =>
  host.endsWith(domain) ? host.slice(0, -domain.length) : host

/** The machines of the second ensemble. */
export const copyHost = (sid: bigint | number): string => `copy${sid}`

export const isCopyHost = (host: string): boolean => host.startsWith('copy')

/** A server's network, which accepts each spelling. @param contacts called with the machine of each attempt to connect */
export function withSpellings(
  network: PeerNetwork,
  own: string,
  contacts: (machine: string) => void,
): PeerNetwork {
  return {
    listen: (at, accept) =>
      network.listen(at, at.port === clientPort ? accept : (link) => accept(withPeerPort(link))),
    connect: (to, timeout, listener) => {
      const host = isEverywhere(to.host ?? undefined) ? own : machineOf(to.host!)
      contacts(host)
      return network.connect({ ...to, host }, timeout, listener)
    },
  }
}

/** A server replaces an announced wildcard by the socket's peer, which has a port on a real network. */
function withPeerPort(link: Link): Link {
  return new Proxy(link, {
    get(_, key: keyof Link) {
      const value = key === 'peer' ? `${link.peer}:0` : link[key]
      return typeof value === 'function' ? value.bind(link) : value
    },
  })
}
