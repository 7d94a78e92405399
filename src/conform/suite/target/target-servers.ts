/** Kills, restarts and health-checks the servers under test during a conformance run. They are numbered from 1, in the order of their addresses. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '../../../client/recording-client.js'
import { statusOf } from '../../../base/io/four-letter-words.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { noAnswerOf } from '../ask-within.js'
import { DeviationError } from '../oracle/deviation.js'
import type { SuiteRoot } from '../suite-root.js'
import { localSessions } from '../storage/settings.js'
import type { Commits } from './commits.js'
import type { Heartbeat } from './heartbeat.js'
import type { Role, ServerAction, ServerControl, Address } from './target.js'
import type { SessionIds } from '../oracle/session-ids.js'
import { connect, disconnect, connectWhenReady, startLimit } from '../suite-sessions.js'
import { waitUntil } from '../wait-until.js'
import { succeeds } from '../with-limit.js'
import { codeOf, masked } from '../oracle/failure-code.js'

/** What happened to a server that doesn't answer. */
export interface Failure {
  readonly code: string
  /** In words, such as "went down". */
  readonly text: string
  /** It does not serve again. */
  readonly isPermanent: boolean
}

/** By severity: an earlier symptom may cause the later ones on other servers. */
const allSymptoms = ['down', 'silent', 'not-committing'] as const
type Symptom = (typeof allSymptoms)[number]

const failureTexts = {
  down: 'went down',
  silent: 'stopped responding',
  'not-committing': 'stopped committing writes',
  closed: 'closed all connections',
  'closed-or-down': 'closed all connections, or went down',
}

export const outage = (code: keyof typeof failureTexts, isPermanent = false): Failure => ({
  code,
  text: failureTexts[code],
  isPermanent,
})

const withoutRestart = ({ code, text }: Failure, error: unknown): Failure => ({
  code: `${code} no-restart ${codeOf(error)}`,
  text: `${text}, and does not restart (${(error as Error).message})`,
  isPermanent: true,
})

/** Time until the end of a process is noticed, in milliseconds. */
const exitTime = 200
/** How long servers may elect without a client, in milliseconds. The sessions of a case have to outlast it. */
const idleElectionTime = 10_000

export class TargetServers {
  private readonly down = new Set<number>()
  private readonly paused = new Set<number>()
  private readonly connections: Map<number, Client>
  /** What each server has answered to `srvr` since the last crash or start. */
  private modes: Promise<readonly (string | undefined)[]> | undefined
  /** No case has run since the servers were started without data. */
  private isEmpty = false
  /** Serializes the calls of `tryRunWith`. */
  private reconfiguring: Promise<unknown> = Promise.resolve()
  /** The failed starts, by their extra lines of zoo.cfg. */
  private readonly failedStarts = new Map<string, 'exited' | Error>()

  /** @param clients the suite's own clients. This class updates the array, so that it has one for each running server */
  constructor(
    private readonly addresses: readonly Address[],
    private readonly control: ServerControl | undefined,
    private readonly clients: Client[],
    private readonly suiteRoot: SuiteRoot,
    private readonly heartbeat: Heartbeat,
    private readonly commits: Commits,
    /** Time limit for answers, in milliseconds. */
    private readonly replyTimeout: number,
    private readonly sessionIds: SessionIds,
  ) {
    this.connections = new Map(clients.map((client, at) => [at + 1, client]))
  }

  get all(): readonly number[] {
    return this.addresses.map((_, at) => at + 1)
  }

  /** More than half of the voters run: a quorum, whatever their configuration. */
  get areServing(): boolean {
    const voters = this.all.filter((each) => each !== this.control?.observer)
    return 2 * voters.filter((each) => this.isAwake(each)).length > voters.length
  }

  /** A single server keeps its connections and its role during a pause, so it counts as awake. */
  private isAwake(server: number): boolean {
    return !this.down.has(server) && (this.all.length === 1 || !this.paused.has(server))
  }

  /** The first server that reports the role. */
  async findByRole(role: Role): Promise<number | undefined> {
    const modes = await (this.modes ??= Promise.all(this.all.map((each) => this.askMode(each))))
    return this.all[modes.indexOf(role)]
  }

  private async askMode(server: number): Promise<string | undefined> {
    const { host, port } = this.addresses[server - 1]!
    return this.isAwake(server) ? (await statusOf(port, host, this.replyTimeout))?.mode : undefined
  }

  /** Whether a server that should run has exited, as far as that is known. */
  get hasOneExited(): boolean {
    return this.all.some((each) => !this.down.has(each) && this.control?.hasEnded?.(each) === true)
  }

  /** The suite's own client on a server that runs. */
  clientOn(server: number): Client | undefined {
    return this.connections.get(server)
  }

  /** Kills, starts, pauses or resumes servers. Afterwards a running quorum must serve in time, or it throws {@link DeviationError}. */
  async apply(action: ServerAction, servers: readonly number[]): Promise<void> {
    // A start applies to the servers that are down, and any other action to those that aren't.
    const concerned = servers.filter((each) => (action === 'start') === this.down.has(each))
    await this.act(action, concerned)
    const isOfPause = action === 'pause' || action === 'resume'
    if (isOfPause && this.all.length === 1) return
    // The running servers may elect a leader, which may close every connection.
    if (action !== 'start') this.dropClients()
    if (!this.areServing) return
    // A session is a write. A member that wakes up rejoins before the first one, so that an idle leader stays idle.
    await this.connectUnderLeader(action === 'resume' ? concerned : this.all).catch((error: Error) => {
      if (error instanceof DeviationError) throw error
      const ended = concerned.find((server) => this.control!.hasEnded?.(server) === true)
      // A crash leaves such a file rarely, so this failure has a rule of its own, which a waiver can name.
      if (ended !== undefined && this.control!.dataFolderOf?.(ended).endsWithEmptyLog() === true)
        throw new DeviationError(
          'BROADCAST-80',
          'exits-on-empty-log',
          'after a crash the server exits at its start: its newest log is empty',
        )
      const rule = this.addresses.length > 1 ? 'BROADCAST-85' : 'SERVICE-70'
      const found =
        ended === undefined
          ? error.message
          : ['the server exits at its start', ...this.lastOutputOf(ended)].join(': ')
      throw new DeviationError(
        rule,
        ended === undefined
          ? `does-not-serve ${codeOf(error)}`
          : `exits-at-start ${masked(this.lastOutputOf(ended).join(' '))}`,
        `after a ${isOfPause ? 'pause' : 'crash'} ${found}`,
      )
    })
    await this.suiteRoot.ensureRoot()
  }

  /** Starts servers without opening a session, which would be a write. Returns whether one reports in time that it leads. */
  async startIdle(servers: readonly number[]): Promise<boolean> {
    await this.act('start', servers)
    const findLeader = async () =>
      (await Promise.all(servers.map((each) => this.askMode(each)))).find((mode) => mode === 'leader')
    return (await waitUntil(findLeader, idleElectionTime, 100)) !== undefined
  }

  private async act(action: ServerAction, servers: readonly number[]): Promise<void> {
    const actOn = (server: number) =>
      this.control![action]!(server).catch((error: unknown) => {
        // A server that refuses its data may end at once. It then fails like one that ends later.
        if (action !== 'start' || this.control!.hasEnded?.(server) !== true) throw error
      })
    await Promise.all(servers.map(actOn))
    for (const each of servers) {
      this.down.delete(each)
      this.paused.delete(each)
      if (action === 'kill') this.down.add(each)
      if (action === 'pause') this.paused.add(each)
    }
  }

  /** Adds lines to the zoo.cfg of all servers, instead of those of the previous call. They take effect at the next start. */
  configure(lines: readonly string[]): void {
    this.control?.configure?.(lines)
  }

  /** The last lines that a server has printed, if they are known. */
  lastOutputOf(server: number): readonly string[] {
    return (this.control?.outputOf?.(server) ?? '').split('\n').filter(Boolean).slice(-3)
  }

  /** Whether each server that runs commits a write. */
  async areCommitting(): Promise<boolean> {
    const found = await Promise.all(this.clients.map((each) => this.commits.isCommitting(each)))
    return found.every(Boolean)
  }

  /** Whether a server commits a write of the suite's own client. Then it has kept its role, and has applied all earlier writes. */
  async isServing(server: number): Promise<boolean> {
    const client = this.connections.get(server)
    return client !== undefined && (await this.commits.isCommitting(client)) && !client.isClosed
  }

  /**
   * Checks that all running servers answer and commit. If one doesn't, restarts it if possible, or waits until its user does. Undefined if
   * all do.
   * @param stopLoad resolves when the suite's other work has ended. A server that is only slow answers after that
   */
  async checkServers(stopLoad: () => Promise<unknown>): Promise<Failure | undefined> {
    const running = this.all.filter((each) => !this.down.has(each) && !this.paused.has(each))
    const findSymptoms = () => Promise.all(running.map((each) => this.symptomOf(each)))
    let symptoms = await findSymptoms()
    if (symptoms.some(Boolean) && !symptoms.includes('down')) {
      await stopLoad()
      for (const client of this.connections.values()) {
        this.heartbeat.forgetSilence(client)
        this.commits.forgetSilence(client)
      }
      symptoms = await findSymptoms()
    }
    const worst = allSymptoms.find((each) => symptoms.includes(each))
    if (worst === undefined) return undefined
    // The cause may be in any server of an ensemble, or in their data.
    if (this.all.length > 1 && this.control?.renew !== undefined) return this.renewEnsemble(worst)
    const failures = await Promise.all(
      running.flatMap((each, at) => (symptoms[at] === undefined ? [] : [this.reconnect(each, symptoms[at])])),
    )
    const lasting = failures.find((failure) => failure.isPermanent)
    if (lasting !== undefined) return lasting
    this.clients.splice(0, this.clients.length, ...running.map((each) => this.connections.get(each)!))
    if (this.suiteRoot.offers('create')) await this.suiteRoot.ensureRoot().catch(noAnswerOf)
    return failures.at(0)
  }

  private async symptomOf(server: number): Promise<Symptom | undefined> {
    const client = this.connections.get(server)
    if (client === undefined) return 'down'
    const { heartbeat } = this
    const isAnswering = await (heartbeat.hasAnswered
      ? heartbeat.isAnswering(client)
      : this.createsSessions(server))
    if (isAnswering && (await this.commits.isCommitting(client))) return undefined
    if (client.isClosed) return 'down'
    return isAnswering ? 'not-committing' : 'silent'
  }

  private async renewEnsemble(symptom: Symptom): Promise<Failure> {
    if (symptom === 'down') await sleep(exitTime)
    const areRunning = this.all.every((each) => this.control!.hasEnded?.(each) === false)
    const failure = outage(symptom === 'down' && areRunning ? 'closed' : symptom)
    try {
      await this.renew()
      return failure
    } catch (error) {
      return withoutRestart(failure, error)
    }
  }

  /** The health check for a server that has never answered a request: it only has to accept a handshake. */
  private createsSessions(server: number): Promise<boolean> {
    const limit = Math.max(1000, this.replyTimeout / 2)
    return succeeds(connect(this.addresses[server - 1]!, undefined, limit).then(disconnect))
  }

  /** Reconnects to an unhealthy server, after restarting it if necessary. Returns the diagnosis. */
  private async reconnect(server: number, symptom: Symptom): Promise<Failure> {
    this.modes = undefined
    const isSilent = symptom !== 'down'
    this.connections.get(server)?.destroy()
    const join = async (limit?: number): Promise<void> => {
      const client = await this.sessionOn(server, limit)
      this.connections.set(server, client)
      if (await this.commits.isCommitting(client)) return
      client.destroy()
      throw new Error('it commits no write')
    }
    // A process that ends closes its connections first.
    if (!isSilent) await sleep(exitTime)
    const isKnownToRun = this.control?.hasEnded?.(server) === false
    try {
      await join(this.control === undefined || isKnownToRun ? this.replyTimeout : this.replyTimeout / 5)
      if (isSilent) return outage(symptom)
      return outage(isKnownToRun ? 'closed' : 'closed-or-down')
    } catch {
      if (this.control === undefined) return outage(symptom, true)
    }
    try {
      await this.control.kill(server).catch(() => {}) // it may be gone
      await this.control.start(server)
      await join()
      return outage(symptom)
    } catch (error) {
      // The cause may be in the server's data and end it at each start.
      const isNew = this.all.length === 1 && (await this.restartWithoutData(() => join()))
      if (isNew)
        return {
          code: `${symptom} data-lost`,
          text: `${failureTexts[symptom]}, and restarts only without its data`,
          isPermanent: false,
        }
      return withoutRestart(outage(symptom), error)
    }
  }

  /** Restarts a launched server with an empty data directory. Returns whether that worked. */
  private async restartWithoutData(join: () => Promise<unknown>): Promise<boolean> {
    if (this.control?.renew === undefined) return false
    this.sessionIds.clear()
    return succeeds(this.control.renew().then(join))
  }

  /** Brings all servers back up after a case. */
  async restore(): Promise<void> {
    if (this.paused.size > 0) await this.apply('resume', [...this.paused])
    if (this.down.size > 0) await this.apply('start', [...this.down])
  }

  /** SERVICE-16: a member that returns may cause an election, which closes connections. Returns whether all commit on new ones. */
  async rejoin(): Promise<boolean> {
    if (this.all.length === 1 || this.hasOneExited || !this.clients.some(({ isClosed }) => isClosed))
      return false
    this.dropClients()
    await this.connectAll()
    await this.suiteRoot.ensureRoot()
    return this.areCommitting()
  }

  /** Ensures that all servers run with these extra lines of zoo.cfg. A change restarts them without their data. */
  async runWith(lines: readonly string[]): Promise<void> {
    const { renewWith, linesInEffect = [] } = this.control ?? {}
    if (renewWith !== undefined && lines.join() !== linesInEffect.join())
      await this.renew(() => renewWith(lines))
    else if (lines.length > 0) this.configure(lines)
  }

  /** Called before each case. @param needsEmpty restarts launched servers without the data of earlier cases */
  async beginCase(lines: readonly string[], needsEmpty: boolean): Promise<void> {
    await this.runWith(lines)
    const { renew, renewWith = renew } = this.control ?? {}
    if (needsEmpty && !this.isEmpty && renewWith !== undefined) await this.renew(() => renewWith(lines))
    this.isEmpty = false
  }

  /** As {@link runWith}, for concurrent cases. False if a server exits with these lines, which is how it may refuse them. */
  tryRunWith(lines: readonly string[]): Promise<boolean> {
    const attempt = this.reconfiguring.then(async () => {
      const key = lines.join()
      if (!this.failedStarts.has(key))
        await this.runWith(lines).catch(async (error: Error) => {
          this.failedStarts.set(key, this.hasOneExited ? 'exited' : error)
          await this.renew()
        })
      const failure = this.failedStarts.get(key)
      if (failure instanceof Error) throw new UnusableTarget(`with ${lines.join(', ')}: ${failure.message}`)
      return failure === undefined
    })
    this.reconfiguring = succeeds(attempt)
    return attempt
  }

  /** Restarts all servers with empty data directories. */
  async renew(start = () => this.control!.renew!()): Promise<void> {
    await start()
    this.isEmpty = true
    this.sessionIds.clear()
    this.down.clear()
    this.paused.clear()
    this.dropClients()
    await this.connectAll()
    await this.suiteRoot.ensureRoot()
  }

  /** SESSION-90: a server opens local sessions until it notices that its leader is gone. Only a write shows that it has one. */
  private async connectUnderLeader(first: readonly number[]): Promise<void> {
    await this.connectAll(first)
    await this.connectAll()
    if (this.control?.linesInEffect?.includes(localSessions[0]!) !== true || (await this.areCommitting()))
      return
    this.dropClients()
    await this.connectAll()
  }

  /** Opens a session on each running server, which needs a quorum. */
  private async connectAll(servers = this.all): Promise<void> {
    this.modes = undefined
    const missing = servers.filter((each) => this.isAwake(each) && !this.connections.has(each))
    const opened = await Promise.all(missing.map(async (each) => [each, await this.sessionOn(each)] as const))
    for (const [server, client] of opened) this.connections.set(server, client)
    this.clients.splice(0, this.clients.length, ...this.connections.values())
    for (const [, { sessionId }] of opened) this.sessionIds.add(sessionId)
  }

  private async sessionOn(server: number, limit = startLimit * this.replyTimeout): Promise<Client> {
    const hasEnded = () => this.control?.hasEnded?.(server) ?? false
    const { replyTimeout } = this
    const client = await connectWhenReady(this.addresses[server - 1]!, {
      hasEnded,
      replyTimeout,
      limit,
      needsId: this.all.length > 1,
    })
    this.control?.noteAnswer?.(server)
    return client
  }

  private dropClients(): void {
    for (const client of this.connections.values()) client.destroy()
    this.connections.clear()
  }
}
