/** A client's connection: its state, session and output. */
import type { ConnectRequest, Id, SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { Credentials } from '../../core/acl/credentials.js'
import { compile } from '../../core/machine/compile.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { ConnectionNumber, Transport } from '../effects.js'
import type { FrameSplitter, JuteWriter } from '../../core/wire/index.js'
import { Latency } from '../stats.js'
import {
  type ConnectionEvent,
  type ConnectionHost,
  connectionMachine,
  type Hosted,
} from './connection-machine.js'

const machine = compile(connectionMachine)
const awaiting = machine.stateOf('awaitingHandshake')
const revalidating = machine.stateOf('revalidating')
const connected = machine.stateOf('connected')
const finishing = machine.stateOf('finishing')
const closing = machine.stateOf('closing')
const closed = machine.stateOf('closed')

/** A connection. `Order` keeps its session's requests in order, and is only stored here. */
export class Connection<Order = unknown> implements Hosted {
  readonly established: number
  /** The time of its last bytes before the handshake. Milliseconds. */
  heardAt: number
  readonly credentials: Credentials
  sessionId: SessionId = 0n
  /** The negotiated session timeout, which counts from then on (SESSION-22). Milliseconds. */
  timeout = 0
  order: Order | undefined
  splitter: FrameSplitter | undefined
  /** Frames that arrived while reading was paused, in order, and since when they wait. At most those of one read. */
  readonly backlog: { readonly frame: Buffer; readonly since: number }[] = []
  /** The first bytes, until they show whether a four-letter word or a frame begins. */
  head: Buffer | undefined
  /** While it is being answered. */
  request: ConnectRequest | undefined
  /** Whether it uses TLS. */
  isSecure = false
  /** Whether its handshake has arrived. */
  hasGreeted = false
  word = ''
  /** The error in its input, for the log. */
  fault = ''
  output: JuteWriter | undefined
  /** Whether it has closed its session: further requests are ignored. */
  isLeaving = false
  /** Requests in progress. */
  outstanding = 0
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
  get about(): { readonly peer: string; readonly session?: string } {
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

  /** Whether a frame of its may be worked on now. */
  get canTake(): boolean {
    return (this.state === connected || this.state === awaiting) && this.gate.isOpen
  }

  /** Whether its input no longer matters. */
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

  /** Moves the connection's machine. */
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

/**
 * Why a connection is not read: its client still has to read its output (WIRE-81); there is too much in progress, and some of it is its own
 * (WIRE-80); a SASL mechanism works on its client's token (AUTHENTICATION-22).
 */
const reasons = { full: 1, throttled: 2, proving: 4 } as const

/**
 * Pauses reading from a connection whose client doesn't read, or has pending requests while the server has too many, which
 * bounds the server's memory; and while its client is being authenticated.
 */
class ReadGate {
  /** The bits of the present reasons. */
  private closed = 0

  constructor(
    private readonly transport: Pick<Transport, 'pause' | 'resume'>,
    private readonly id: ConnectionNumber,
  ) {}

  /** Whether the connection is read. */
  get isOpen(): boolean {
    return this.closed === 0
  }

  /** A reason to pause begins, or ends. */
  set(reason: keyof typeof reasons, isPresent: boolean): void {
    const wasOpen = this.isOpen
    if (isPresent) this.closed |= reasons[reason]
    else this.closed &= ~reasons[reason]
    if (wasOpen === this.isOpen) return
    if (wasOpen) this.transport.pause(this.id)
    else this.transport.resume(this.id)
  }
}
