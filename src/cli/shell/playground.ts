/** The shell's backend without an address: three simulated servers, their clients, and commands that inject faults. */
import { alignColumns } from '../../base/text/wrap-lines.js'
import type { ProcessHost } from '../../simulate/recipes/process-host.js'
import { type Command, CommandError, parseInteger } from './command.js'
import { formatSteps } from './format-steps.js'
import type { Printer } from './printer.js'
import type { Backend } from './shell.js'
import { ShellClient } from './shell-client.js'
import { serverIds, WatchedServers } from './watched-servers.js'

interface PlaygroundOptions {
  /** Simulated milliseconds to wait for each response. */
  readonly timeout: number
  readonly isVerbose: boolean
}

interface SimulatedClient {
  readonly host: ProcessHost
  readonly client: ShellClient
}

/** The commands that `help` suggests, and what each shows. */
export const tour: readonly (readonly [command: string, about: string])[] = [
  ['create /a one', 'the broadcast commits a write'],
  ['get -w /a', 'a read sets a watch'],
  ['set /a two', 'the watch fires'],
  ['setAcl /a world:anyone:r', 'the znode becomes read-only'],
  ['set /a three', 'the ACL refuses the write'],
  ['client 2', 'a second session begins'],
  ['create -e /lock', 'that session owns an ephemeral znode'],
  ['client 1', 'back to the first session'],
  ['ls -w /', 'it watches the children of /'],
  ['expire 2', 'the second session ends, and /lock is deleted'],
  ['stop 3', 'the other servers elect a new leader'],
  ['start 3', 'the old leader returns as a follower'],
  ['explain BROADCAST-54', 'the rule behind a line'],
]

/** Simulated milliseconds of quiet after which a request is over, and after which servers and clients have reacted to a fault. */
const quietAfterRequest = 20
const quietAfterFault = 1500
/** Longer than the longest session timeout of these servers, which is 20 ticks, together with the tick that notices it. */
const expiryMs = 11_000
const maxClients = 9

export class Playground implements Backend {
  readonly advice = `\nFor a tour of all five subsystems, enter these commands:\n${formatTour()}`
  readonly commands: readonly Command[] = [
    {
      usage: 'stop SERVER',
      about: 'kill server 1, 2 or 3',
      run: ({ words }) => this.switchServer(words[0], 'stop'),
    },
    {
      usage: 'start SERVER',
      about: 'start it again, with the data on its disk',
      run: ({ words }) => this.switchServer(words[0], 'start'),
    },
    {
      usage: 'client NUMBER',
      about: 'switch to another client, with its own session',
      run: ({ words, signal }) =>
        this.switchClient(parseInteger('the client', words[0], 1, maxClients), signal),
    },
    {
      usage: 'expire [CLIENT]',
      about: 'pause a client until its session has expired',
      run: ({ words }) =>
        this.expire(parseInteger('the client', words.at(0) ?? String(this.current), 1, maxClients)),
    },
    {
      usage: 'wait SECONDS',
      about: 'let time pass; it stands still between commands',
      run: ({ words }) => this.servers.sleep(1000 * parseInteger('the time', words[0], 1, 60)),
    },
  ]
  private readonly servers = new WatchedServers()
  private readonly clients = new Map<number, SimulatedClient>()
  /** Clients that have expired, and don't know it yet. Each continues when it is next used. */
  private readonly paused = new Set<SimulatedClient>()
  private current = 1

  private constructor(
    private readonly printer: Printer,
    private readonly options: PlaygroundOptions,
  ) {}

  /** Resolves when the servers have a leader, and the first client has a session. */
  static async start(printer: Printer, options: PlaygroundOptions): Promise<Playground> {
    const playground = new Playground(printer, options)
    const { servers } = playground
    for (const sid of serverIds) servers.start(sid)
    await servers.finish(servers.settle(quietAfterFault))
    const connected = playground.client().connect(new AbortController().signal)
    await servers.finish(connected.then(() => servers.settle(quietAfterRequest)))
    servers.takeSteps()
    printer.line(
      'These three servers are simulated, and store nothing. To use a real ZooKeeper, pass its address.',
    )
    printer.line(`${playground.describeRoles()} Enter help for the commands and a tour.`)
    return playground
  }

  get prompt(): string {
    return this.clients.size === 1 ? '> ' : `client ${this.current}> `
  }

  client(): ShellClient {
    return (this.clients.get(this.current) ?? this.addClient(this.current)).client
  }

  async connect(address: string | undefined, signal: AbortSignal): Promise<void> {
    if (address !== undefined)
      throw new CommandError(`these servers are simulated; to use a real one, run zoospec shell ${address}`)
    await this.client().close()
    await this.client().connect(signal)
  }

  perform(work: () => Promise<void>): Promise<void> {
    const { servers, printer, options } = this
    const printSteps = () =>
      printer.formatted(formatSteps(servers.takeSteps(), options.isVerbose, printer.look.paint))
    return printer.below(printSteps, () =>
      servers.finish(work().finally(() => servers.settle(quietAfterRequest))),
    )
  }

  async peek<Found>(lookUp: (client: ShellClient) => Promise<Found>): Promise<Found | undefined> {
    const simulated = this.clients.get(this.current)!
    if (this.paused.has(simulated) || !simulated.client.isConnected) return undefined
    const found = await this.servers.finish(lookUp(simulated.client))
    this.servers.takeSteps()
    return found
  }

  async close(): Promise<void> {
    this.servers.close()
  }

  private addClient(number: number): SimulatedClient {
    const { servers, printer } = this
    const host = servers.addClientHost(`client${number}`, number)
    const client = new ShellClient(host, {
      servers: serverIds.length,
      chroot: '',
      timeout: this.options.timeout,
      report: (line) => printer.event(number === this.current ? line : `client ${number}: ${line}`),
      explainSilence: () => (this.hasLeader ? undefined : 'there is no quorum, so start another server'),
      wake: () => this.wake(this.clients.get(number)!),
    })
    this.clients.set(number, { host, client })
    return this.clients.get(number)!
  }

  /** A request that a paused client sent at once would be lost with its old connection. */
  private async wake(simulated: SimulatedClient): Promise<void> {
    if (!this.paused.delete(simulated)) return
    simulated.host.goOn()
    await this.servers.sleep(1)
  }

  private switchClient(number: number, signal: AbortSignal): Promise<void> {
    this.current = number
    return this.client().connect(signal)
  }

  private async switchServer(text: string, change: 'start' | 'stop'): Promise<void> {
    const { servers } = this
    const sid = parseInteger('the server', text, 1, serverIds.length)
    const isStopped = servers.roleOf(sid) === 'stopped'
    if (isStopped === (change === 'stop'))
      throw new CommandError(`server ${sid} is already ${isStopped ? 'stopped' : 'running'}`, 'failed')
    servers[change](sid)
    await servers.settle(quietAfterFault)
    this.printer.line(this.describeRoles())
  }

  private async expire(number: number): Promise<void> {
    const simulated = this.clients.get(number)
    if (!this.hasLeader)
      throw new CommandError('only a leader expires sessions, so start another server', 'failed')
    if (simulated === undefined || this.paused.has(simulated) || !simulated.client.isConnected)
      throw new CommandError(`client ${number} has no session; enter client ${number} to open one`, 'failed')
    simulated.host.stop()
    this.paused.add(simulated)
    await this.servers.sleep(expiryMs)
  }

  private get hasLeader(): boolean {
    return serverIds.some((sid) => this.servers.roleOf(sid) === 'leading')
  }

  private describeRoles(): string {
    const roles = serverIds.map((sid) => `${sid} is ${this.servers.roleOf(sid)}`)
    return `Server ${roles.join(', ')}.`
  }
}

function formatTour(): string {
  const rows = alignColumns(tour.map(([command, about]) => [`  ${command}`, about]))
  return rows.map((row) => `${row}\n`).join('')
}
