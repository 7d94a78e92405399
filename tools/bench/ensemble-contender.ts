/** Three servers of the same kind, each a process, on the same disk and with the same `zoo.cfg`. */
import { readFileSync } from 'node:fs'
import { ensembleProcesses, freeMembers, type Member } from '../../src/base/io/ensemble-processes.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { execCommand, type ServerProcess } from '../../src/base/io/server-process.js'
import { apache, type ContenderName, residentAfterCollection, type Servers, zoospec } from './contenders.js'

/** Timeout in milliseconds for each step. */
const timeout = 120_000

export const usualSettings = [
  'tickTime=1000',
  'initLimit=60',
  'syncLimit=20',
  'maxClientCnxns=0',
  'maxSessionTimeout=300000',
  '4lw.commands.whitelist=srvr',
]

interface Launch {
  /** Lines of zoo.cfg. */
  readonly settings?: readonly string[]
  /** Builds the shell command from the program and its arguments. */
  readonly command?: typeof execCommand
}

export class EnsembleContender {
  private constructor(
    readonly name: ContenderName,
    private readonly members: readonly Member[],
    private readonly servers: readonly ServerProcess[],
  ) {}

  /** Starts them, and waits until all serve. */
  static async start(
    name: ContenderName,
    folder: string,
    { settings = usualSettings, command = execCommand }: Launch = {},
  ): Promise<EnsembleContender> {
    const members = await freeMembers(3)
    const [program, args] = name === 'apache' ? apache('{dir}', '{config}') : zoospec('{config}')
    const lines = [...settings, 'admin.enableServer=false']
    const servers = ensembleProcesses(members, command(program, ...args), folder, lines)
    const contender = new EnsembleContender(name, members, servers)
    await contender.startMissing()
    return contender
  }

  /** Starts servers that are down, and waits until all serve. */
  async startMissing(): Promise<void> {
    for (const server of this.servers) server.start()
    await this.leader()
  }

  get sids(): readonly number[] {
    return this.members.map(({ sid }) => sid)
  }

  get ports(): readonly number[] {
    return this.members.map(({ client }) => client)
  }

  get pids(): readonly number[] {
    return this.servers.map(pidOf)
  }

  /** The leader's port comes last, so that a lone client has a follower in every ensemble. */
  async followersFirst(): Promise<Servers> {
    const leader = this.portOf(await this.leader())
    return { ports: [...this.ports.filter((port) => port !== leader), leader], pids: this.pids }
  }

  portOf(sid: number): number {
    return this.members[sid - 1]!.client
  }

  startServer(sid: number): void {
    this.servers[sid - 1]!.start()
  }

  /** Ends a server, by a crash or normally. */
  async endServer(sid: number, isCrash: boolean): Promise<void> {
    const server = this.servers[sid - 1]!
    await (isCrash ? server.kill() : server.stop())
  }

  /** The leader's sid, once all running servers serve. */
  async leader(): Promise<number> {
    for (const until = Date.now() + timeout; ; await pause(50)) {
      const running = this.sids.filter((sid) => this.servers[sid - 1]!.isRunning)
      if (running.length === 0) throw new Error(`${this.name}: all servers have exited`)
      const modes = await Promise.all(running.map(async (sid) => (await statusOf(this.portOf(sid)))?.mode))
      const leader = running[modes.indexOf('leader')]
      if (leader !== undefined && !modes.includes(undefined)) return leader
      if (Date.now() > until) throw new Error(`${this.name}: no leader: ${modes.join()}`)
    }
  }

  /** Waits until a server has all transactions of another. */
  async caughtUp(sid: number, other: number): Promise<void> {
    const wanted = (await statusOf(this.portOf(other)))?.zxid ?? 0n
    for (const until = Date.now() + timeout; ; await pause(20)) {
      const { mode, zxid = 0n } = (await statusOf(this.portOf(sid))) ?? {}
      if (mode !== undefined && zxid >= wanted) return
      if (Date.now() > until) throw new Error(`${this.name}: server ${sid} does not catch up`)
    }
  }

  /** The memory of each running server in bytes. */
  memory(): Promise<number[]> {
    const running = this.servers.filter(({ isRunning }) => isRunning)
    return Promise.all(running.map((server) => residentAfterCollection(this.name, pidOf(server))))
  }

  async stop(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.stop()))
  }
}

/** The server is the first child of the shell that runs it. */
function pidOf({ pid }: ServerProcess): number {
  return Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ')[0])
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
