/** Runs the abusive clients of a simulation, and validates memory, sessions and roles at every step (WIRE-84, WIRE-86, WIRE-87). */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { weigh } from '../../core/tree/txn-size.js'
import type { Transaction } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { EnsembleServer } from '../../server/ensemble/ensemble-server.js'
import { entryOverhead, type Limits } from '../../server/limits.js'
import { clientPort } from '../ensemble/config-file.js'
import type { EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { EventQueue } from '../ensemble/event-queue.js'
import type { Fault, Schedule } from '../ensemble/fault.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedNetwork } from '../ensemble/network.js'
import type { SimulatedMember } from '../ensemble/simulated-member.js'
import { endOfFaults } from '../liveness/phase.js'
import { MemoryOracle } from './memory-oracle.js'
import { AbusiveClient } from './abusive-client.js'
import { type AbusiveKind, abusiveLoads } from './abusive-loads.js'
import { maxPause, slowestDisk } from './small-limits.js'

/** Milliseconds until an abusive client connects again. */
const retry = 500

export interface Ensemble {
  readonly schedule: Schedule
  readonly queue: EventQueue
  readonly network: SimulatedNetwork
  readonly members: readonly SimulatedMember[]
  newClientOptions(): EnsembleClientOptions
  validate(work: () => void): void
}

/** An abusive client's place. */
interface Connected {
  readonly kind: AbusiveKind
  readonly member: SimulatedMember
  readonly server: EnsembleServer | undefined
}

export class Overload {
  /** Whether no fault of the schedule justifies the end of a role, or of a live session. Otherwise only memory is validated. */
  readonly isMild: boolean
  private hasShed = false
  private readonly memory: MemoryOracle
  private readonly clients = new Map<AbusiveClient, Connected>()
  private readonly serving = new WeakSet<EnsembleServer>()

  constructor(
    private readonly ensemble: Ensemble,
    readonly limits: Limits,
  ) {
    const { faults, servers, observers } = ensemble.schedule
    ensemble.network.readSizes = { client: limits.outputChunk, server: limits.frame }
    this.isMild = ensemble.schedule.liveness === undefined && faults.every(({ fault }) => isMild(fault))
    this.memory = new MemoryOracle(limits, servers + observers - 1)
  }

  get isFinished(): boolean {
    return this.clients.size === 0
  }

  /** Connects an abusive client, and again with a new session whenever its connection ends. */
  addClient(kind: AbusiveKind, member: SimulatedMember, until: number): void {
    const { ensemble, limits } = this
    const { queue, schedule } = ensemble
    const left = () => Math.min(until, endOfFaults(schedule)) - queue.now
    if (left() <= 0) return
    const again = () => queue.after(retry, () => this.addClient(kind, member, until))
    const options = ensemble.newClientOptions()
    options.network
      .connect({ host: member.host, port: clientPort }, retry, (link) => {
        const client = new AbusiveClient(link, abusiveLoads[kind], limits, options, () => {
          ensemble.validate(() => this.checkClosed(client))
          this.clients.delete(client)
          again()
        })
        this.clients.set(client, { kind, member, server: member.server })
        queue.after(left(), () => client.retire())
        return client
      })
      .catch(again)
  }

  /** Called after every event. */
  check(): void {
    for (const member of this.ensemble.members) {
      const { server, sid } = member
      this.memory.check(member)
      if (server?.core !== undefined) this.serving.add(server)
      else if (this.isMild && server !== undefined && this.serving.has(server) && !this.isShedding)
        throw new Violation('WIRE-87', `server ${sid} has lost its role, although no fault justifies that`)
    }
  }

  /** Each znode that a transaction changes has entries in the queues, even if the transaction doesn't name it. */
  weigh(member: SimulatedMember, transaction: Transaction): void {
    const { header, txn } = transaction
    const paths = txn.op === 'closeSession' ? [...member.server!.tree.ephemeralsOf(header.clientId)] : []
    const changes = txn.op === 'multi' ? txn.txns.length : 1 + paths.length
    this.memory.weighed(weigh(transaction) + paths.join('').length + 4 * entryOverhead * changes)
  }

  sessionEnded(session: SessionId): void {
    for (const [client, place] of this.clients)
      if (client.sessionId === session && this.isProtected(client, place))
        throw new Violation(
          'WIRE-86',
          `session ${formatHex(session)} expires, although its client (${place.kind}) pings and reads`,
        )
  }

  /** Every request that a limit has delayed is answered in the end. */
  checkEnd(): void {
    for (const [{ unanswered }, { kind, member }] of this.clients)
      throw new Violation(
        'WIRE-91',
        `server ${member.sid} never answers ${unanswered} requests of a client (${kind})`,
      )
  }

  private checkClosed(client: AbusiveClient): void {
    const place = this.clients.get(client)!
    if (client.sessionId !== 0n && !client.isOverdue && this.isProtected(client, place))
      throw new Violation(
        'WIRE-84',
        `server ${place.member.sid} closes a client (${place.kind}) that it could delay`,
      )
  }

  /** BROADCAST-86: WIRE-87 yields once a member that a fault has slowed down runs into a timeout. */
  private get isShedding(): boolean {
    const { members, schedule } = this.ensemble
    const isSlowed = schedule.faults.some(
      ({ fault }) => fault.type === 'slowDisk' || fault.type === 'slowLearner',
    )
    return (this.hasShed ||=
      isSlowed && members.some(({ server }) => server !== undefined && hasTimedOut(server)))
  }

  private isProtected(client: AbusiveClient, { member, server }: Connected): boolean {
    return this.isMild && member.server === server && !client.mayEnd && !this.isShedding
  }
}

function hasTimedOut(server: EnsembleServer): boolean {
  const { slowLearners, resignations } = server.metrics.quorum
  return slowLearners.value + resignations.value > 0
}

function isMild(fault: Fault): boolean {
  if (fault.type === 'slowDisk') return fault.factor <= slowestDisk
  if (fault.type === 'pauseLeader') return fault.for <= maxPause
  return ['rudeClients', 'slowLearner', 'stopLearner'].includes(fault.type)
}
