/** Ensembles of Apache's and zoospec's servers, as processes that can be killed and restarted. */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { service } from '../../spec/service/standard-service.js'
import { Coverage } from '../../src/compare/traces/rule-coverage.js'
import { TraceValidator } from '../../src/compare/traces/validate-trace.js'
import { explain } from '../../src/compare/traces/format-rejection.js'
import { freeMembers, type Member, memberLine } from '../../src/base/io/ensemble-processes.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { cliPath } from '../support/cli.js'
import { newFolder, removeFolder } from '../support/folders.js'
import { apacheCommand } from './apache.js'

export type Kind = 'apache' | 'zoospec'

/** Lines of `zoo.cfg`: the same for all, or each server's own. */
export type Settings = readonly string[] | ((sid: number) => readonly string[])

/** The general time limit on a busy machine, in milliseconds. */
const patience = 60_000

/** Checks a server's trace. The last lines of one that was killed are missing, so the end proves nothing. */
export function demandAccepted(file: string): void {
  if (!existsSync(file)) return // killed before it began
  const validator = new TraceValidator(service, new Coverage())
  for (const line of readFileSync(file, 'utf8').split('\n').slice(0, -1)) {
    const rejection = validator.read(line)?.rejection
    if (rejection !== undefined) throw new Error(`${file}: ${explain(rejection)}`)
  }
}

export class MixedEnsemble {
  /** It has a folder for each server. */
  readonly folder = newFolder()
  private readonly servers = new Map<number, ServerProcess>()
  private readonly traces: string[] = []
  private constructor(
    private readonly kinds: readonly Kind[],
    private readonly members: readonly Member[],
    private settings: Settings,
    private readonly javaOptions: readonly string[],
    private readonly tracing: 'traced' | 'untraced',
  ) {}

  /** Creates an ensemble of servers 1, 2, ... of these kinds, without starting them. */
  static async of(
    kinds: readonly Kind[],
    settings: Settings = [],
    observers: readonly number[] = [],
    javaOptions: readonly string[] = [],
    tracing: 'traced' | 'untraced' = 'traced',
  ): Promise<MixedEnsemble> {
    const members = await freeMembers(kinds.length)
    const isObserver = ({ sid }: Member) => observers.includes(sid)
    return new MixedEnsemble(
      kinds,
      members.map((each) => ({ ...each, isObserver: isObserver(each) })),
      settings,
      javaOptions,
      tracing,
    )
  }

  /** Other lines of `zoo.cfg`, for servers that start from now on. */
  configure(settings: Settings): void {
    this.settings = settings
  }

  /** The end of what a server has printed. */
  output(sid: number): string {
    return this.servers.get(sid)?.output ?? ''
  }

  get sids(): readonly number[] {
    return this.members.map(({ sid }) => sid)
  }

  clientPort(sid: number): number {
    return this.members[sid - 1]!.client
  }

  /** The folder of a server's data. */
  dataDir(sid: number): string {
    return join(this.folder, String(sid), 'data')
  }

  /** @param list the members that its configuration has; `own` are other ports that it has for itself there */
  start(
    sid: number,
    { list = this.sids, own }: { list?: readonly number[]; own?: Omit<Member, 'sid'> } = {},
  ): void {
    const members = list.map((of) => ({ ...this.members[of - 1]!, ...(of === sid ? own : {}) }))
    const server = new ServerProcess({
      command:
        this.kinds[sid - 1] === 'apache' ? apacheCommand(...this.javaOptions) : this.tracedCommand(sid),
      folder: join(this.folder, String(sid)),
      settings: [
        ...['tickTime=1000', 'initLimit=20', 'syncLimit=10', 'clientPortAddress=127.0.0.1'],
        ...['admin.enableServer=false', '4lw.commands.whitelist=*', 'preAllocSize=1024'],
        ...members.map(memberLine),
        ...(typeof this.settings === 'function' ? this.settings(sid) : this.settings),
      ],
      clientPort: this.clientPort(sid),
      sid,
    })
    server.start()
    this.servers.set(sid, server)
  }

  startAll(): void {
    for (const sid of this.sids) this.start(sid)
  }

  /** Kills a server. */
  async kill(sid: number): Promise<void> {
    await this.servers.get(sid)?.kill()
  }

  /** Deletes the data of a stopped server. */
  wipe(sid: number): void {
    rmSync(join(this.folder, String(sid)), { recursive: true, force: true })
  }

  /** Stops all servers and checks the traces of zoospec's. */
  async stop(): Promise<void> {
    await Promise.all(this.sids.map((sid) => this.kill(sid)))
    try {
      for (const file of this.traces) demandAccepted(file)
    } finally {
      removeFolder(this.folder)
    }
  }

  /** Each run has its own trace. */
  private tracedCommand(sid: number): string {
    if (this.tracing === 'untraced') return execCommand(process.execPath, cliPath, 'serve', '{config}')
    const file = join(this.folder, `${sid}-${this.traces.length}.ndjson`)
    this.traces.push(file)
    return execCommand(process.execPath, cliPath, 'serve', '{config}', '--trace', file)
  }

  /** Undefined while the server doesn't serve. */
  async mode(sid: number): Promise<string | undefined> {
    return (await statusOf(this.clientPort(sid)))?.mode
  }

  /** Waits until these servers serve, and returns their leader. */
  async untilServing(...sids: readonly number[]): Promise<number> {
    for (const end = Date.now() + patience; ; await sleep(100)) {
      const modes = await Promise.all(sids.map((sid) => this.mode(sid)))
      const leader = sids[modes.indexOf('leader')]
      if (leader !== undefined && modes.every((mode) => mode !== undefined)) return leader
      if (Date.now() > end) throw new Error(`no leader among ${sids.join()}: ${modes.join()}`)
    }
  }
}
