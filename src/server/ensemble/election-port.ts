/** A member's election port. It moves when the ensemble's configuration has another address for this member. */
import type { ElectionConnections } from '../../core/election/election-connections.js'
import { type Clock, pause } from '../../base/platform/clock.js'
import type { Logger } from '../../base/platform/logger.js'
import type { PeerNetwork } from '../../base/platform/peer-network.js'
import { ConfigError } from '../config/config-error.js'
import { type Member, memberText } from '../config/members.js'
import { openPorts } from './own-ports.js'
import { PortMoves, retryInterval } from './port-moves.js'

interface ElectionPortOptions {
  readonly sid: bigint
  /** `quorumListenOnAllIPs` */
  readonly onAllIPs: boolean
  readonly network: PeerNetwork
  readonly logger: Logger
  readonly clock: Clock
  /** `electionPortBindRetry` */
  readonly attempts: number
}

/** Errors of an address that may exist soon: a new container gets its name and address while it starts. */
const temporary: readonly unknown[] = ['ENOTFOUND', 'EAI_AGAIN', 'EADDRNOTAVAIL']
/** Milliseconds between attempts to open the port at the start. */
const attemptInterval = 1000

export class ElectionPort {
  private readonly moves = new PortMoves()

  /** @param own this member in the configuration at the start */
  constructor(
    private readonly options: ElectionPortOptions,
    private readonly connections: ElectionConnections,
    private own: Member,
  ) {}

  /** Throws {@link ConfigError} if the port can't be opened. */
  async open(): Promise<void> {
    const { attempts, clock, logger } = this.options
    for (let attempt = 1; ; attempt++)
      try {
        return await this.connections.listen(this.opening(this.own))
      } catch (error) {
        const isTemporary =
          error instanceof ConfigError && temporary.includes((error.cause as { code?: unknown })?.code)
        if (!isTemporary || attempt === attempts) throw error
        logger.warn({}, `${error.message}; trying again in ${attemptInterval / 1000} s`)
        await pause(clock, attemptInterval)
      }
  }

  /** Moves the port if its address has changed. Call it from time to time: a port may be free later. @param now milliseconds */
  follow(own: Member, now: number): void {
    if (addressesOf(own) !== addressesOf(this.own)) this.moves.start(() => this.move(own), now)
  }

  private async move(own: Member): Promise<boolean> {
    // The same port on another address can be opened only once it is free.
    const isShared = own.election.some(({ port }) => this.own.election.some((other) => other.port === port))
    if (isShared) await this.connections.closePorts()
    if (await this.listen(own)) {
      this.own = own
      this.connections.announce(own.election)
      return true
    }
    if (isShared) await this.listen(this.own)
    return false
  }

  private async listen(own: Member): Promise<boolean> {
    try {
      await this.connections.listen(this.opening(own))
      return true
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      this.options.logger.error({}, `${error.message}; trying again every ${retryInterval / 1000} s`)
      return false
    }
  }

  private opening(own: Member): Parameters<ElectionConnections['listen']>[0] {
    const { sid, onAllIPs, network, logger } = this.options
    const line = `server.${sid}=${memberText(own)}`
    return (accept) =>
      openPorts({ kind: 'election', addresses: own.election, onAllIPs, line }, network, logger, accept)
  }
}

const addressesOf = ({ election }: Member): string =>
  election.map(({ host, port }) => `${host}:${port}`).join()
