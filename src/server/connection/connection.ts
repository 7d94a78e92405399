/**
 * The data of one client's connection: its state in `connection-machine.ts`, its session, and its buffers. The code of
 * `requests/` and `flow/` works on these fields. "The current input" is the event that the server is handling, such as a
 * socket's read.
 */
import type { ConnectRequest, Id, SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { Credentials } from '../../core/acl/credentials.js'
import { compile } from '../../core/machine/compile.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { ConnectionNumber, Transport } from '../effects.js'
import type { FrameSplitter } from '../../core/wire/index.js'
import { Latency } from '../stats.js'
import type { Backlog } from './backlog.js'
import { type Cause, FlowState } from './flow-state.js'
import type { OutputQueue } from './output-queue.js'
import type { OutputWriter } from './output-writer.js'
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

/** A connection. `Order` keeps its session's requests in order, and is only stored here. */
export class Connection<Order = unknown> implements HostedConnection {
  /** The time at which the socket was accepted. */
  readonly established: number
  /** The time of its last bytes before the handshake. Milliseconds. */
  heardAt: number
  readonly credentials: Credentials
  sessionId: SessionId = 0n
  /** The negotiated session timeout, which counts from then on (SESSION-22). Milliseconds. */
  timeout = 0
  order: Order | undefined
  /** Splits the received bytes into frames (length-prefixed requests); undefined until the first four bytes show a frame. */
  splitter: FrameSplitter | undefined
  /** Its frames that wait, if there are any. */
  backlog: Backlog | undefined
  readonly flow = new FlowState()
  /** The first bytes, until they show whether a four-letter word or a frame begins. */
  head: Buffer | undefined
  /** The handshake, until it is answered. */
  request: ConnectRequest | undefined
  /** Whether it uses TLS. */
  isSecure = false
  /** Whether its handshake has arrived. */
  hasHandshake = false
  /** The four-letter word that it has sent instead of a handshake; empty otherwise. */
  word = ''
  /** The error in its input, for the log. */
  fault = ''
  /** Its newest output, and the older output that waits for its client. */
  output: OutputWriter | undefined
  queue: OutputQueue | undefined
  /** Whether it has output that leaves after the current input. */
  isDirty = false
  /** Whether the transport kept the buffer of the last write. If so, `OutputBuffers` gives it a copy of a short write. */
  isOutputKept = false
  /** Whether the socket is full, until the client has read. */
  isBlocked = false
  /** Its position in the queue of `Notifications`: it has been notified of all changes before this sequence number. */
  notifiedUpTo = 0
  /** Whether the connection has exceeded a limit. The core closes it after the current input, and discards its output. */
  isEvicted = false
  /** Whether a SASL mechanism works on its client's token. */
  isAwaitingSasl = false
  /** Whether it has closed its session: further requests are ignored. */
  isLeaving = false
  /** The number of its requests in progress, and their estimated memory. `Throttle` maintains both. */
  outstanding = 0
  outstandingBytes = 0
  stats = new ConnectionStats()
  private state = machine.initial
  readonly gate: ReadGate
  /** Called for each step of the machine during a trace, with the event and both states. */
  onStep: ((event: ConnectionEvent['type'], before: string, after: string) => void) | undefined

  constructor(
    readonly host: ConnectionHost<Connection<Order>>,
    transport: Pick<Transport, 'pause' | 'resume'>,
    readonly id: ConnectionNumber,
    /** The client's address, without the port. */
    readonly ip: string,
    readonly port: number,
    now: number,
  ) {
    this.gate = new ReadGate(transport, id)
    this.established = now
    this.heardAt = now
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
    const { peer, sessionId } = this
    return sessionId === 0n ? { peer } : { peer, session: formatHex(sessionId) }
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

  /** The memory of its frames that are not served yet. */
  get input(): number {
    return (this.backlog?.bytes ?? 0) + (this.splitter?.buffered ?? 0)
  }

  /** Its output that the transport doesn't have yet. */
  get unsent(): number {
    return (this.queue?.length ?? 0) + (this.output?.length ?? 0)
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

  /** Steps the connection's machine, which calls the guards and actions of `host`. */
  step(event: ConnectionEvent): void {
    const before = this.state
    this.state = machine.step(before, this, event)
    this.onStep?.(event.type, machine.stateName(before), machine.stateName(this.state))
  }
}

/** The counters of a connection, for `cons` and `stat`. Times in milliseconds. */
export class ConnectionStats {
  received = 0
  sent = 0
  /** The last operation's number; 0 before the first. */
  lastType = 0
  lastCxid = -1
  lastZxid: Zxid = -1n
  lastResponse = 0
  lastLatency = 0
  latency: Latency | undefined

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

/** Pauses and resumes the reading of a connection. */
class ReadGate {
  isOpen = true

  constructor(
    private readonly transport: Pick<Transport, 'pause' | 'resume'>,
    private readonly id: ConnectionNumber,
  ) {}

  set(isOpen: boolean): void {
    if (isOpen === this.isOpen) return
    this.isOpen = isOpen
    if (isOpen) this.transport.resume(this.id)
    else this.transport.pause(this.id)
  }
}
