/** The members of an ensemble in this process, on real sockets and files. They end with the test. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { freePorts } from '../../src/base/io/free-ports.js'
import type { Clock } from '../../src/base/platform/clock.js'
import { type Logger, silent } from '../../src/base/platform/logger.js'
import type { PeerNetwork } from '../../src/base/platform/peer-network.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client, Hello } from '../../src/client/recording-client.js'
import type { ServerControl } from '../../src/conform/suite/target/target.js'
import type { ServerConfig } from '../../src/server/config/config.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import type { EnsembleConfig } from '../../src/server/config/ensemble-config.js'
import { readConfig } from '../../src/server/config/read-config.js'
import { Configuration } from '../../src/server/ensemble/configuration.js'
import type { ElectionService } from '../../src/server/ensemble/ensemble-options.js'
import { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import { startMember } from '../../src/server/io/member.js'
import { SocketPeerNetwork } from '../../src/server/io/peers/socket-peer-network.js'
import { outsideOf } from '../../src/server/io/server.js'
import type { Tracer } from '../../src/server/trace/trace-event.js'
import { newFolder, removeFolder } from './folders.js'
import { ManualClock } from './manual-clock.js'
import { until } from './until.js'
import { withSlashes } from './with-slashes.js'

export interface MemberOptions {
  readonly observers?: readonly number[]
  /** The host in the lines `server.N`. */
  readonly host?: string
  /** More lines of `zoo.cfg`. */
  readonly settings?: readonly string[]
  readonly config?: Partial<ServerConfig>
  /** Changes the list of members. */
  readonly list?: (usual: EnsembleConfig) => EnsembleConfig
  readonly logger?: Logger
  readonly tracer?: Tracer
  /** The servers hold no elections: the test calls `elect`. It may replace their clock and network too. */
  readonly steered?: true | { readonly clock?: Clock; readonly network?: PeerNetwork }
}

/** A test, or undefined if the caller removes the members. */
type Owner = { teardown(remove: () => Promise<void>): void } | undefined

const loopback = '127.0.0.1'
const usualSettings = [
  `clientPortAddress=${loopback}`,
  'tickTime=500',
  'initLimit=20',
  'syncLimit=20',
  // A busy machine may take longer than 20 ticks to elect a leader.
  'maxSessionTimeout=60000',
  'maxClientCnxns=0',
  'preAllocSize=64',
]

export class Members implements ServerControl {
  readonly servers = new Map<number, EnsembleServer>()
  /** The vote of each steered server that looks for a leader. */
  readonly looking = new Map<number, { readonly zxid: bigint; readonly epoch: number }>()
  /** The state in which each steered server closed its election port. */
  readonly closed = new Map<number, string>()
  private readonly decide = new Map<number, (leader: bigint) => void>()
  private readonly lastLeaders = new Map<number, number>()
  private readonly folder = newFolder()

  private constructor(
    private readonly sids: readonly number[],
    private readonly ports: readonly number[],
    private readonly options: MemberOptions,
  ) {}

  /** Starts no server yet. */
  static async make(t: Owner, size: number, options: MemberOptions = {}): Promise<Members> {
    const sids = Array.from({ length: size }, (_, at) => at + 1)
    const members = new Members(sids, await freePorts(3 * size), options)
    t?.teardown(() => members.remove())
    return members
  }

  /** Starts all servers, and waits until they serve. If they are steered, the last voter leads. */
  static async serving(t: Owner, size: number, options: MemberOptions = {}): Promise<Members> {
    const members = await Members.started(t, size, options)
    const { sids } = members
    const leader = sids.findLast((sid) => !options.observers?.includes(sid))!
    if (options.steered) members.elect(leader, ...sids.filter((sid) => sid !== leader))
    await members.untilServing(...sids)
    return members
  }

  static async started(t: Owner, size: number, options: MemberOptions): Promise<Members> {
    const members = await Members.make(t, size, options)
    for (const sid of members.sids) await members.start(sid)
    return members
  }

  /** The addresses for clients. */
  get addresses() {
    return this.sids.map((sid) => ({ host: loopback, port: this.ports[3 * sid - 3]! }))
  }

  quorumPort = (sid: number): number => this.ports[3 * sid - 2]!
  electionPort = (sid: number): number => this.ports[3 * sid - 1]!
  server = (sid: number): EnsembleServer => this.servers.get(sid)!
  dataDir = (sid: number): string => join(this.folder, String(sid))
  /** The names of a server's logs and snapshots. */
  fileNames = (sid: number): readonly string[] => readdirSync(join(this.dataDir(sid), 'version-2'))

  client(sid: number, hello: Hello = {}): Promise<Client> {
    return connectClient({ port: this.server(sid).port, timeOut: 10_000, ...hello })
  }

  /** @param own replaces options of the ensemble, for this start */
  start = async (sid: number, own: MemberOptions = {}): Promise<void> => {
    const options = { ...this.options, ...own }
    const { logger = silent, tracer, steered } = options
    const member = { ...this.readSettings(sid, options), sid: BigInt(sid), logger }
    if (!steered) return void this.servers.set(sid, await startMember({ ...member, tracer }))
    const server = new EnsembleServer(
      {
        ...outsideOf(member.config),
        network: new SocketPeerNetwork(),
        ...(steered === true ? {} : steered),
        elect: async (decided) => this.steerElections(sid, decided),
      },
      { ...member, configuration: fixedConfiguration(member.ensemble) },
    )
    await server.start()
    this.servers.set(sid, server)
  }

  /** Starts each server once the one before it serves. */
  async serve(...sids: readonly number[]): Promise<void> {
    for (const sid of sids) {
      await this.start(sid)
      await this.untilServing(sid)
    }
  }

  kill = (sid: number): Promise<void> => this.end(sid, 'kill')
  /** Stops a server as SIGTERM does. */
  stop = (sid: number): Promise<void> => this.withTime(this.end(sid, 'stop'))

  async remove(): Promise<void> {
    await Promise.all(this.sids.map(this.options.steered ? this.stop : this.kill))
    removeFolder(this.folder)
  }

  /** Ends the search of these steered servers. */
  elect(leader: number, ...learners: readonly number[]): void {
    for (const sid of [leader, ...learners]) this.nameLeader(sid, leader)
  }

  /** Elects the server with the newest history, as an election does: any other may lack a committed write. */
  electAmong(...sids: readonly number[]): number {
    const zxidOf = (sid: number) => this.looking.get(sid)!.zxid
    const leader = sids.reduce((best, sid) => (zxidOf(sid) >= zxidOf(best) ? sid : best))
    this.elect(leader, ...sids.filter((sid) => sid !== leader))
    return leader
  }

  untilServing(...sids: readonly number[]): Promise<void> {
    const allServe = () => {
      // As in an election, a server that reached its leader too late gets the same leader again.
      for (const [sid, leader] of this.lastLeaders)
        if (sids.includes(sid) && this.looking.has(sid)) this.nameLeader(sid, leader)
      return sids.every((sid) => this.servers.get(sid)?.core !== undefined)
    }
    return this.withTime(until(`servers ${sids.join(', ')} serve`, allServe))
  }

  private readSettings(
    sid: number,
    { host = loopback, observers, settings = [], config, list }: MemberOptions,
  ) {
    const lines = this.sids.map((of) => {
      const role = observers?.includes(of) ? 'observer' : 'participant'
      return `server.${of}=${host}:${this.quorumPort(of)}:${this.electionPort(of)}:${role}`
    })
    const own = [`dataDir=${this.dataDir(sid)}`, `clientPort=${this.addresses[sid - 1]!.port}`]
    const text = withSlashes([...usualSettings, ...own, ...lines, ...settings].join('\n'))
    // A `zoo.cfg` with a single server has no ensemble.
    const { config: read, ensemble = readConfigText(lines[0]!, 'test') } = readConfig(text, 'zoo.cfg')
    return { config: { ...read, ...config }, ensemble: list?.(ensemble) ?? ensemble }
  }

  private steerElections(sid: number, decided: (leader: bigint) => void): ElectionService {
    this.decide.set(sid, decided)
    return {
      look: (vote) => void this.looking.set(sid, vote),
      named: decided,
      established: () => {},
      membersChanged: () => {},
      close: async () => {
        if (this.servers.has(sid) && !this.closed.has(sid)) this.closed.set(sid, this.server(sid).state)
      },
    }
  }

  private nameLeader(sid: number, leader: number): void {
    this.lastLeaders.set(sid, leader)
    this.looking.delete(sid)
    this.decide.get(sid)!(BigInt(leader))
  }

  private async end(sid: number, how: 'kill' | 'stop'): Promise<void> {
    await this.servers.get(sid)?.[how]()
    this.servers.delete(sid)
    this.looking.delete(sid)
  }

  /** Servers need their timers to connect and to stop, so a manual clock runs meanwhile. */
  private withTime(work: Promise<void>): Promise<void> {
    const { steered } = this.options
    return steered !== true && steered?.clock instanceof ManualClock ? steered.clock.runDuring(work) : work
  }
}

/** The smallest ensemble, not started yet: server 1 leads as soon as it runs, and server 2 observes. */
export const leaderAndObserver = (t: Owner, settings: readonly string[] = []): Promise<Members> =>
  Members.make(t, 2, { observers: [2], settings: ['4lw.commands.whitelist=*', ...settings] })

/** Starts one member of three. It finds no leader, and serves reads. */
export async function startWithoutQuorum(config: Partial<ServerConfig>, now: () => number = Date.now) {
  const clock = new ManualClock(now)
  const settings = ['readonlymode.enabled=true']
  const members = await Members.make(undefined, 3, { settings, config, steered: { clock } })
  await members.start(1)
  const server = members.server(1)
  await until('it serves reads', () => {
    clock.advance(5000)
    return server.readOnly !== undefined
  })
  return { port: server.port, core: server.readOnly!, stop: () => members.remove() }
}

/** The configuration of an ensemble without `reconfigEnabled`. */
export const fixedConfiguration = (ensemble: EnsembleConfig): Configuration =>
  new Configuration(ensemble, { isVersioned: false, logger: silent })
