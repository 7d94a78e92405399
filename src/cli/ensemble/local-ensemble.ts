/** An ensemble of zoospec's own servers on this machine, each a process, for `zoospec ensemble`. */
import { closeSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freeMembers, memberLine } from '../../base/io/ensemble-processes.js'
import { statusOf } from '../../base/io/four-letter-words.js'
import { execCommand, ServerProcess } from '../../base/io/server-process.js'
import { epochOf } from '../../core/tree/zxid.js'
import { createFileSync, makeOwnedFolder } from '../../server/io/disk/file-owners.js'

interface LocalEnsembleOptions {
  readonly size: number
  /** The first server's port for clients; the others have the next ones. */
  readonly clientPort: number
  /** The port of the first server's page; the others have the next ones. Without it there are none. */
  readonly adminPort?: number | undefined
  /** Milliseconds. */
  readonly tickTime: number
  /** Each server has a folder in it, with its data. */
  readonly folder: string
}

interface LocalMember {
  readonly sid: number
  readonly clientPort: number
  readonly folder: string
}

/** No mode while a server has no leader, or doesn't run. */
export interface MemberMode {
  readonly sid: number
  readonly mode: string | undefined
  readonly epoch: number
}

const program = fileURLToPath(new URL('../main.js', import.meta.url))
const command = execCommand(process.execPath, program, 'serve', '{config}', '--log-level', 'warn')

/** Creates a member's folder and empty files. If root runs this, they go to the owner of the folder above. */
function createMemberFiles(folder: string): void {
  makeOwnedFolder(folder)
  for (const name of ['zoo.cfg', 'myid']) closeSync(createFileSync(join(folder, name)))
}

export class LocalEnsemble {
  private readonly servers: readonly ServerProcess[]
  private onEnd: (sid: number, why: string) => void = () => {}

  private constructor(
    readonly members: readonly LocalMember[],
    common: readonly string[],
    adminPort: number | undefined,
  ) {
    this.servers = members.map(({ sid, clientPort, folder }, at) => {
      const admin = adminPort === undefined ? 'enableServer=false' : `serverPort=${adminPort + at}`
      const settings = [...common, `admin.${admin}`]
      const onFailure = (code: number | null) =>
        this.onEnd(sid, lastMessage(this.servers[sid - 1]!.output) ?? `exit code ${code}`)
      return new ServerProcess({ command, folder, dataFolder: folder, settings, clientPort, sid, onFailure })
    })
  }

  /** Writes the servers' files without starting them. */
  static async make(options: LocalEnsembleOptions): Promise<LocalEnsemble> {
    const { size, clientPort, adminPort, tickTime, folder } = options
    const members = (await freeMembers(size)).map((each, at) => ({ ...each, clientPort: clientPort + at }))
    for (const { sid } of members) createMemberFiles(join(folder, String(sid)))
    return new LocalEnsemble(
      members.map(({ sid, clientPort }) => ({ sid, clientPort, folder: join(folder, String(sid)) })),
      [
        ...[`tickTime=${tickTime}`, 'initLimit=10', 'syncLimit=5', '4lw.commands.whitelist=*'],
        ...members.map((each) => `${memberLine(each)};127.0.0.1:${each.clientPort}`),
      ],
      adminPort,
    )
  }

  /** The addresses for clients. */
  get connectString(): string {
    return this.members.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',')
  }

  /** @param onEnd called for a server that ends by itself */
  startAll(onEnd: (sid: number, why: string) => void): void {
    this.onEnd = onEnd
    for (const server of this.servers) server.start()
  }

  start(sid: number): void {
    this.servers[sid - 1]!.start()
  }

  /** Kills a server. */
  kill(sid: number): Promise<void> {
    return this.servers[sid - 1]!.kill()
  }

  /** Kills all servers, even those that are shutting down. */
  killAll(): void {
    for (const server of this.servers) void server.kill()
  }

  /** Shuts down all servers and waits for them. */
  async stop(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.stop()))
  }

  modes(): Promise<MemberMode[]> {
    return Promise.all(
      this.members.map(async ({ sid, clientPort }) => {
        const { mode, zxid = 0n } = (await statusOf(clientPort)) ?? {}
        return { sid, mode, epoch: epochOf(zxid) }
      }),
    )
  }
}

/** The message of a log's last line, or whatever else a server has printed. */
function lastMessage(printed: string): string | undefined {
  const last = printed.split('\n').at(-1)!
  if (!last.startsWith('{')) return printed || undefined
  try {
    return (JSON.parse(last) as { readonly msg?: string }).msg
  } catch {
    return last
  }
}
