/** An ensemble of server processes with proxies between all of them, which can delay and drop packets. */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import { freeMembers, memberLine } from '../../base/io/ensemble-processes.js'
import { type ServerStatus, statusOf } from '../../base/io/four-letter-words.js'
import { cutNotifications, cutPackets, type ElectionPiece } from './peer-pieces.js'
import { PeerProxies } from './peer-proxies.js'
import { ServerProcess } from '../../base/io/server-process.js'

const host = '127.0.0.1'

interface ProxiedEnsembleOptions {
  /** As in {@link ServerProcess}. */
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

export class ProxiedEnsemble {
  /** Between leaders and learners. */
  readonly quorum = new PeerProxies<QuorumPacket>({ cut: () => cutPackets(), patience: 3000 })
  readonly election: PeerProxies<ElectionPiece> = new PeerProxies<ElectionPiece>({
    cut: (from, to, isCaller) =>
      cutNotifications(isCaller ? { host, port: this.election.portOf(to, from)! } : undefined),
    // As a server's own queue does for one that is slow (ELECTION-75).
    keepsNewest: true,
  })
  private servers: readonly ServerProcess[] = []

  private constructor(readonly sids: readonly number[]) {}

  /** Creates the ensemble without starting the servers. */
  static async make(options: ProxiedEnsembleOptions): Promise<ProxiedEnsemble> {
    const { command, folder, settings, sids, observers } = options
    const made = new ProxiedEnsemble(sids)
    const { quorum, election } = made
    const members = (await freeMembers(sids.length)).map((each, at) => ({
      ...each,
      sid: sids[at]!,
      isObserver: at >= sids.length - observers,
    }))
    await quorum.open(members.map((each) => each.quorum))
    await election.open(members.map((each) => each.election))
    made.servers = members.map(({ sid, client, isObserver }, at) => {
      // Each server has its own proxies to the others.
      const seen = members.map((other, to) => ({
        ...other,
        quorum: quorum.portOf(at + 1, to + 1) ?? other.quorum,
        election: election.portOf(at + 1, to + 1) ?? other.election,
      }))
      const role = isObserver ? ['peerType=observer'] : []
      return new ServerProcess({
        command,
        folder: join(folder, String(sid)),
        settings: [`clientPortAddress=${host}`, ...settings, ...seen.map(memberLine), ...role],
        clientPort: client,
        sid,
      })
    })
    return made
  }

  /** The servers' names: 1, 2, ... */
  get names(): readonly number[] {
    return this.sids.map((_, at) => at + 1)
  }

  readonly server = (name: number): ServerProcess => this.servers[name - 1]!

  status(name: number): Promise<ServerStatus | undefined> {
    return statusOf(this.server(name).clientPort)
  }

  /** Starts a server and waits until it answers. False if it doesn't within the given number of milliseconds. */
  async start(name: number, patience: number): Promise<boolean> {
    const server = this.server(name)
    server.start()
    for (const end = performance.now() + patience; performance.now() < end; await sleep(50)) {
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
