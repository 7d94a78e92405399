/**
 * One client's connection: its state in `connection-machine.ts`, and its input, output, session and flow control. Each part
 * changes only through its own methods.
 */
import type { Id, Zxid } from '../../../spec/vocabulary/index.js'
import { Credentials } from '../../core/acl/credentials.js'
import { compile } from '../../core/machine/compile.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { ConnectionNumber, Transport } from '../effects.js'
import { Latency } from '../stats.js'
import { ConnectionInput } from './connection-input.js'
import { ConnectionOutput } from './connection-output.js'
import { ConnectionSession } from './connection-session.js'
import { type Cause, FlowState } from './flow-state.js'
import {
  type ConnectionEvent,
  type ConnectionHost,
  connectionMachine,
  type HostedConnection,
} from './connection-machine.js'

const machine = compile(connectionMachine)
const awaiting = machine.stateOf('awaitingHandshake')
const establishing = machine.stateOf('establishing')
const revalidating = machine.stateOf('revalidating')
const connected = machine.stateOf('connected')
const finishing = machine.stateOf('finishing')
const closing = machine.stateOf('closing')
const closed = machine.stateOf('closed')

type StepListener = (event: ConnectionEvent['type'], before: string, after: string) => void

/** A connection. `Order` keeps its session's requests in order, and is only stored here. */
export class Connection<Order = unknown> implements HostedConnection {
  /** The time at which the socket was accepted. */
  readonly established: number
  readonly credentials: Credentials
  readonly input: ConnectionInput
  readonly output = new ConnectionOutput()
  readonly session = new ConnectionSession<Order>()
  readonly flow = new FlowState()
  #stats = new ConnectionStats()
  private state = machine.initial
  private onStep: StepListener | undefined

  constructor(
    readonly host: ConnectionHost<Connection<Order>>,
    transport: Pick<Transport, 'pause' | 'resume'>,
    readonly id: ConnectionNumber,
    /** The client's address, without the port. */
    readonly ip: string,
    readonly port: number,
    /** Whether it uses TLS. */
    readonly isSecure: boolean,
    now: number,
  ) {
    this.input = new ConnectionInput(transport, id, now)
    this.established = now
    this.credentials = new Credentials(ip)
  }

  get identities(): readonly Id[] {
    return this.credentials.identities
  }

  /** The peer, for log lines. */
  get peer(): string {
    return this.ip.includes(':') ? `[${this.ip}]:${this.port}` : `${this.ip}:${this.port}`
  }

  /** Its client and its session, if it has one, as fields of a log line. */
  get logFields(): { readonly peer: string; readonly session?: string } {
    const { peer, session } = this
    return session.id === 0n ? { peer } : { peer, session: formatHex(session.id) }
  }

  get isAwaitingHandshake(): boolean {
    return this.state === awaiting
  }

  get isRevalidating(): boolean {
    return this.state === revalidating
  }

  get isConnected(): boolean {
    return this.state === connected
  }

  /** Whether its handshake waits for the disk or the leader. */
  get isOpening(): boolean {
    return this.state === establishing || this.state === revalidating
  }

  /** The cause of its current wait, if any. */
  get awaits(): Cause | undefined {
    return this.flow.wait?.cause
  }

  /** Whether it waits for capacity or for a time slice. */
  get isQueued(): boolean {
    return this.awaits !== undefined && this.awaits !== 'client' && this.awaits !== 'commit'
  }

  /** Whether further bytes from the client are ignored. */
  get isEnding(): boolean {
    return this.state === finishing || this.state === closing || this.state === closed
  }

  /** Whether it ignores further requests, and only waits for its last replies. */
  get isFinishing(): boolean {
    return this.state === finishing
  }

  /** Whether it gets no more output. */
  get isOver(): boolean {
    return this.state === closing || this.state === closed
  }

  get stateName(): string {
    return machine.stateName(this.state)
  }

  get stats(): Readonly<ConnectionStats> {
    return this.#stats
  }

  resetStats(): void {
    this.#stats = new ConnectionStats()
  }

  /** Reports each further step of the machine, with its event and both states. */
  traceSteps(listener: StepListener): void {
    this.onStep = listener
  }

  /** Steps the connection's machine, which calls the guards and actions of `host`. */
  step(event: ConnectionEvent): void {
    const before = this.state
    this.state = machine.step(before, this, event)
    this.onStep?.(event.type, machine.stateName(before), machine.stateName(this.state))
  }
}

/** The counters of a connection, for `cons` and `stat`. Times in milliseconds. */
class ConnectionStats {
  received = 0
  sent = 0
  /** The last operation's number; 0 before the first. */
  lastType = 0
  lastCxid = -1
  lastZxid: Zxid = -1n
  lastResponse = 0
  lastLatency = 0
  latency: Latency | undefined

  countReceived(): void {
    this.received++
  }

  countSent(): void {
    this.sent++
  }

  /** A request has been answered. */
  answered(type: number, cxid: number, zxid: Zxid, arrived: number, now: number): void {
    if (cxid >= 0) this.lastCxid = cxid
    this.lastType = type
    this.lastZxid = zxid
    this.lastResponse = now
    this.lastLatency = now - arrived
    ;(this.latency ??= new Latency()).add(this.lastLatency)
  }
}
