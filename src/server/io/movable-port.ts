/** The port on which a server accepts clients. It can move to another address while accepted connections stay. */
import type { Server } from 'node:net'
import { listenOn, type Place, portOf } from '../../base/io/listening.js'
import type { NameResolver } from '../../base/platform/peer-network.js'

export class MovablePort {
  /** One for each address. */
  private servers: readonly Server[] = []
  private place: Place | undefined
  private isClosed = false
  /** Moves run one after the other. */
  private last: Promise<unknown> = Promise.resolve()

  /** @param make creates a server that doesn't listen yet */
  constructor(
    private readonly make: () => Server,
    private readonly resolve?: NameResolver,
  ) {}

  /** @returns the port. Rejects if it can't be opened */
  async open(place: Place): Promise<number> {
    const servers = await listenOn(place, this.make, this.resolve)
    const port = portOf(servers[0]!)
    this.servers = servers
    this.place = { ...place, port }
    if (this.isClosed) this.close()
    return port
  }

  /** Rejects if the new address can't be opened: the earlier one stays open then. */
  move(place: Place): Promise<number> {
    const moved = this.last.then(() => this.replace(place))
    this.last = moved.catch(() => {})
    return moved
  }

  close(): void {
    this.isClosed = true
    closeAll(this.servers)
  }

  private async replace(place: Place): Promise<number> {
    const { servers, place: earlier } = this
    if (earlier === undefined || earlier.port !== place.port) {
      const port = await this.open(place)
      closeAll(servers)
      return port
    }
    // The same port on another address can be opened only once it is free.
    closeAll(servers)
    try {
      return await this.open(place)
    } catch (error) {
      await this.open(earlier)
      throw error
    }
  }
}

function closeAll(servers: readonly Server[]): void {
  for (const server of servers) if (server.listening) server.close()
}
