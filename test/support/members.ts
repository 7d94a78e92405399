/** Members of an ensemble in this process, on real sockets and files. The test chooses the leader. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Clock } from '../../src/base/platform/clock.js'
import { type Logger, silent } from '../../src/base/platform/logger.js'
import type { PeerAddress, PeerNetwork } from '../../src/base/platform/peer-network.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { SystemClock } from '../../src/base/io/system-clock.js'
import { outsideOf } from '../../src/server/io/server.js'
import { SocketPeerNetwork } from '../../src/server/io/peers/socket-peer-network.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import type { ElectionService } from '../../src/server/ensemble/ensemble-options.js'
import { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import type { EnsembleConfig } from '../../src/server/config/ensemble-config.js'
import { Configuration } from '../../src/server/ensemble/configuration.js'
import { newFolder, removeFolder } from './folders.js'
import { until } from './until.js'

export class Members {
  readonly servers = new Map<bigint, EnsembleServer>()
  /** The history of each server that looks for a leader. */
  readonly looking = new Map<bigint, { readonly zxid: bigint; readonly epoch: number }>()
  /** The state in which each server closed its election port. */
  readonly closed = new Map<bigint, string>()
  private readonly decide = new Map<bigint, (leader: bigint) => void>()
  /** The last leader that each server got. */
  private readonly leaders = new Map<bigint, bigint>()
  private readonly ports = new Map<bigint, number>()
  private readonly folder = newFolder()

  constructor(
    private readonly size: number,
    private readonly observers: readonly bigint[] = [],
    private readonly config: Partial<ServerConfig> = {},
    private readonly logger: Logger = silent,
    private readonly clock: Clock = new SystemClock(),
  ) {}

  async startAll(): Promise<void> {
    const ports = await freePorts(this.size)
    ports.forEach((port, at) => this.ports.set(BigInt(at + 1), port))
    for (const sid of this.ports.keys()) await this.start(sid)
  }

  async start(sid: bigint): Promise<void> {
    const config: ServerConfig = {
      ...defaultConfig(),
      tickTime: 500,
      initLimit: 20,
      syncLimit: 20,
      clientPort: 0,
      clientPortAddress: '127.0.0.1',
      dataDir: join(this.folder, String(sid)),
      ...this.config,
    }
    const lines = [...this.ports].map(([of, port]) => {
      const quorum = of === sid ? [{ host: '127.0.0.1', port }] : this.addressesOf(of)
      const addresses = quorum.map(({ host, port }) => `${host}:${port}:${10n + of}`).join('|')
      return `server.${of}=${addresses}:${this.observers.includes(of) ? 'observer' : 'participant'}`
    })
    const election: ElectionService = {
      look: (vote) => void this.looking.set(sid, vote),
      established: () => {},
      named: (leader) => this.decide.get(sid)!(leader),
      membersChanged: () => {},
      close: async () => {
        const state = this.servers.get(sid)?.state
        if (!this.closed.has(sid) && state !== undefined) this.closed.set(sid, state)
      },
    }
    const server = new EnsembleServer(
      {
        ...outsideOf(config),
        clock: this.clock,
        network: this.network(),
        elect: async (decided) => {
          this.decide.set(sid, decided)
          return election
        },
      },
      {
        config,
        logger: this.logger,
        sid,
        configuration: fixedConfiguration(readConfigText(lines.join('\n'), 'test')),
      },
    )
    await server.start()
    this.servers.set(sid, server)
  }

  /** The election interface for a server. */
  protected addressesOf(sid: bigint): readonly PeerAddress[] {
    return [{ host: '127.0.0.1', port: this.ports.get(sid)! }]
  }

  protected network(): PeerNetwork {
    return new SocketPeerNetwork()
  }

  /** Elects a leader for these servers. */
  elect(leader: bigint, ...learners: bigint[]): void {
    for (const sid of [leader, ...learners]) {
      this.leaders.set(sid, leader)
      this.looking.delete(sid)
      this.decide.get(sid)!(leader)
    }
  }

  /** Elects the one of these looking servers that has the newest history, as an election does: any other may lack a committed write. */
  electAmong(...sids: readonly bigint[]): bigint {
    const zxidOf = (sid: bigint) => this.looking.get(sid)!.zxid
    const leader = sids.reduce((best, sid) => (zxidOf(sid) >= zxidOf(best) ? sid : best))
    this.elect(leader, ...sids.filter((sid) => sid !== leader))
    return leader
  }

  /** Like an election: a server that reached its leader too late, and looks again, gets the same leader again. */
  electAgain(...sids: readonly bigint[]): void {
    for (const sid of sids) {
      const leader = this.leaders.get(sid)
      if (leader === undefined || !this.looking.delete(sid)) continue
      this.decide.get(sid)!(leader)
    }
  }

  /** A leader's address for learners. */
  quorumPort(sid: bigint): number {
    return this.ports.get(sid)!
  }

  /** The files of a server's folder. */
  files(sid: bigint): readonly string[] {
    return readdirSync(join(this.folder, String(sid), 'version-2'))
  }

  async crash(sid: bigint): Promise<void> {
    await this.servers.get(sid)!.kill()
    this.servers.delete(sid)
    this.looking.delete(sid)
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.servers.values()].map((server) => server.stop()))
    removeFolder(this.folder)
  }

  /** Waits until these servers serve. */
  untilServing(...sids: readonly bigint[]): Promise<void> {
    return until('all serve', () => {
      this.electAgain(...sids)
      return sids.every((sid) => this.servers.get(sid)?.core !== undefined)
    })
  }
}

/** The configuration of an ensemble without `reconfigEnabled`. */
export const fixedConfiguration = (ensemble: EnsembleConfig): Configuration =>
  new Configuration(ensemble, { isVersioned: false, logger: silent })
