/** Ensembles of Apache's and zoospec's servers whose members `reconfig` changes. Servers restart with the files that they have written. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freeMembers, type Member } from '../../src/base/io/ensemble-processes.js'
import { ServerProcess } from '../../src/base/io/server-process.js'
import { apacheCommand } from './apache.js'
import { DividedNetwork } from './divided-network.js'
import { type Kind } from './mixed-ensemble.js'
import { replyTimeout, ProcessEnsemble } from './process-ensemble.js'

type Role = 'participant' | 'observer'

/** Sids that join in a role, or change to it, and sids that leave. */
export interface Change {
  readonly vote?: readonly number[]
  readonly observe?: readonly number[]
  readonly leave?: readonly number[]
}

/** The leader refuses these until the joining servers are up to date, or another change is complete. */
const refusedForNow: readonly number[] = [
  ErrorCode.NewConfigNoQuorum,
  ErrorCode.ReconfigInProgress,
  ErrorCode.ConnectionLoss,
]

export class ChangingEnsemble extends ProcessEnsemble {
  private constructor(
    private readonly kinds: Kind[],
    members: Member[],
    /** Between some servers and the others. */
    readonly network?: DividedNetwork,
  ) {
    super(members)
  }

  /** Reserves ports for servers 1, 2, ... of these kinds, without starting them. */
  static async of(kinds: readonly Kind[]): Promise<ChangingEnsemble> {
    return new ChangingEnsemble([...kinds], [...(await freeMembers(kinds.length))])
  }

  /** An ensemble whose network can be cut between these servers and the others. */
  static async dividedAt(kinds: readonly Kind[], first: readonly number[]): Promise<ChangingEnsemble> {
    const members = await freeMembers(kinds.length)
    return new ChangingEnsemble([...kinds], [...members], await DividedNetwork.between(members, first))
  }

  /** Reserves other ports for a server. The next `reconfig` with it moves it there. */
  async move(sid: number, ...ports: readonly ('client' | 'quorum' | 'election')[]): Promise<void> {
    const [other] = (await freeMembers(1)) as [Member]
    const moved = ports.map((port) => [port, other[port]])
    this.members[sid - 1] = { ...this.members[sid - 1]!, ...Object.fromEntries(moved) }
  }

  /** A server's text in a configuration. @param by the server that has the configuration */
  line(sid: number, role: Role = 'participant', by = sid): string {
    const member = this.members[sid - 1]!
    const { quorum, election, client } = this.network?.seenBy(by, member) ?? member
    return `server.${sid}=127.0.0.1:${quorum}:${election}:${role};127.0.0.1:${client}`
  }

  /** Starts a server. @param list the voters of a new configuration; without it, the server has its own files */
  start(sid: number, list?: readonly number[], { reconfigEnabled = true } = {}): void {
    if (list !== undefined)
      this.servers.set(
        sid,
        this.process(sid, [`reconfigEnabled=${reconfigEnabled}`, ...this.listed(sid, list)]),
      )
    this.servers.get(sid)!.start()
  }

  /** Starts a server in a new container: it keeps only its data, and its `zoo.cfg` has these lines. */
  async recreate(sid: number, lines: readonly string[]): Promise<void> {
    await this.kill(sid)
    const folder = join(this.folder, String(sid))
    mkdirSync(folder, { recursive: true })
    for (const name of readdirSync(folder)) if (name.startsWith('zoo.cfg')) rmSync(join(folder, name))
    this.servers.set(sid, this.process(sid, ['reconfigEnabled=true', ...lines]))
    this.start(sid)
  }

  /** From now on, a zoospec server can't replace its `zoo.cfg`: a folder is in the place of the new one. */
  lockSettings(sid: number): void {
    mkdirSync(join(this.folder, String(sid), 'zoo.cfg.tmp'), { recursive: true })
  }

  /** A stopped server's files become those of the other implementation. */
  handOver(sid: number): void {
    this.kinds[sid - 1] = this.kinds[sid - 1] === 'apache' ? 'zoospec' : 'apache'
    const file = join(this.folder, String(sid), 'zoo.cfg')
    const settings = readFileSync(file)
    this.servers.set(sid, this.process(sid))
    writeFileSync(file, settings)
  }

  /** Writes a server's `zoo.cfg`. */
  private process(sid: number, settings: readonly string[] = []): ServerProcess {
    return new ServerProcess({
      command: this.kinds[sid - 1] === 'apache' ? apacheCommand() : this.tracedCommand(sid),
      folder: join(this.folder, String(sid)),
      settings: [
        ...['tickTime=1000', 'initLimit=20', 'clientPortAddress=127.0.0.1'],
        // While a test silences the network, others start, which can take long. Meanwhile the leader must not give up.
        `syncLimit=${this.network === undefined ? 10 : 60}`,
        ...['admin.enableServer=false', '4lw.commands.whitelist=*', 'skipACL=yes', 'standaloneEnabled=false'],
        'preAllocSize=1024',
        ...settings,
      ],
      clientPort: this.clientPort(sid),
      sid,
    })
  }

  /** Settings for a server's first list. */
  private listed(sid: number, list: readonly number[]): readonly string[] {
    const lines = list.map((each) => this.line(each, 'participant', sid))
    if (this.network === undefined) return lines
    // Servers that find each other at different ports keep their lists only if all have the same version.
    const folder = join(this.folder, String(sid))
    const file = join(folder, 'zoo.cfg.dynamic.100000000')
    mkdirSync(folder, { recursive: true })
    writeFileSync(file, lines.join('\n'))
    return [`dynamicConfigFile=${file}`]
  }

  /** Halts servers until {@link resume}. */
  pause(...sids: readonly number[]): void {
    for (const sid of sids) this.servers.get(sid)?.pause()
  }

  resume(...sids: readonly number[]): void {
    for (const sid of sids) this.servers.get(sid)?.resume()
  }

  override stop(): Promise<void> {
    return super.stop().finally(() => this.network?.close())
  }

  /** The lines of a server's active configuration. */
  async configurationOf(sid: number): Promise<readonly string[]> {
    const client = await connectClient({ port: this.clientPort(sid) })
    const { result } = await client.request({ op: 'getData', path: '/zookeeper/config', watch: false })
    client.destroy()
    if (result?.op !== 'getData') throw new Error(`server ${sid} has no configuration`)
    return Buffer.from(result.data ?? [])
      .toString()
      .split('\n')
  }

  /** Sends `reconfig` to a server until its configuration has changed. */
  async reconfig(through: number, change: Change): Promise<void> {
    let last: unknown = 'no answer'
    for (const end = Date.now() + replyTimeout; Date.now() < end; await sleep(200)) {
      try {
        if (this.isIn(await this.configurationOf(through), change, through)) return
        const err = await this.request(through, change)
        last = `error ${err}`
        if (err !== 0 && !refusedForNow.includes(err)) break
      } catch (error) {
        last = error // The server changes its role, and the request may have succeeded.
      }
    }
    throw new Error(
      `reconfig ${JSON.stringify(change)} through server ${through}: ${String(last)}; ${this.outputs()}`,
    )
  }

  /** Sends one `reconfig`, and returns the error's code. */
  async request(through: number, change: Change): Promise<number> {
    return (await this.prepare(through, change))()
  }

  /** Opens a session for one `reconfig`, which is sent by the returned function. */
  async prepare(
    through: number,
    { vote = [], observe = [], leave = [] }: Change,
  ): Promise<() => Promise<number>> {
    const joining = [
      ...vote.map((sid) => this.line(sid, 'participant', through)),
      ...observe.map((sid) => this.line(sid, 'observer', through)),
    ]
    const client = await connectClient({ port: this.clientPort(through), timeOut: 20_000 })
    return async () => {
      try {
        const { err } = await client.request({
          op: 'reconfig',
          joiningServers: joining.length === 0 ? null : joining.join(),
          leavingServers: leave.length === 0 ? null : leave.join(),
          newMembers: null,
          curConfigId: -1n,
        })
        return err
      } finally {
        client.destroy()
      }
    }
  }

  private isIn(
    configuration: readonly string[],
    { vote = [], observe = [], leave = [] }: Change,
    through: number,
  ): boolean {
    return (
      vote.every((sid) => configuration.includes(this.line(sid, 'participant', through))) &&
      observe.every((sid) => configuration.includes(this.line(sid, 'observer', through))) &&
      !configuration.some((line) => leave.some((sid) => line.startsWith(`server.${sid}=`)))
    )
  }
}
