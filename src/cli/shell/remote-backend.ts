/** The shell's backend with an address: any ZooKeeper. */
import type { ConnectionOptions } from 'node:tls'
import { readServers } from '../../client/connection-string.js'
import { SocketHost } from '../../client/io/socket-host.js'
import { CommandError } from './command.js'
import type { Backend } from './shell.js'
import { ShellClient, type ShellClientOptions } from './shell-client.js'

interface RemoteOptions extends Pick<ShellClientOptions, 'timeout' | 'session' | 'report'> {
  readonly tls: ConnectionOptions | undefined
}

export class RemoteBackend implements Backend {
  readonly commands = []
  readonly advice = ''
  private current: ShellClient

  /** Throws a {@link CommandError} for an invalid address. It connects with the first command. */
  constructor(
    private address: string,
    private readonly options: RemoteOptions,
  ) {
    this.current = this.createClient(address)
  }

  get prompt(): string {
    return `${this.address}> `
  }

  client(): ShellClient {
    return this.current
  }

  /** The earlier session ends first, so that no later command can reach its server. */
  async connect(address = this.address, signal: AbortSignal): Promise<void> {
    await this.current.close()
    this.current = this.createClient(address)
    this.address = address
    await this.current.connect(signal)
  }

  perform(work: () => Promise<unknown>): Promise<unknown> {
    return work()
  }

  async peek<Found>(lookUp: (client: ShellClient) => Promise<Found>): Promise<Found | undefined> {
    return this.current.isConnected ? lookUp(this.current) : undefined
  }

  close(): Promise<void> {
    return this.current.close()
  }

  private createClient(address: string): ShellClient {
    const { addresses, chroot } = parseAddress(address)
    const { tls, session, ...options } = this.options
    return new ShellClient(new SocketHost(addresses, tls), {
      ...options,
      servers: addresses.length,
      chroot,
      session: { ...session, acceptsOlderData: true },
    })
  }
}

/** As in the other commands, a port alone is a port of this machine. */
function parseAddress(address: string): ReturnType<typeof readServers> {
  try {
    return readServers(/^\d+$/.test(address) ? `127.0.0.1:${address}` : address)
  } catch (error) {
    throw new CommandError((error as Error).message)
  }
}
