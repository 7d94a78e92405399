/** Where clients connect to a member, by plain text or by TLS. The port moves when the active configuration has another address for it. */
import { addressText, reasonOf } from '../../base/platform/connect-first.js'
import type { Logger } from '../../base/platform/logger.js'
import { clientText, type ClientAddress as Configured, isEverywhere, type Member } from '../config/members.js'
import type { ServerConfig } from '../config/config.js'
import type { Listener, PortKind } from '../outside.js'
import type { Configuration } from './configuration.js'
import { PortMoves, retryInterval } from './port-moves.js'

interface ClientAddressOptions {
  readonly kind: PortKind
  readonly sid: bigint
  readonly config: Pick<ServerConfig, 'clientPortAddress' | 'secureClientPortAddress'>
  readonly configuration: Configuration
  readonly listener: Pick<Listener, 'move'>
  readonly logger: Logger
  /** Clients connect to another port from now on. */
  readonly moved: (port: number) => void
}

export class ClientAddress {
  private configured: Configured | undefined
  private host: string | null
  private readonly moves = new PortMoves()

  constructor(private readonly options: ClientAddressOptions) {
    const { config, configuration, kind, sid } = options
    this.configured = addressOf(configuration.first.members.get(sid), kind)
    this.host = kind === 'plain' ? config.clientPortAddress : config.secureClientPortAddress
  }

  /** Moves the port if its address has changed. Call it after changes, and from time to time. @param now milliseconds of a monotonic clock */
  follow(now: number): void {
    const { latest, configured } = this
    // Without an address in the configuration, clients stay where they are.
    if (latest === undefined || (configured && clientText(latest) === clientText(configured))) return
    this.moves.start(() => this.move(latest), now)
  }

  private get latest(): Configured | undefined {
    const { configuration, kind, sid } = this.options
    return addressOf(configuration.active.members.get(sid), kind)
  }

  private async move(to: Configured): Promise<boolean> {
    const { kind, listener, logger, moved } = this.options
    const host = this.hostOf(to)
    const address = addressText({ host, port: to.port })
    try {
      moved(await listener.move(to.port, host, kind))
    } catch (error) {
      const again = `trying again every ${retryInterval / 1000} s; expected a free port, and an address of this machine`
      logger.error({}, `can't move the client port to ${address}: ${reasonOf(error)}; ${again}`)
      return false
    }
    logger.info({}, `clients connect to ${address} from now on`)
    this.configured = to
    this.host = host
    return true
  }

  /** The host to bind; null for all interfaces. While the `server.N` line stays a wildcard, the address of `zoo.cfg` applies. */
  private hostOf({ host }: Configured): string | null {
    if (!isEverywhere(host)) return host
    return isEverywhere(this.configured?.host) ? this.host : null
  }
}

const addressOf = (member: Member | undefined, kind: PortKind): Configured | undefined =>
  kind === 'plain' ? member?.client : member?.secureClient
