/**
 * The simulation's liveness phase: faults persist, but spare a quorum, which must make progress. This class runs probes (clients
 * whose latency is measured), and decides which of their waits have a deadline.
 */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { Transaction } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Limits } from '../../server/limits.js'
import { clientPort } from '../ensemble/config-file.js'
import type { Fault, LivenessPhase } from '../ensemble/fault.js'
import type { SpecOrder } from '../ensemble/oracle/spec-order.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { NameService } from '../ensemble/name-service.js'
import { isLeftOut, type SimulatedMember } from '../ensemble/simulated-member.js'
import type { Ensemble } from '../overload/overload.js'
import { probeTimeout, sampleInterval, tickTime } from './bounds.js'
import { Deadlines } from './deadlines.js'
import { Outages } from './outages.js'
import { endOfFaults, extendFaults, isLoad, sparesQuorum } from './phase.js'
import { type ProbeKind, probeLoads } from './probe-loads.js'
import { ProbeClient } from './probe.js'
import { RestartingClient } from './restarting-client.js'

/** What a run has exercised. */
export interface LivenessResult extends LivenessPhase {
  /** The kinds of the servers' faults in the phase, and of all probes. */
  readonly faults: readonly Fault['type'][]
  readonly probes: readonly ProbeKind[]
  readonly waits: Deadlines['waits']
  /** The milliseconds for which BROADCAST-86 gave no bound. */
  readonly unboundedMs: number
  readonly hungSyncs: number
  readonly droppedConnections: number
  readonly failedLookups: number
  readonly reusedXids: number
}

/** A probe's server, and its process and role when the probe connected. */
interface ProbeConnection {
  readonly kind: ProbeKind
  readonly member: SimulatedMember
  readonly server: object | undefined
  readonly core: object | undefined
  readonly at: number
}

/** The probes of one kind that write through one member of the quorum, across connections. */
interface Writer {
  readonly kind: ProbeKind
  readonly member: SimulatedMember
  /** The time at which its next round begins at the latest. */
  dueAt: number
}

export class Liveness {
  readonly outages: Outages
  private end: number
  private readonly deadlines: Deadlines
  private readonly probes = new Map<ProbeClient, ProbeConnection>()
  private readonly kinds = new Set<ProbeKind>()
  private readonly writers: Writer[] = []
  private readonly restarting: RestartingClient[] = []
  /** The sessions whose probes have died, with the time of that. */
  private readonly dead = new Map<SessionId, ProbeConnection>()
  private leader: SimulatedMember | undefined

  constructor(
    private readonly ensemble: Ensemble & { readonly order: SpecOrder },
    readonly phase: LivenessPhase,
    private readonly limits: Limits,
  ) {
    const { network, queue, schedule } = ensemble
    network.socketBuffer = phase.socketBuffer
    network.names = new NameService(queue)
    this.end = endOfFaults(schedule)
    this.outages = new Outages(ensemble, phase.quorum)
    this.deadlines = new Deadlines(schedule, queue)
  }

  get result(): LivenessResult {
    const { members, network, schedule } = this.ensemble
    const faults = extendFaults(schedule)
      .filter(({ at, fault }) => at + ('for' in fault ? fault.for : 0) >= schedule.duration)
      .filter(({ fault }) => !isLoad(fault) && sparesQuorum(fault, this.phase.quorum))
    return {
      ...this.phase,
      faults: [...new Set(faults.map(({ fault }) => fault.type))].sort(),
      probes: [...this.kinds].sort(),
      waits: this.deadlines.waits,
      unboundedMs: this.outages.unboundedMs,
      hungSyncs: members.reduce((sum, { hungSyncs }) => sum + hungSyncs, 0),
      droppedConnections: network.dropped,
      failedLookups: network.names!.failures,
      reusedXids: this.restarting.reduce((sum, { reusedXids }) => sum + reusedXids, 0),
    }
  }

  get isOver(): boolean {
    return this.ensemble.queue.now >= this.end
  }

  /** Times the outages until the phase begins, with a writer at each voter. */
  watchOutages(): void {
    const { ensemble, outages } = this
    const { members, queue, schedule } = ensemble
    if (this.phase.timing === undefined) return
    for (const member of members.slice(0, schedule.servers))
      this.addProbe('shortWriter', member, schedule.duration, () => outages.written())
    for (let at = sampleInterval; at < schedule.duration; at += sampleInterval)
      queue.at(at, () => {
        outages.sample()
        ensemble.validate(() => outages.checkResumed())
      })
  }

  /** Starts the probes that every phase has. */
  begin(): void {
    for (const member of this.ensemble.members) {
      this.addProbe('dyingWriter', member, this.end)
      if (!this.isInQuorum(member)) continue
      for (const kind of ['shortWriter', 'bulkWriter'] as const) {
        const writer = { kind, member, dueAt: 0 }
        this.writers.push(writer)
        this.addProbe(kind, member, this.end, () => this.committed(writer))
      }
    }
  }

  /** Connects a probe, and another one whenever its connection ends. */
  addProbe(kind: ProbeKind, member: SimulatedMember, until: number, onRound = (): void => {}): void {
    const { ensemble, limits } = this
    const { queue, network: wires } = ensemble
    const left = () => Math.min(until, this.end) - queue.now
    if (left() <= 0) return
    const again = () => queue.after(tickTime / 2, () => this.addProbe(kind, member, until, onRound))
    const options = ensemble.newClientOptions()
    options.network
      .connect({ host: member.host, port: clientPort }, tickTime, (link) => {
        const onEnd = () => {
          ensemble.validate(() => this.disconnected(probe))
          again()
        }
        const onReply = () => {
          this.kinds.add(kind)
          if (this.isActive) this.deadlines.waits.answer.count++
        }
        const probe = new ProbeClient(link, {
          ...options,
          load: probeLoads[kind],
          limits,
          wires,
          onReply,
          onRound,
          onEnd,
        })
        const { server } = member
        this.probes.set(probe, { kind, member, server, core: server?.core, at: queue.now })
        queue.after(left(), () => probe.die(true))
        return probe
      })
      .catch(again)
  }

  addRestartingClient(until: number): void {
    const client = new RestartingClient(
      this.ensemble.newClientOptions(),
      () => this.isOver || this.ensemble.queue.now >= until,
    )
    this.restarting.push(client)
    client.connect()
  }

  /** A committed transaction, with an xid that is unique in its session. */
  identify(transaction: Transaction): Transaction {
    const client = this.restarting.find(({ sessions }) => sessions.has(transaction.header.clientId))
    return client?.identify(transaction) ?? transaction
  }

  elected(member: SimulatedMember): void {
    this.leader = member
    this.deadlines.observe(false)
  }

  sessionEnded(session: SessionId): void {
    if (this.dead.delete(session) && this.isActive) this.deadlines.waits.expiry.count++
    for (const [probe, { kind }] of this.probes)
      if (probe.sessionId === session && this.isProtected(probe))
        throw new Violation(
          'WIRE-86',
          `session ${formatHex(session)} expires, although its client (${kind}) pings and keeps the minimum rate`,
        )
  }

  /** Checks three kinds of waits against their deadlines: for a commit, for a dead client's expiry, and for a reply. */
  check(): void {
    const { deadlines } = this
    const { roles, queue } = this.ensemble
    const { commit, expiry, readLag, lateReports, answer } = deadlines.bounds
    this.outages.sample()
    deadlines.observe(this.isLed, this.outages.excusedAt)
    // A round of long writes waits for memory and for earlier writes first.
    for (const { kind, member, dueAt } of this.writers)
      deadlines.check(
        'commit',
        dueAt,
        kind === 'bulkWriter' ? 2 * commit : commit,
        () =>
          `server ${member.sid} is in the healthy quorum, but the writes of its client (${kind}) don't commit`,
      )
    for (const [session, { kind, member, at }] of this.dead)
      deadlines.check(
        'expiry',
        at,
        probeTimeout +
          expiry +
          (probeLoads[kind].thinLink === 'down' ? readLag : 0) +
          (this.isInQuorum(member) || roles.isFaultlessSince(Number(member.sid), at) ? 0 : lateReports),
        () =>
          `session ${formatHex(session)} of a dead client (${kind}) of server ${member.sid} doesn't expire`,
      )
    for (const [probe, { kind, member, server }] of this.probes)
      if (server === undefined || member.server !== server) probe.die(false)
      else {
        if (this.waitsForRivals(probe)) probe.blockedAt = queue.now
        deadlines.check(
          'answer',
          Math.max(probe.waitsSince, probe.blockedAt),
          answer,
          () => `server ${member.sid} neither answers nor closes a client (${kind})`,
        )
      }
  }

  /** Ends the phase early, once one healthy leader has lasted for the longest deadline. */
  endIfStable(): void {
    const { queue, schedule } = this.ensemble
    const { stableSince, bounds } = this.deadlines
    if (queue.now < Math.max(stableSince, ...schedule.faults.map(({ at }) => at)) + bounds.answer + tickTime)
      return
    if ([...this.dead.values()].some(({ kind }) => probeLoads[kind].thinLink === 'down')) return
    this.end = queue.now
    for (const probe of this.probes.keys()) probe.die(true)
  }

  /** Restarts a writer's deadline after a successful round. Also that of writers whose servers needn't follow this leader. */
  private committed(writer: Writer): void {
    const { kind } = writer
    const leader = this.leader!
    const isExcused = (member: SimulatedMember) =>
      !this.isHealthy(leader) || (leader.isUp && isLeftOut(member, leader)) || this.cannotJoin(member)
    this.deadlines.waits.commit.count++
    this.outages.written()
    for (const other of this.writers)
      if (other === writer || (other.kind === kind && isExcused(other.member)))
        other.dueAt = this.ensemble.queue.now + probeLoads[kind].maxRest
  }

  /** ELECTION-54: a server joins a leader only if a quorum of other servers names that leader. */
  private cannotJoin(member: SimulatedMember): boolean {
    const { members, network, schedule } = this.ensemble
    const hasRole = ({ server }: SimulatedMember) =>
      server?.mode === 'leading' || server?.mode === 'following'
    const isLinked = ({ host }: SimulatedMember) =>
      !network.isCut(host, member.host) && !network.isCut(member.host, host)
    return !hasRole(member) && 2 * members.filter(hasRole).filter(isLinked).length <= schedule.servers
  }

  private disconnected(probe: ProbeClient): void {
    const { order, queue } = this.ensemble
    const { sessionId } = probe
    const place = this.probes.get(probe)!
    // WIRE-86: if other readers blocked the probe for a whole timeout, the server may not have read its pings.
    const isStarved =
      probe.blockedAt >= probe.unservedSince && queue.now - probe.unservedSince >= probeTimeout
    if (this.isProtected(probe) && !isStarved)
      throw new Violation(
        'WIRE-92',
        `server ${place.member.sid} closes a client (${place.kind}) that keeps the minimum rate`,
      )
    this.probes.delete(probe)
    if (order.isAlive(sessionId) && !order.isLocal(sessionId))
      this.dead.set(sessionId, { ...place, at: queue.now })
  }

  /** WIRE-92: whether other slow readers hold the memory for a reader's replies now. Its timeout begins after that. */
  private waitsForRivals(probe: ProbeClient): boolean {
    const { kind, member } = this.probes.get(probe)!
    return (
      probeLoads[kind].thinLink === 'down' &&
      this.hasRivals(member, probe.waitsSince) &&
      member.clientPort.backlogged.some((name) => name !== probe.name)
    )
  }

  /** Whether the schedule has given a server several clients that may hold its memory since some time. */
  private hasRivals({ sid }: SimulatedMember, since: number): boolean {
    const { schedule, queue } = this.ensemble
    const counts = schedule.faults.map(({ at, fault }) =>
      'count' in fault &&
      fault.sid === Number(sid) &&
      at <= queue.now &&
      at + fault.for + this.deadlines.bounds.answer >= since
        ? fault.count
        : 0,
    )
    return counts.reduce((sum, count) => sum + count, 0) > 1
  }

  /** Whether the server must keep a probe's connection and session: no fault excuses it. Slow uploads may be closed (WIRE-92). */
  private isProtected(probe: ProbeClient): boolean {
    const { kind, member, core } = this.probes.get(probe)!
    if (probe.sessionId === 0n || this.ensemble.handshakes.isAtRisk(probe.sessionId)) return false
    if (probe.isDead || probeLoads[kind].thinLink === 'up') return false
    const isServed = this.isInQuorum(member) && core !== undefined && member.server?.core === core
    return isServed && this.isLed && this.ensemble.queue.now >= this.deadlines.stableSince
  }

  /** Whether the quorum follows a healthy leader. */
  private get isLed(): boolean {
    const { leader } = this
    if (leader?.server?.mode !== 'leading' || !this.isHealthy(leader)) return false
    return this.ensemble.members.every(
      (member) => !this.isInQuorum(member) || member.server?.core !== undefined,
    )
  }

  private get isActive(): boolean {
    const { queue, schedule } = this.ensemble
    return queue.now >= schedule.duration && queue.now < this.end
  }

  /** A server outside the quorum is healthy too, as long as no fault affects it. */
  private isHealthy({ host, isIntact }: SimulatedMember): boolean {
    const { members, network } = this.ensemble
    const isLinked = (other: SimulatedMember) =>
      network.isIntact(host, other.host) && network.isIntact(other.host, host)
    return isIntact && members.filter((member) => this.isInQuorum(member)).every(isLinked)
  }

  private isInQuorum({ sid }: SimulatedMember): boolean {
    return this.phase.quorum.includes(Number(sid))
  }
}
