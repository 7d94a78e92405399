/** Ensembles of Apache's and zoospec's servers, as processes that can be killed and restarted. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { freeMembers, type Member, memberLine } from '../../src/base/io/ensemble-processes.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { ApacheRelease } from '../../tools/install/apache-releases.js'
import { cliPath } from '../support/cli.js'
import { apacheRelease, catchUp, releaseCommand, wholeTree } from './apache.js'
import { ProcessEnsemble } from './process-ensemble.js'

/** `apache` is the release under test. */
export type Kind = 'apache' | 'zoospec' | ApacheRelease

/** Lines of `zoo.cfg`: the same for all, or each server's own. */
export type Settings = readonly string[] | ((sid: number) => readonly string[])

export class MixedEnsemble extends ProcessEnsemble {
  private constructor(
    private readonly kinds: Kind[],
    members: Member[],
    private settings: Settings,
    private readonly javaOptions: readonly string[],
    private readonly tracing: 'traced' | 'untraced',
  ) {
    super(members)
  }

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
      [...kinds],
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

  /** Another program for a server, from its next start on. It keeps its data. */
  replace(sid: number, kind: Kind): void {
    this.kinds[sid - 1] = kind
  }

  /** The end of what a server has printed. */
  output(sid: number): string {
    return this.servers.get(sid)?.output ?? ''
  }

  get sids(): readonly number[] {
    return this.members.map(({ sid }) => sid)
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
      command: this.command(sid),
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

  /** Each server's tree with all writes so far, without the znode of its own configuration. */
  trees(sids = this.sids): Promise<Record<string, unknown>[]> {
    return Promise.all(
      sids.map(async (sid) => {
        const port = this.clientPort(sid)
        const client = await connectClient({ port })
        await catchUp(client)
        await client.close()
        const tree = await wholeTree(port)
        delete tree['/zookeeper/config']
        return tree
      }),
    )
  }

  /** Deletes the data of a stopped server. */
  wipe(sid: number): void {
    rmSync(join(this.folder, String(sid)), { recursive: true, force: true })
  }

  private command(sid: number): string {
    const kind = this.kinds[sid - 1]!
    if (kind !== 'zoospec')
      return releaseCommand(kind === 'apache' ? apacheRelease : kind, ...this.javaOptions)
    if (this.tracing === 'traced') return this.tracedCommand(sid)
    return execCommand(process.execPath, cliPath, 'serve', '{config}')
  }
}
