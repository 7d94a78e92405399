/** Runs the abusive clients of a simulation, and validates memory and sessions at every step (WIRE-84, WIRE-86). */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { weigh } from '../../core/tree/txn-size.js'
import type { Transaction } from '../../core/tree/txn.js'
import { formatHex } from '../../core/tree/zxid.js'
import { entryOverhead, type Limits } from '../../server/limits.js'
import { clientPort } from '../ensemble/config-file.js'
import type { EnsembleClientOptions } from '../ensemble/ensemble-client.js'
import type { EventQueue } from '../ensemble/event-queue.js'
import type { Schedule } from '../ensemble/fault.js'
import type { Handshakes } from '../ensemble/oracle/handshake.js'
import type { InjectedFaults } from '../ensemble/oracle/injected-faults.js'
import type { Roles, Term } from '../ensemble/oracle/roles.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { SimulatedNetwork } from '../ensemble/network.js'
import type { SimulatedMember } from '../ensemble/simulated-member.js'
import { endOfFaults } from '../liveness/phase.js'
import { MemoryOracle } from './memory-oracle.js'
import { AbusiveClient } from './abusive-client.js'
import { type AbusiveKind, abusiveLoads } from './abusive-loads.js'

/** Milliseconds until an abusive client connects again. */
const retry = 500

export interface Ensemble {
  readonly schedule: Schedule
  readonly queue: EventQueue
  readonly network: SimulatedNetwork
  readonly members: readonly SimulatedMember[]
  readonly faults: InjectedFaults
  readonly roles: Roles
  readonly handshakes: Handshakes
  newClientOptions(): EnsembleClientOptions
  validate(work: () => void): void
}

/** An abusive client's workload, its server, and that server's term in its role when the client connected. */
interface AbusiveConnection {
  readonly kind: AbusiveKind
  readonly member: SimulatedMember
  readonly term: Term | undefined
}

export class Overload {
  private readonly memory: MemoryOracle
  private readonly clients = new Map<AbusiveClient, AbusiveConnection>()

  constructor(
    private readonly ensemble: Ensemble,
    readonly limits: Limits,
  ) {
    const { servers, observers } = ensemble.schedule
    ensemble.network.readSizes = { client: limits.outputChunk, server: limits.frame }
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
        this.clients.set(client, { kind, member, term: ensemble.roles.termOf(Number(member.sid)) })
        queue.after(left(), () => client.retire())
        return client
      })
      .catch(again)
  }

  /** Called after every event. */
  check(): void {
    for (const member of this.ensemble.members) this.memory.check(member)
  }

  /** Reports a transaction's size to the memory oracle. Each changed znode adds queue entries, also a deleted ephemeral. */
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

  private isProtected(client: AbusiveClient, { term }: AbusiveConnection): boolean {
    const { roles, handshakes } = this.ensemble
    if (client.mayEnd || handshakes.isAtRisk(client.sessionId)) return false
    return roles.isUndisturbed(term)
  }
}
