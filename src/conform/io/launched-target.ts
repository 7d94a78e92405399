/** Launches the server or ensemble under test for `zoospec conform --launch`: runs the user's command, with data in a temporary folder. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ensembleOptions, freeMembers, type Member, portsOfMember } from '../../base/io/ensemble-processes.js'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
import { DataFolder } from './data-folder.js'
import { RetriedProcess } from './retried-process.js'

/** Short ticks, so that sessions expire soon, and the settings that cases need. */
const usual = [
  'tickTime=1000',
  'maxClientCnxns=0',
  'extendedTypesEnabled=true',
  'enforceQuota=true',
  'admin.enableServer=false',
]

const keyOf = (line: string): string => line.split('=')[0]!

/** Whether a command passes the suite's zoo.cfg to the server. */
export const passesConfig = (command: string): boolean => /\{config\}|zoo\.cfg/.test(command)

/** Servers are numbered from 1. */
export class LaunchedTarget {
  private readonly folder = new ScratchFolder('target')
  private runs = 0
  private isRemoved = false
  private servers: readonly RetriedProcess[]
  /** The lines that {@link configure} has added to each zoo.cfg. */
  private added: readonly string[] = []
  linesInEffect: readonly string[] = []

  private constructor(
    private readonly command: string,
    private readonly members: readonly Member[],
    private readonly configured: readonly string[],
  ) {
    this.servers = this.withoutData()
  }

  /**
   * @param command as `ServerProcess` takes it
   * @param size the number of voters
   * @param configured further lines of zoo.cfg
   */
  static async launch(
    command: string,
    size = 1,
    configured: readonly string[] = [],
    hasObserver = false,
  ): Promise<LaunchedTarget> {
    const members = await freeMembers(size + Number(hasObserver))
    const target = new LaunchedTarget(
      command,
      members.map((each) => ({ ...each, isObserver: each.sid > size })),
      configured,
    )
    try {
      await target.startAll()
      return target
    } catch (error) {
      await target.remove()
      throw error
    }
  }

  /** For clients. */
  get addresses(): readonly { readonly host: string; readonly port: number }[] {
    return this.members.map(({ client }) => ({ host: '127.0.0.1', port: client }))
  }

  get observer(): number | undefined {
    return this.members.find(({ isObserver }) => isObserver === true)?.sid
  }

  outputOf = (server: number): string => this.servers[server - 1]!.output

  kill = (server: number): Promise<void> => this.servers[server - 1]!.kill()

  /** Rejects with the command's output if it ends at once. */
  start = async (server: number): Promise<void> => {
    this.demandFolder()
    const started = this.servers[server - 1]!
    this.linesInEffect = this.added
    started.start()
    await sleep(200)
    if (!started.isRunning) throw new Error(`the command ended: ${started.output || 'it printed nothing'}`)
  }

  dataFolderOf = (server: number): DataFolder => new DataFolder(this.servers[server - 1]!.dataFolder)

  /** Undefined if the command doesn't pass zoo.cfg to the server. */
  get configure(): ((lines: readonly string[]) => void) | undefined {
    if (!passesConfig(this.command)) return undefined
    return (lines) => {
      for (const { dataFolder } of this.servers) {
        const file = join(dataFolder, '..', 'zoo.cfg')
        const kept = readFileSync(file, 'utf8')
          .split('\n')
          .filter((line) => !this.added.includes(line))
        writeFileSync(file, [...lines, ...kept].join('\n'))
      }
      this.added = lines
    }
  }

  hasEnded = (server: number): boolean => !this.servers[server - 1]!.isRunning

  noteAnswer = (server: number): void => this.servers[server - 1]!.noteAnswer()

  /** Throws `BusyPort` if that is why a server doesn't run. */
  demandPorts(): void {
    for (const server of this.servers) server.demandPorts()
  }

  pause = async (server: number): Promise<void> => this.servers[server - 1]!.pause()
  resume = async (server: number): Promise<void> => this.servers[server - 1]!.resume()

  renew = (): Promise<void> => this.startWithoutData([])

  get renewWith(): ((lines: readonly string[]) => Promise<void>) | undefined {
    return this.configure && ((lines) => this.startWithoutData(lines))
  }

  /** Ends the servers and deletes their data. */
  async remove(): Promise<void> {
    this.isRemoved = true
    await this.killAll()
    this.folder.remove()
  }

  private demandFolder(): void {
    if (this.isRemoved) throw new Error('the launched servers and their directory were already removed')
  }

  private async startWithoutData(lines: readonly string[]): Promise<void> {
    await this.killAll()
    this.demandFolder()
    this.servers = this.withoutData()
    this.added = []
    this.configure?.(lines)
    await this.startAll()
  }

  private async startAll(): Promise<void> {
    await Promise.all(this.servers.map((_, at) => this.start(at + 1)))
  }

  private async killAll(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.kill()))
  }

  /** Apache reads the keys for containers and frames only from Java's properties, and every JVM adds this variable to its options. */
  private readonly variables = (): Readonly<Record<string, string>> => {
    const lines = [...this.added, ...this.configured].filter((line) =>
      /^(znode\.container|jute)\./.test(line),
    )
    if (lines.length === 0) return {}
    return {
      JAVA_TOOL_OPTIONS: [process.env.JAVA_TOOL_OPTIONS ?? '', ...lines.map((line) => `-D${line}`)]
        .join(' ')
        .trim(),
    }
  }

  /** Creates the servers' processes in a new, empty folder, without starting them. */
  private withoutData(): readonly RetriedProcess[] {
    const { command, members, configured, variables } = this
    const settings = [...usual.filter((line) => !configured.map(keyOf).includes(keyOf(line))), ...configured]
    const folder = join(this.folder.path, String(++this.runs))
    if (members.length > 1)
      return ensembleOptions(members, command, folder, [...settings, 'initLimit=10', 'syncLimit=5']).map(
        (options, at) => {
          const own = [
            ...options.settings,
            ...(members[at]!.isObserver === true ? ['peerType=observer'] : []),
          ]
          return new RetriedProcess({ ...options, settings: own, variables }, portsOfMember(members[at]!))
        },
      )
    settings.unshift('clientPortAddress=127.0.0.1')
    const clientPort = members[0]!.client
    return [new RetriedProcess({ command, folder, settings, clientPort, variables }, [clientPort])]
  }
}
