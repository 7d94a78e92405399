/** Opens a member's quorum or election port on each of its addresses. */
import { addressText, reasonOf } from '../../base/platform/connect-first.js'
import type { Logger } from '../../base/platform/logger.js'
import type {
  Link,
  LinkListener,
  PeerAddress,
  PeerNetwork,
  PeerPort,
} from '../../base/platform/peer-network.js'
import { ConfigError } from '../config/config-error.js'

interface OwnPorts {
  readonly kind: 'quorum' | 'election'
  readonly addresses: readonly PeerAddress[]
  /** `quorumListenOnAllIPs` */
  readonly onAllIPs: boolean
  /** The member's line: `server.1=a:2888:3888`. */
  readonly line: string
}

/** Opens them. One of several addresses may be missing, for the log. Throws {@link ConfigError} where there is none. */
export async function openPorts(
  { kind, addresses, onAllIPs, line }: OwnPorts,
  network: PeerNetwork,
  logger: Logger,
  accept: (link: Link) => LinkListener,
): Promise<readonly PeerPort[]> {
  const ports: PeerPort[] = []
  const problems: string[] = []
  let cause: unknown
  for (const address of listenAddresses(addresses, onAllIPs))
    try {
      ports.push(await network.listen(address, accept))
    } catch (error) {
      cause = error
      problems.push(`${line}: can't open the ${kind} port ${addressText(address)}: ${reasonOf(error)}`)
    }
  const advice = 'expected a free port, and an address of this machine or quorumListenOnAllIPs=true'
  if (ports.length === 0) throw new ConfigError(`${problems.join('; ')}; ${advice}`, { cause })
  for (const problem of problems) logger.error({}, `${problem}; ${advice}`)
  return ports
}

/** @param onAllIPs `quorumListenOnAllIPs`: each port on every address of the machine */
function listenAddresses(known: readonly PeerAddress[], onAllIPs: boolean): readonly PeerAddress[] {
  if (!onAllIPs) return known
  return [...new Set(known.map(({ port }) => port))].map((port) => ({ host: null, port }))
}
