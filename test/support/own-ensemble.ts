/** An ensemble in this process, on real sockets and files, that elects its leaders. The suite can stop and start its servers. */
import { join } from 'node:path'
import type { ServerControl } from '../../src/conform/suite/target/target.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { type Logger, silent } from '../../src/base/platform/logger.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { startMember } from '../../src/server/io/member.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import type { EnsembleConfig } from '../../src/server/config/ensemble-config.js'
import type { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import { newFolder, removeFolder } from './folders.js'

const host = '127.0.0.1'

export class OwnEnsemble implements ServerControl {
  private readonly folder = newFolder()
  /** That of the servers that start from now on. */
  logger: Logger = silent
  private readonly running = new Map<number, EnsembleServer>()

  private constructor(
    private readonly clientPorts: readonly number[],
    private readonly ensemble: EnsembleConfig,
    private readonly config: Partial<ServerConfig>,
  ) {}

  /**
   * Resolves when all of them serve.
   * @param rules the voters; by default all servers
   */
  static async start(
    size: number,
    rules: Partial<EnsembleConfig> = {},
    config: Partial<ServerConfig> = {},
  ): Promise<OwnEnsemble> {
    const ports = await freePorts(3 * size)
    const clientPorts = ports.slice(0, size)
    const members = new Map(
      clientPorts.map((_, at) => {
        const [quorum, election] = [1, 2].map((kind) => [{ host, port: ports[kind * size + at]! }])
        return [
          BigInt(at + 1),
          { role: 'participant', quorum: quorum!, election: election!, client: undefined } as const,
        ]
      }),
    )
    const made = new OwnEnsemble(
      clientPorts,
      { members, groups: new Map(), weights: new Map(), ...rules },
      config,
    )
    await Promise.all(clientPorts.map((_, at) => made.start(at + 1)))
    for (const address of made.addresses) await (await connectWhenReady(address)).close()
    return made
  }

  get addresses() {
    return this.clientPorts.map((port) => ({ host, port }))
  }

  start = async (server: number): Promise<void> => {
    const config = {
      ...defaultConfig(),
      tickTime: 500,
      initLimit: 20,
      syncLimit: 20,
      // A busy machine may take longer than 20 ticks to elect a leader.
      maxSessionTimeout: 60_000,
      clientPort: this.clientPorts[server - 1]!,
      clientPortAddress: host,
      maxClientCnxns: 0,
      preAllocSizeInKb: 1024,
      dataDir: this.dataDir(server),
      ...this.config,
    }
    const { ensemble } = this
    this.running.set(
      server,
      await startMember({ config, ensemble, sid: BigInt(server), logger: this.logger }),
    )
  }

  kill = async (server: number): Promise<void> => {
    await this.running.get(server)?.kill()
    this.running.delete(server)
  }

  /** As SIGTERM does. */
  async stop(server: number): Promise<void> {
    await this.running.get(server)?.stop()
    this.running.delete(server)
  }

  dataDir(server: number): string {
    return join(this.folder, String(server))
  }

  server(server: number): EnsembleServer {
    return this.running.get(server)!
  }

  async remove(): Promise<void> {
    await Promise.all([...this.running.keys()].map((server) => this.kill(server)))
    removeFolder(this.folder)
  }
}
