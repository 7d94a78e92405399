/** Wires up one deterministic simulation: the real server code on simulated machines, the network, the clients and the oracles. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { Random } from '../../base/random/random.js'
import type { EstablishedData } from '../../server/ensemble/role.js'
import { readConfig } from '../../server/config/read-config.js'
import type { Transaction } from '../../core/tree/txn.js'
import { deriveLimits } from '../../server/limits.js'
import { livenessKeys, tickTime as livenessTick } from '../liveness/bounds.js'
import { Liveness } from '../liveness/liveness.js'
import { Overload } from '../overload/overload.js'
import { drawLimits } from '../overload/small-limits.js'
import { RecipesInUse } from '../recipes/recipes-in-use.js'
import { workloads } from '../recipes/workloads.js'
import { Administrator } from './administrator.js'
import { changingKeys, configFile, password, specGroups, specSettings } from './config-file.js'
import { declareAllNew } from './data-folder.js'
import { refusesHandshakes } from './draw-settings.js'
import { type EnsembleClient, type EnsembleClientOptions, requestedTimeouts } from './ensemble-client.js'
import { EventQueue } from './event-queue.js'
import { isAboutMembers, type Keys, type Schedule } from './fault.js'
import { Operator } from './operator.js'
import type { EnsembleOptions } from './options.js'
import { AbstractState } from './oracle/abstract-state.js'
import { ActiveMembers, checkRefusal } from './oracle/active-members.js'
import { ClientHistory, type SharedHistory } from './oracle/client-history.js'
import { CommitOrder } from './oracle/commit-order.js'
import { checkContact } from './oracle/contacts.js'
import { Handshakes } from './oracle/handshake.js'
import { InjectedFaults } from './oracle/injected-faults.js'
import { MachineSteps } from './oracle/machine-steps.js'
import { Roles } from './oracle/roles.js'
import { DurableData } from './oracle/durable-data.js'
import { ProofSteps } from './oracle/proof-steps.js'
import { DurableQuorum } from './oracle/durable-quorum.js'
import { checkSnapshot } from './oracle/snapshot-names.js'
import { SpecOrder } from './oracle/spec-order.js'
import { checkStop } from './oracle/stops.js'
import { Timeliness } from './oracle/timeliness.js'
import { describe, Violation } from './oracle/violation.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { ReachedStates } from './reached.js'
import { ReadOnlyReader } from './read-only-reader.js'
import { SimulatedNetwork } from './network.js'
import { SimulatedClient } from './simulated-client.js'
import { SimulatedMember } from './simulated-member.js'
import { Story } from './story.js'
import type { Requests } from './workload.js'

/** The numbers of the independent random streams that the seed gives. Stream 1 generates the schedule. */
const streams = { network: 2, reader: 50, members: 100, clients: 1000 }

export class SimulatedEnsemble {
  readonly queue = new EventQueue()
  readonly network: SimulatedNetwork
  readonly members: readonly SimulatedMember[]
  readonly clients: EnsembleClient[] = []
  /** Changes the members, in the runs in which they change. */
  readonly administrator: Administrator | undefined
  /** Edits the servers' `zoo.cfg` in those runs. */
  readonly operator: Operator | undefined
  readonly story: Story
  /** The recipes that clients use instead of single requests. */
  readonly recipes: RecipesInUse | undefined
  readonly overload: Overload | undefined
  readonly liveness: Liveness | undefined
  readonly order: SpecOrder
  /** Reads from servers without a quorum, in the runs in which they serve. */
  readonly reader: ReadOnlyReader | undefined
  private readonly tracer: EnsembleOptions['tracer']
  /** The first violation. */
  violation: Violation | undefined
  private readonly steps: MachineSteps
  readonly reached = new ReachedStates()
  readonly counts = { commits: 0, elections: 0 }
  /** Whether a watchdog has acted. */
  hasIntervened = false
  readonly shared: SharedHistory
  private readonly commits: CommitOrder
  readonly active: ActiveMembers
  readonly proof: ProofSteps | undefined
  private readonly durable = new DurableData()
  private readonly disks: DurableQuorum
  private readonly histories = new Map<bigint, ClientHistory>()
  readonly faults: InjectedFaults
  readonly roles: Roles
  readonly handshakes: Handshakes
  /** Undefined in a steered run, whose timeouts are steps. */
  private readonly timeliness: Timeliness | undefined
  private readonly hosts: readonly string[]
  private clientsBegun = 0
  private administrating: EnsembleClient | undefined

  constructor(
    readonly schedule: Schedule,
    {
      logger,
      steering,
      tracer,
      told,
      recipes = workloads,
      followsProof,
      hasWatchdogs = true,
    }: EnsembleOptions = {},
  ) {
    this.tracer = tracer
    this.story = new Story(this.queue, told)
    const { seed, servers, observers, liveness, localSessions = false } = schedule
    this.network = new SimulatedNetwork(this.queue, new Random(seed, streams.network))
    const sids = Array.from({ length: servers + observers }, (_, at) => at + 1)
    this.hosts = sids.map((sid) => `server${sid}`)
    const chance = new Random(seed, streams.reader)
    const isReadOnly = chance.below(2) === 0
    const isChanging = schedule.faults.some(({ fault }) => isAboutMembers(fault))
    if (isChanging) this.administrator = new Administrator(password)
    if (isChanging) this.operator = new Operator(this)
    const small = schedule.overload === true || liveness !== undefined ? drawLimits(seed) : undefined
    const keys = {
      ...small?.keys,
      ...(liveness && livenessKeys(schedule)),
      'readonlymode.enabled': isReadOnly,
      localSessionsEnabled: localSessions,
      ...(isChanging ? changingKeys : {}),
      'autopurge.purgeInterval': '1m',
      ...schedule.settings,
      ...steering?.config,
    }
    const readKeys = (own: Keys = {}) => readConfig(configFile(sids, servers, { ...keys, ...own }), 'zoo.cfg')
    const { config, ensemble } = readKeys()
    const weighted = specGroups(ensemble!)
    const deciding = () => this.active.voters.map((of) => this.members.filter(({ sid }) => of.has(sid)))
    this.disks = new DurableQuorum(deciding, this.durable, weighted)
    this.faults = new InjectedFaults(this.queue, sids, config)
    this.active = new ActiveMembers(ensemble!)
    this.roles = new Roles(this.faults, this.active)
    if (steering === undefined) this.timeliness = new Timeliness(this.network, this.roles, config)
    const limits = deriveLimits(config, small?.scale)
    if (small !== undefined) this.overload = new Overload(this, limits)
    if (liveness !== undefined) this.liveness = new Liveness(this, liveness, limits)
    const settings = specSettings(config)
    this.steps = new MachineSteps(settings)
    this.order = new SpecOrder({
      settings: { ...settings, localSessions, localSessionsUpgrading: true },
      maxTransactionLength: limits.transaction,
      requestOf: (session, xid) => this.histories.get(session)?.requestOf(xid),
      served: (session, reply) => this.histories.get(session)?.served(reply),
      ordered: (session, ...write) => this.histories.get(session)?.ordered(...write),
      ended: (session, zxid) => {
        const history = this.histories.get(session)
        history?.ended(zxid)
        this.handshakes.ended(session, zxid)
        this.recipes?.ended(session)
        this.overload?.sessionEnded(session)
        this.liveness?.sessionEnded(session)
        // Its requests may still arrive from a server that has not learned of its end (SESSION-51, SESSION-95).
        this.queue.after(60_000, () => {
          if (this.histories.get(session) === history) this.histories.delete(session)
        })
      },
    })
    const { order, queue, roles, faults } = this
    const detection = config.tickTime * (config.syncLimit + 1)
    this.handshakes = new Handshakes({ order, queue, roles, faults, expiryDelay: detection })
    const mayThrottle = config.requestThrottleMaxRequests > 0 && config.throttledOpWaitTime > 0
    const counts = { unvalidated: 0, validated: 0, answered: 0, expired: 0, lostLocal: 0 }
    this.shared = { order: this.order, acknowledged: 0n, mayThrottle, ...counts }
    if (schedule.recipes !== undefined)
      this.recipes = new RecipesInUse({
        names: schedule.recipes,
        known: recipes,
        clients: schedule.clients,
        order: this.order,
        story: this.story,
        queue: this.queue,
        tickTime: config.tickTime,
        faults,
        grace: (host, since) => (roles.isFaultlessSince(this.sidOf(host), since) ? 0 : detection),
        validate: (work) => this.validate(work),
      })
    if (isReadOnly)
      this.reader = new ReadOnlyReader({
        network: this.network.of('reader'),
        queue: this.queue,
        random: chance,
        hosts: this.hosts,
        order: this.order,
        validate: (work) => this.validate(work),
      })
    this.commits = new CommitOrder((transaction) => {
      this.counts.commits++
      this.active.committed(transaction)
      this.order.take(this.liveness?.identify(transaction) ?? transaction)
      this.recipes?.check()
      steering?.committed(transaction)
    })
    if (followsProof === true) {
      const voters = sids.slice(0, servers)
      const abstract = new AbstractState(isChanging ? sids : voters, voters, isChanging, weighted)
      this.proof = new ProofSteps(abstract, this.durable, () => this.queue.now)
    }
    this.members = sids.map(
      (sid) =>
        new SimulatedMember({
          sid: BigInt(sid),
          host: this.host(sid),
          network: this.network,
          random: new Random(seed, streams.members + sid),
          ensemble: ensemble!,
          scale: small?.scale,
          mayIntervene: () => (this.hasIntervened = hasWatchdogs),
          config: readKeys(schedule.memberSettings?.[sid - 1]).config,
          ...(logger === undefined ? {} : { logger: logger(BigInt(sid)) }),
          ...(steering === undefined ? {} : { steering: steering.member(sid) }),
          appended: (...of) => this.appended(...of),
          committed: (...of) => this.committed(...of),
          established: (...of) => this.established(...of),
          stepped: (event) => this.checkStep(sid, event),
          synced: () => this.validate(() => this.proof?.synced(this.member(sid))),
          renames: (path) => this.validate(() => this.checkRename(this.member(sid), path)),
          lostDisk: () => this.proof?.lostDisk(this.member(sid)),
          tracesClients: small === undefined && seed % clientsTraced === 0,
          beforeStart: () => this.operator?.beforeStart(this.member(sid)),
          started: () => this.operator?.started(this.member(sid)),
          contacts: this.operator && ((to) => this.validate(() => checkContact(this.host(sid), to))),
          failed: (of, error) => this.failed(of, error),
        }),
    )
  }

  /** Runs a check. A violation stops the simulation. */
  validate(work: () => void): void {
    if (this.violation !== undefined) return
    try {
      work()
    } catch (error) {
      this.fail(error)
    }
  }

  /** Stops the simulation, unless an earlier violation has. */
  fail(error: unknown): void {
    this.violation ??= error instanceof Violation ? error : new Violation('none', describe(error))
  }

  start(): void {
    declareAllNew(this.members, this.schedule.undeclared)
    for (const member of this.members) member.start()
    this.operator?.second?.start()
    this.reader?.start()
    this.liveness?.watchOutages()
    for (let count = 0; count < this.schedule.clients; count++) this.addClient()
    if (this.administrator !== undefined) this.administrating = this.addClient(this.administrator)
  }

  /** A client disappears, or ends in another way, and another one starts. */
  replaceClient(at: number, end = (client: EnsembleClient): void => client.vanish()): void {
    const [lost] = this.clients.splice(at, 1)
    if (lost !== undefined) end(lost)
    if (lost === undefined || lost !== this.administrating) this.addClient()
    else this.administrating = this.addClient(this.administrator)
  }

  async runUntil(time: number): Promise<void> {
    if (this.violation !== undefined) return
    try {
      await this.queue.runUntil(time, () => {
        this.reached.record(this.members)
        this.roles.endTerms(this.queue.now, this.overload !== undefined)
        this.overload?.check()
        this.timeliness?.check(this.members)
        return this.violation !== undefined
      })
    } catch (error) {
      this.fail(error)
    }
  }

  member(sid: number): SimulatedMember {
    return this.members[sid - 1]!
  }

  host(sid: number): string {
    return this.hosts[sid - 1]!
  }

  /** Whether the last committed write is on a server's disk. */
  readonly hasAllWrites = ({ disk }: SimulatedMember): boolean => this.disks.holds(disk, this.commits.last)

  /** @param requests its requests, instead of the usual ones */
  addClient(requests?: Requests): EnsembleClient {
    const options = { ...this.newClientOptions(), ...(requests === undefined ? {} : { requests }) }
    const client = (requests ? undefined : this.recipes?.newClient(options)) ?? new SimulatedClient(options)
    this.clients.push(client)
    client.start()
    return client
  }

  /** The machine of another client, and its oracles. */
  newClientOptions(): EnsembleClientOptions {
    const name = `client${++this.clientsBegun}`
    const random = new Random(this.schedule.seed, streams.clients + this.clientsBegun)
    return {
      name,
      network: this.network.of(name),
      queue: this.queue,
      random,
      hosts: this.hosts,
      timeOut: random.pick(requestedTimeouts),
      ...(this.liveness && { minPause: livenessTick }),
      mayBeRefused: refusesHandshakes(this.schedule),
      epochAt: (host) => this.roles.epochOf(this.sidOf(host)),
      greeted: (host, greeting) => this.handshakes.sent(this.sidOf(host), greeting),
      sessionOpened: (asked, response) => {
        if (this.schedule.localSessions === true && asked.session === 0n)
          this.order.openLocal(response.sessionId, response.timeOut)
        this.handshakes.answered(asked, response)
      },
      historyOf: (session, connection) => {
        const history = new ClientHistory(session, this.shared, connection)
        this.histories.set(session, history)
        return history
      },
      validate: (work) => this.validate(work),
    }
  }

  private sidOf(host: string): number {
    return this.hosts.indexOf(host) + 1
  }

  private appended(sid: bigint, transaction: Transaction, after: Zxid): void {
    this.validate(() => {
      this.proof?.appended(this.member(Number(sid)), transaction)
      this.overload?.weigh(this.member(Number(sid)), transaction)
      this.active.appended(transaction)
      checkRefusal(this.member(Number(sid)), transaction)
      this.commits.appended(sid, transaction, after)
    })
  }

  private committed(sid: bigint, transaction: Transaction, after: Zxid): void {
    this.validate(() => {
      this.proof?.committed(this.member(Number(sid)), transaction)
      this.overload?.weigh(this.member(Number(sid)), transaction)
      const { last } = this.commits
      this.commits.committed(sid, transaction, after)
      if (this.commits.last > last) this.disks.committed(this.commits.last)
    })
  }

  private established(sid: bigint, epoch: number, isLeader: boolean, data: EstablishedData): void {
    this.roles.established(this.member(Number(sid)), epoch, isLeader)
    this.validate(() => {
      this.proof?.established(this.member(Number(sid)), epoch, data)
      if (!isLeader) {
        this.commits.serves(sid, data)
        return this.disks.serves(sid, epoch)
      }
      this.counts.elections++
      if (!this.member(Number(sid)).reconfigEnabled) this.order.epochsWithoutReconfig.add(epoch)
      this.liveness?.elected(this.member(Number(sid)))
      this.commits.leads(sid, epoch, data)
      if (this.administrator !== undefined) this.active.leads(sid, this.member(Number(sid)).kept)
      this.disks.leads(sid, epoch, this.commits.last)
    })
  }

  private checkRename(member: SimulatedMember, path: string): void {
    if (this.schedule.settings !== undefined) checkSnapshot(member, path)
    this.proof?.renames(member, path)
  }

  /** Checks every step of every server against the spec's machines. */
  private checkStep(sid: number, event: TraceEvent): void {
    this.tracer?.(event)
    this.validate(() => this.proof?.stepped(this.member(sid), event))
    if (event.before !== event.after) this.reached.mayHaveTurned()
    this.validate(() => this.steps.check(this.member(sid), event))
  }

  /** A server has stopped by itself. It is restarted. */
  private failed(sid: bigint, error: Error): void {
    this.reached.mayHaveTurned()
    const member = this.member(Number(sid))
    this.validate(() => this.operator?.followsAdvice(member, error) === true || checkStop(member, error))
    this.queue.after(1000, () => member.startIfDown())
  }
}

/** On every twelfth seed, each server's requests and replies are checked too. That takes half as long as all other checks. */
const clientsTraced = 12
