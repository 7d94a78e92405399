/** Connects to another server's election port, which has configured and announced addresses. */
import { connectFirst } from '../../base/platform/connect-first.js'
import type { Link, LinkListener, PeerAddress, PeerNetwork } from '../../base/platform/peer-network.js'
import { namedBy, without } from './known-addresses.js'

export interface PeerAddresses {
  readonly announced: readonly PeerAddress[]
  readonly configured: readonly PeerAddress[]
}

/** Milliseconds for connecting to an announced address that is not in this server's configuration. */
const announcedTimeout = 500

/** ELECTION-71: announced addresses come first. They may be unreachable from here. @param timeout milliseconds; 0: the system's */
export async function reachPeer(
  network: PeerNetwork,
  { announced, configured }: PeerAddresses,
  timeout: number,
  listen: (link: Link) => LinkListener,
): Promise<Link> {
  const others = without(announced, configured).map((address) => namedBy(configured, address))
  if (others.length > 0) {
    const patience = timeout > 0 ? Math.min(timeout, announcedTimeout) : announcedTimeout
    try {
      return await connectFirst(network, others, patience, listen)
    } catch (error) {
      if (configured.length === 0) throw error
    }
  }
  return connectFirst(network, configured, timeout, listen)
}
