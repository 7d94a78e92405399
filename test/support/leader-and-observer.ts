/**
 * The smallest ensemble: server 1 votes, and so leads as soon as it runs; server 2 observes. Both are in this process,
 * configured by a `zoo.cfg`.
 */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { startMember } from '../../src/server/io/member.js'
import { readConfig } from '../../src/server/config/read-config.js'
import type { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import type { Tracer } from '../../src/server/trace/trace-event.js'
import { newFolder, removeFolder } from './folders.js'
import { type LogLine, logLinesTo } from './loggers.js'
import { until } from './until.js'
import { withSlashes } from './with-slashes.js'

type Sid = 1 | 2

export class LeaderAndObserver {
  readonly lines: LogLine[] = []
  readonly servers = new Map<Sid, EnsembleServer>()
  private readonly folder = newFolder()

  private constructor(
    private readonly ports: readonly number[],
    private readonly settings: readonly string[],
  ) {}

  /** Not started yet. */
  static async make(t: ExecutionContext, settings: readonly string[] = []): Promise<LeaderAndObserver> {
    const pair = new LeaderAndObserver(await freePorts(4), settings)
    t.teardown(async () => {
      await Promise.all([...pair.servers.values()].map((server) => server.kill()))
      removeFolder(pair.folder)
    })
    return pair
  }

  quorumPort(sid: Sid): number {
    return this.ports[2 * sid - 2]!
  }

  electionPort(sid: Sid): number {
    return this.ports[2 * sid - 1]!
  }

  async start(sid: Sid, tracer?: Tracer): Promise<EnsembleServer> {
    const dataDir = this.folderOf(sid)
    mkdirSync(dataDir, { recursive: true })
    const server = (of: Sid) => `server.${of}=127.0.0.1:${this.quorumPort(of)}:${this.electionPort(of)}`
    const text = [
      `dataDir=${dataDir}`,
      'clientPort=0',
      'clientPortAddress=127.0.0.1',
      'tickTime=500',
      'initLimit=20',
      'syncLimit=20',
      'preAllocSize=64',
      '4lw.commands.whitelist=*',
      server(1),
      `${server(2)}:observer`,
      ...this.settings,
    ].join('\n')
    const { config, ensemble } = readConfig(withSlashes(text), 'zoo.cfg')
    const logger = logLinesTo(this.lines)
    const member = await startMember({ config, ensemble: ensemble!, sid: BigInt(sid), logger, tracer })
    this.servers.set(sid, member)
    return member
  }

  /** Starts them, and waits until they serve. */
  async serve(...sids: readonly Sid[]): Promise<void> {
    for (const sid of sids) {
      const server = await this.start(sid)
      await until(`server ${sid} serves`, () => server.core !== undefined)
    }
  }

  async kill(sid: Sid): Promise<void> {
    await this.servers.get(sid)!.kill()
    this.servers.delete(sid)
  }

  client(sid: Sid): Promise<Client> {
    return connectClient({ port: this.servers.get(sid)!.port, timeOut: 10_000 })
  }

  folderOf(sid: Sid): string {
    return join(this.folder, String(sid))
  }

  /** Names of a server's logs and snapshots. */
  files(sid: Sid): readonly string[] {
    return readdirSync(join(this.folderOf(sid), 'version-2'))
  }
}
