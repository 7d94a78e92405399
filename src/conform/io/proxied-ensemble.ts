/** The test fixture of `zoospec conform peer --real`: server processes whose election and quorum traffic passes fault-injecting proxies. */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import { freeMembers, type Member, memberLine, portsOfMember } from '../../base/io/ensemble-processes.js'
import { type ServerStatus, statusOf } from '../../base/io/four-letter-words.js'
import { type Cut, cutNotifications, cutPackets, type ElectionChunk } from './peer-chunks.js'
import { PeerProxies } from './peer-proxies.js'
import { RetriedProcess } from './retried-process.js'

const host = '127.0.0.1'

interface ProxiedEnsembleOptions {
  /** As in `ServerProcess`. */
  readonly command: string
  /** Each server has a folder in it. */
  readonly folder: string
  /** Additional lines of zoo.cfg. */
  readonly settings: readonly string[]
  /** Servers are called 1, 2, ... here; these are their ids, in that order. */
  readonly sids: readonly number[]
  /** How many of them, the last ones, do not vote. */
  readonly observers: number
}

/** Members by "name": a server's position in `sids`, from 1, which may differ from its id. */
export interface NamedMembers {
  readonly participants: readonly number[]
  readonly observers: readonly number[]
}

export class ProxiedEnsemble {
  /** Between leaders and learners. */
  readonly quorum: PeerProxies<QuorumPacket> = new PeerProxies<QuorumPacket>({
    cut: (from, to) => this.translating(from, to, cutPackets()),
    replyTimeout: 3000,
  })
  readonly election: PeerProxies<ElectionChunk> = new PeerProxies<ElectionChunk>({
    cut: (from, to, isCaller) =>
      this.translating(
        from,
        to,
        cutNotifications(isCaller ? { host, port: this.election.portOf(to, from)! } : undefined),
      ),
    // ELECTION-75: a server's own queue also keeps only the newest notification for a slow peer.
    keepsNewest: true,
  })
  private servers: readonly RetriedProcess[] = []

  readonly sids: readonly number[]
  /** The servers that the suite has restarted because they didn't serve. */
  readonly restarted = new Set<number>()

  private constructor(
    private readonly options: ProxiedEnsembleOptions,
    private readonly members: readonly Member[],
  ) {
    this.sids = options.sids
  }

  /** Creates the ensemble without starting the servers. */
  static async make(options: ProxiedEnsembleOptions): Promise<ProxiedEnsemble> {
    const { command, folder, sids, observers } = options
    const members = (await freeMembers(sids.length)).map((each, at) => ({ ...each, sid: sids[at]! }))
    const made = new ProxiedEnsemble(options, members)
    await made.quorum.open(members.map((each) => each.quorum))
    await made.election.open(members.map((each) => each.election))
    const voters = sids.length - observers
    const all = { participants: made.names.slice(0, voters), observers: made.names.slice(voters) }
    made.servers = members.map((member, at) => {
      const { sid, client: clientPort } = member
      const own = { folder: join(folder, String(sid)), settings: made.settingsOf(at + 1, all) }
      return new RetriedProcess(
        { command, ...own, clientPort, sid, isDeclaredNew: true },
        portsOfMember(member),
      )
    })
    return made
  }

  /** Gives a server this list for its next start. A server needs a line of its own, so one that isn't listed is an observer. */
  list(name: number, { participants, observers }: NamedMembers): void {
    const own = [...participants, ...observers].includes(name) ? [] : [name]
    this.server(name).configure(this.settingsOf(name, { participants, observers: [...observers, ...own] }))
  }

  /** The lines `server.N` for a server: it reaches each of the others through a proxy of its own. */
  linesFor(name: number, { participants, observers }: NamedMembers): readonly string[] {
    return this.names
      .filter((other) => [...participants, ...observers].includes(other))
      .map((other) => memberLine({ ...this.seenBy(name, other), isObserver: observers.includes(other) }))
  }

  private settingsOf(name: number, members: NamedMembers): readonly string[] {
    const role = members.observers.includes(name) ? ['peerType=observer'] : []
    return [`clientPortAddress=${host}`, ...this.options.settings, ...this.linesFor(name, members), ...role]
  }

  private seenBy(name: number, other: number): Member {
    const member = this.members[other - 1]!
    return {
      ...member,
      quorum: this.quorum.portOf(name, other) ?? member.quorum,
      election: this.election.portOf(name, other) ?? member.election,
    }
  }

  /**
   * Servers send each other their configurations, in packets, snapshots and notifications. The receiver gets the ports of its own proxies
   * instead of the sender's. All ports have five digits, so no length changes.
   */
  private translating<T>(from: number, to: number, cut: Cut<T>): Cut<T> {
    const portsOf = ({ quorum, election }: Member): string => `:${quorum}:${election}`
    const ports = new Map(
      this.names.map((name) => [portsOf(this.seenBy(from, name)), portsOf(this.seenBy(to, name))]),
    )
    const translate = (bytes: Buffer): Buffer =>
      Buffer.from(
        bytes.toString('latin1').replace(/:\d{5}:\d{5}/g, (found) => ports.get(found) ?? found),
        'latin1',
      )
    return (bytes) => {
      const { chunks, rest } = cut(bytes)
      return { chunks: chunks.map((chunk) => ({ ...chunk, bytes: translate(chunk.bytes) })), rest }
    }
  }

  /** The servers' names: 1, 2, ... */
  get names(): readonly number[] {
    return this.sids.map((_, at) => at + 1)
  }

  readonly server = (name: number): RetriedProcess => this.servers[name - 1]!

  async status(name: number): Promise<ServerStatus | undefined> {
    const server = this.server(name)
    const status = await statusOf(server.clientPort)
    // A server can answer on its client port before it has opened the others.
    if (status?.mode !== undefined) server.noteAnswer()
    return status
  }

  /** Starts a server and waits until it answers. False if it doesn't within the given number of milliseconds. */
  async start(name: number, replyTimeout: number): Promise<boolean> {
    const server = this.server(name)
    server.start()
    for (const end = performance.now() + replyTimeout; performance.now() < end; await sleep(50)) {
      server.demandPorts()
      if (!server.isRunning) return false
      if ((await this.status(name)) !== undefined) return true
    }
    return false
  }

  /** Kills all servers. */
  async killAll(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.kill()))
  }

  async close(): Promise<void> {
    await this.killAll()
    this.quorum.close()
    this.election.close()
  }
}
