/**
 * Keeps a client's session over many connections: handshakes, pings, requests, and watches that are set again. Without I/O: the host opens
 * connections, sends bytes and keeps time.
 */
import { ErrorCode, Xid } from '../../../spec/vocabulary/index.js'
import { compile } from '../../core/machine/compile.js'
import {
  FrameSplitter,
  JuteReader,
  readReplyHeader,
  readResult,
  readWatcherEvent,
} from '../../core/wire/index.js'
import type { ClientEvents, ClientHost, Identity, SessionOptions } from '../client-host.js'
import type { Lease } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { Cancel } from '../../base/platform/clock.js'
import { clientConnectionMachine, type SessionContext, type SessionEvent } from './connection-machine.js'
import { KeepAlive } from './keep-alive.js'
import { checkInterval, QuorumLease } from './quorum-lease.js'
import { type QueuedRequest, isForEveryServer, RequestQueue } from './request-queue.js'
import { RequestWriter } from './request-writer.js'
import { type LoginHost, saslXid, ServerLogin } from './server-login.js'
import { SessionHandshake } from './session-handshake.js'
import { maxWait, SessionLease, type LeaseClock } from './session-lease.js'
import { WritableSearch } from './writable-search.js'

const machine = compile(clientConnectionMachine)
/** Errors that tell of the session's end. */
const endings: ReadonlySet<number> = new Set([ErrorCode.SessionExpired, ErrorCode.UnknownSession])
/** Replies may be longer than requests (WIRE-16). */
const maxFrameLength = 0x7fff_ffff
/**
 * The limit for the handshake's reply (the "welcome"), which has about 40 bytes. Another protocol's text reads as a huge length.
 */
const maxWelcome = 1024
const maxPause = 1000

export class SessionConnection implements SessionContext, LoginHost {
  /** CLIENT-22: each reply extends it, so it can outlast the session. Applications get it only if they ask for that. */
  lease: SessionLease
  /** CLIENT-51: the lease of the session and its locks, which only a quorum renews. */
  readonly quorumLease: QuorumLease | undefined
  /** CLIENT-25: signals when the client has been disconnected for so long that its session must have expired. */
  readonly outage: SessionOutage
  private readonly requests = new RequestQueue()
  private readonly writer: RequestWriter
  private readonly reader = new JuteReader(Buffer.alloc(0))
  private state = machine.initial
  private splitter = new FrameSplitter(maxFrameLength)
  private lastZxid = 0n
  private failures = 0
  /** The connections in a row that `ownRequestFailed` has ended. A welcome doesn't reset their backoff. */
  private failedOwnRequests = 0
  private staysAtServer = false
  private readonly handshake: SessionHandshake
  /** The one thing that the client does later: the next attempt, or a check of the connection. */
  private readonly timer: LateTimer
  /** Whether there is a connection that was not given up. */
  private isOpen = false
  /** Whether the server of this attempt has accepted the TCP connection. */
  private isAccepted = false
  /** Why the last attempt to connect has failed. */
  failure: string | undefined
  private endedBy: 'SessionExpired' | 'AuthFailed' = 'SessionExpired'
  private traffic = new KeepAlive(0)
  /** When the newest of the answered requests was sent. */
  private answeredSince = 0
  /** Whether a marked write waits for the answer to a ping. */
  private awaitsLease = false
  private readonly login: ServerLogin
  private readonly search: WritableSearch
  readonly identities: Identity[]
  /** The identities that were sent on this connection, and have no answer yet. */
  private unconfirmed = 0

  constructor(
    private readonly host: ClientHost,
    private readonly events: ClientEvents,
    private readonly options: SessionOptions,
  ) {
    this.identities = [...options.identities]
    this.handshake = new SessionHandshake(options)
    this.timer = new LateTimer(host)
    this.lease = new SessionLease(host)
    this.lease.end('ConnectionLoss', 'there is no session yet')
    if (options.quorumLease)
      this.quorumLease = new QuorumLease(host, {
        ask: (request) => this.ask(request),
        ping: () => void (this.isConnected && this.ping()),
        sentAt: () => this.traffic.sentAt,
        timer: this.timer,
      })
    this.outage = new SessionOutage(host)
    this.search = new WritableSearch(host, () => this.giveUp())
    this.login = new ServerLogin(options.authentication, this)
    this.writer = new RequestWriter(options, (frame, now = host.now()) => {
      this.traffic.sent(now)
      host.send(frame)
    })
  }

  get session(): SessionHandshake['session'] {
    return this.handshake.session
  }

  get isConnected(): boolean {
    return machine.matches(this.state, 'connected')
  }

  /** The client has a server that only serves reads. */
  get isReadOnly(): boolean {
    return machine.matches(this.state, 'readOnly')
  }

  get isAuthenticated(): boolean {
    return (this.isConnected || this.isReadOnly) && !this.login.isPending && this.unconfirmed === 0
  }

  get isClosed(): boolean {
    return machine.isFinal(this.state)
  }

  /** What is wrong with the last server, or with the one that is being tried; for people. */
  get problem(): string | undefined {
    if (this.failure !== undefined || !machine.matches(this.state, 'greeting')) return this.failure
    return `${this.host.server ?? 'a server'}: ${notYet(this.isAccepted)}`
  }

  /**
   * CLIENT-56: the milliseconds left to reach another server before the locks are lost; infinite without locks or other servers.
   */
  private get timeToMove(): number {
    return this.options.servers > 1 ? (this.quorumLease?.timeLeft ?? Infinity) : Infinity
  }

  /**
   * CLIENT-57: whether the client names its ensemble. A handshake then proves nothing: a wrong ensemble disconnects only later.
   */
  private get namesEnsemble(): boolean {
    return this.identities.some(({ scheme }) => scheme === 'ensemble')
  }

  // From the application

  start(): void {
    this.step({ type: 'ATTEMPT' })
  }

  ask(request: QueuedRequest): void {
    this.requests.add(request)
    if (this.isConnected) this.sendWaiting()
    else if (this.isReadOnly) this.sendReads()
    else if (this.isClosed) this.requests.failAll(this.endedBy, this.failure)
  }

  /** CLIENT-18: adds an identity to this connection and to all later ones. The client closes if a server rejects it. */
  addIdentity(identity: Identity): void {
    this.identities.push(identity)
    if ((this.isConnected || this.isReadOnly) && !this.login.isPending) this.sendIdentity(identity)
  }

  /** The lease that locks use. From now on it is renewed, even while the client holds no lock. */
  keepLease(): Lease {
    return this.quorumLease?.keep() ?? this.lease
  }

  /** @returns whether the request was not sent yet, and never will be */
  cancel(request: QueuedRequest): boolean {
    return this.requests.remove(request)
  }

  close(): void {
    this.step({ type: 'CLOSE' })
  }

  // From the host

  /** The TCP connection is open. */
  opened(): void {
    this.isAccepted = true
    this.writer.writeHandshake(this.handshake, this.lastZxid, this.failures)
    this.traffic = new KeepAlive(this.host.now())
  }

  received(bytes: Buffer): void {
    this.traffic.heard(this.host.now())
    try {
      const { splitter } = this
      splitter.push(bytes)
      while (this.isOpen && splitter.next())
        this.read(this.reader.reset(splitter.bytes, splitter.start, splitter.end))
    } catch (error) {
      // CLIENT-35
      this.giveUp(otherProtocol(bytes) ?? `its answer can't be read: ${(error as Error).message}`)
    }
  }

  /** The connection has ended. @param why for people */
  lost(why = this.lastZxid === 0n ? closedSilently(this.host) : closedOnKnownPort): void {
    // CLIENT-28: a connection that the client has given up says nothing about the server's limit.
    if (this.isOpen) this.writer.lost(this.requests.longest, this.host.now())
    this.isOpen = false
    this.quorumLease?.disconnected()
    const isWelcome = !machine.matches(this.state, 'greeting') && !this.login.isPending
    this.login.forget()
    this.awaitsLease = false
    if (!isWelcome) this.failure = `${this.host.server ?? 'a server'}: ${why}`
    const wasConnected = this.isConnected || this.isReadOnly
    this.step({ type: 'LOST' })
    if (!wasConnected) return
    this.outage.begin(this.traffic.sentAt, this.session.timeout)
    this.events.disconnected()
  }

  // The machine's guards and actions

  isOwn(): boolean {
    return this.handshake.isOwn
  }

  isOnlyForReads(): boolean {
    return this.handshake.welcome!.isReadOnly
  }

  greet(): void {
    this.search.stop()
    this.splitter = new FrameSplitter(maxWelcome)
    this.handshake.begin()
    this.login.forget()
    this.isOpen = true
    this.unconfirmed = 0
    this.isAccepted = false
    this.host.open(this.staysAtServer)
    this.staysAtServer = false
    // CLIENT-11, CLIENT-56: each server gets an equal share of the timeout, or half of the locks' remaining time if that is less.
    const { servers, attemptTimeout } = this.options
    const share =
      attemptTimeout ?? Math.max(1000, Math.min(this.session.timeout / servers, this.timeToMove / 2))
    this.timer.afterRunning(share, () => this.giveUp(`no answer within ${Math.round(share)} ms`))
  }

  takeSession(): void {
    const isNew = this.session.id === 0n
    this.handshake.take()
    this.outage.end()
    if (!this.namesEnsemble) this.failures = 0
    this.renewLease(this.traffic.sentAt)
    this.quorumLease?.connected(this.traffic.sentAt, this.session.timeout, isNew)
    this.checkConnection()
  }

  /** CLIENT-70: the read-only session isn't stored, so the next handshake still asks for the original one. */
  takeReadOnly(): void {
    this.failures = 0
    this.search.start()
    this.checkConnection()
  }

  /** Identities come first: without them a watch may fire unheard (WATCHER-39). */
  setWatches(): void {
    if (this.login.isPending) return this.login.begin(this.host.server)
    for (const identity of this.identities) this.sendIdentity(identity)
    this.writer.writeWatches(this.events.watches(), this.lastZxid)
  }

  private sendIdentity({ scheme, credentials }: Identity): void {
    this.unconfirmed++
    this.writer.write(Xid.auth, { op: 'auth', authType: 0, scheme, auth: credentials })
  }

  sendWaiting(): void {
    this.sendSome(() => true)
  }

  ping(): void {
    if (this.login.isPending) return // CLIENT-19
    this.traffic.pinged(this.host.now())
    this.writer.write(Xid.ping, { op: 'ping' })
  }

  /** CLIENT-72: a read-only server gets only the reads. Writes stay queued. */
  sendReads(): void {
    this.sendSome(isForEveryServer)
  }

  private sendSome(isDue: (request: QueuedRequest) => boolean): void {
    if (this.login.isPending) return
    const now = this.host.now()
    const isHeld = this.requests.send(now, this.lastZxid, isDue, this.hasNoLease, (xid, request) =>
      this.writer.writeAsked(xid, request, now),
    )
    if (!isHeld || this.awaitsLease) return
    this.awaitsLease = true
    this.ping()
  }

  /** COUNTER-13: after a pause the session may have ended. A marked write would then be lost together with its mark. */
  private readonly hasNoLease = (): boolean => this.isConnected && !this.lease.isValid

  private readPing(): void {
    this.renewLease(this.traffic.answered())
    if (!this.awaitsLease) return
    this.awaitsLease = false
    this.sendWaiting()
  }

  failWrites(): void {
    this.requests.lose()
  }

  /** Fails the queued writes before it notifies the listeners, so that their new requests belong to the next session. */
  reportEnd(): void {
    this.endLeases('the session has ended')
    this.requests.expire()
    this.events.expired()
  }

  forgetSession(): void {
    this.staysAtServer = this.namesEnsemble && this.session.id !== 0n
    if (this.options.acceptsOlderData) this.lastZxid = 0n
    this.handshake.forget()
  }

  /** CLIENT-12: exponential backoff with full jitter. */
  scheduleAttempt(): void {
    const longest = Math.min(maxPause, 50 * 2 ** this.failures++)
    this.timer.after(this.host.random() * longest, () => this.step({ type: 'ATTEMPT' }))
  }

  closeSession(): void {
    this.quorumLease?.disconnected()
    this.endLeases('the client is closed')
    const done: QueuedRequest['done'] = (outcome) => {
      if (!(outcome instanceof ZooKeeperError)) this.step({ type: 'ENDED' })
    }
    this.requests.add({ operation: 'close', request: { op: 'closeSession' }, done })
    this.sendWaiting()
    const share = Math.max(1000, this.session.timeout / this.options.servers)
    this.timer.afterRunning(share, () => this.giveUp())
  }

  failAll(): void {
    this.timer.cancel()
    this.search.stop()
    this.outage.end()
    this.drop()
    this.endLeases('the client is closed')
    this.requests.failAll(this.endedBy, this.failure)
    this.events.closed()
  }

  // From the login (CLIENT-19)

  sendToken(token: Uint8Array): void {
    this.writer.write(saslXid, { op: 'sasl', token })
  }

  proved(): void {
    this.checkConnection()
    this.setWatches()
    if (this.isReadOnly) this.sendReads()
    else this.sendWaiting()
    this.reportIfAuthenticated()
  }

  private reportIfAuthenticated(): void {
    if (this.isAuthenticated) this.events.authenticated?.()
  }

  refused(why?: string): void {
    this.endedBy = 'AuthFailed'
    this.failure = why
    this.step({ type: 'IDENTITY_REFUSED' })
  }

  private step(event: SessionEvent): void {
    this.state = machine.step(this.state, this, event)
  }

  giveUp(why?: string): void {
    this.drop()
    this.lost(why)
  }

  private read(reader: JuteReader): void {
    if (this.handshake.welcome === undefined) this.readWelcome(reader)
    else this.readReply(reader)
  }

  private readWelcome(reader: JuteReader): void {
    const answer = this.handshake.read(reader)
    this.splitter.max = maxFrameLength
    if (answer === 'useless') return this.giveUp()
    if (answer === 'granted') {
      this.step({ type: 'WELCOME' })
      this.events.connected()
      return this.reportIfAuthenticated()
    }
    this.drop()
    this.step({ type: 'REFUSED' })
  }

  private readReply(reader: JuteReader): void {
    const { xid, zxid, err } = readReplyHeader(reader)
    if (xid === Xid.notification) return this.events.notified(readWatcherEvent(reader)) // CLIENT-43
    const isLogin = xid === saslXid || xid === Xid.auth
    if (isLogin ? err === ErrorCode.ThrottledOp : xid < 0 && err !== ErrorCode.Ok)
      return this.ownRequestFailed(err)
    if (xid === saslXid) return this.login.answered(err, reader)
    if (xid === Xid.auth) {
      this.unconfirmed--
      return err === 0 ? this.reportIfAuthenticated() : this.refused()
    }
    this.failures = 0
    if (zxid > this.lastZxid) this.lastZxid = zxid
    if (xid !== Xid.setWatches) this.failedOwnRequests = 0
    if (xid === Xid.ping) return this.readPing()
    if (xid === Xid.setWatches) this.writer.answeredWatches()
    if (xid < 0) return
    const { oldest } = this.requests
    if (oldest?.xid !== xid) return this.giveUp() // CLIENT-35
    this.writer.answered(oldest.length)
    if (endings.has(err) && !this.isOnlyForReads()) this.endLeases('the session has ended')
    else this.renewLease(oldest.sentAt)
    const { op } = oldest.asked.request
    // A failed multi has its errors in the record (WIRE-34).
    const result = err === ErrorCode.Ok ? { result: readResult(op, reader) } : {}
    const reply = { xid, zxid, err, ...result }
    this.requests.answer(reply)
    this.quorumLease?.answered(reply)
  }

  /** CLIENT-41: the next connection sends identities and watches again. A failed ping renews no lease. */
  private ownRequestFailed(err: number): void {
    if (endings.has(err) && !this.isOnlyForReads()) this.endLeases('the session has ended')
    this.failures = ++this.failedOwnRequests
    this.giveUp(`it has answered with error ${err}`)
  }

  /** CLIENT-20, CLIENT-21, CLIENT-26: pings, or abandons a silent server. @param standstill this process's pause, in ms */
  private checkConnection(standstill = 0, isAgain = false): void {
    const [now, { timeout }] = [this.host.now(), this.handshake.welcome!]
    if (standstill > 0) {
      this.traffic.paused(standstill, now)
      this.quorumLease?.notePause(now)
      this.step({ type: 'RESUMED' })
    }
    const leaveAt = this.traffic.leaveAt(timeout, this.timeToMove < Infinity)
    if (now >= leaveAt)
      // What the server has sent may still have to be read.
      return isAgain ? this.giveUp() : this.timer.after(1, (late) => this.checkConnection(late, true))
    if (now >= this.traffic.pingAt(timeout)) this.ping()
    const next = this.login.isPending ? leaveAt : Math.min(this.traffic.pingAt(timeout), leaveAt)
    const interval = this.quorumLease === undefined ? maxWait : checkInterval(timeout)
    this.timer.after(Math.min(next - now, interval), (late) => this.checkConnection(late))
  }

  /** CLIENT-22: a request that was sent then has been answered. After a gap another lease begins. */
  private renewLease(sentAt: number | undefined): void {
    if (sentAt === undefined || this.isOnlyForReads()) return // CLIENT-72
    this.quorumLease?.touched(sentAt)
    this.answeredSince = Math.max(this.answeredSince, sentAt)
    if (!this.lease.isValid) this.lease = new SessionLease(this.host)
    this.lease.lastUntil(this.answeredSince + (this.session.timeout * 2) / 3)
  }

  private endLeases(why: string): void {
    this.lease.end('SessionExpired', why)
    this.quorumLease?.end(why)
  }

  private drop(): void {
    this.quorumLease?.disconnected()
    this.isOpen = false
    this.host.close()
  }
}

/** A timer that is this many milliseconds late indicates a pause of the process (a "standstill"). */
const shortestStandstill = 50

/** A single-slot timer that measures how late it fires, because the process was busy or the machine slept (CLIENT-26). */
export class LateTimer {
  cancel: Cancel = () => {}
  setAt = 0
  dueAt = Infinity

  constructor(private readonly clock: LeaseClock) {}

  /** Replaces what was planned before. @param action learns for how many milliseconds the client didn't run when it should have acted */
  after(ms: number, action: (standstill: number) => void): void {
    this.cancel()
    this.setAt = this.clock.now()
    this.dueAt = this.setAt + ms
    this.cancel = this.clock.after(ms, () => action(this.standstill(this.clock.now())))
  }

  /** The milliseconds by which the timer is overdue; 0 if that is too little for a pause. */
  standstill(now: number): number {
    const late = now - this.dueAt
    return late < shortestStandstill ? 0 : late
  }

  /** Acts when the client has run for so long. */
  afterRunning(ms: number, action: () => void): void {
    this.after(ms, (standstill) => {
      if (standstill > 0) this.afterRunning(Math.min(standstill, ms), action)
      else action()
    })
  }
}

// What is wrong with a server that gives no connection, for people.

/** The default reason. A TLS port closes a plain connection in this way, and one whose certificate it refuses (TLS-22). */
const closedSilently = ({ usesTls }: ClientHost): string =>
  usesTls
    ? "it closed the connection after the TLS handshake; it may refuse this client's certificate, or lack a quorum. Its log has the reason"
    : 'it closed the connection without an answer; if its port is for TLS, the client needs the option tls'

/** The same for a client that these servers have served before. */
const closedOnKnownPort =
  'it closed the connection without an answer; it may lack a quorum, or have lost data, so that the client has seen a later zxid'

/** The client still waits. */
const notYet = (isAccepted: boolean): string =>
  isAccepted ? "it accepts the connection, and doesn't answer" : "it hasn't accepted the connection yet"

const tlsAlert = 0x15

/** A server of another protocol often answers with text, or with an alert of TLS. */
function otherProtocol(bytes: Buffer): string | undefined {
  if (bytes[0] === tlsAlert && bytes[1] === 3) return 'it speaks TLS; expected the option tls'
  const [line = ''] = bytes.toString('latin1', 0, 100).split('\r\n')
  return /^[\x20-\x7e]{4,}$/.test(line) ? `it isn't a ZooKeeper server; it answers "${line}"` : undefined
}

/** How long a session can survive without a connection (CLIENT-25). */
class SessionOutage {
  private ending = new AbortController()
  private cancelTimer: Cancel = () => {}

  constructor(private readonly clock: LeaseClock) {}

  /** Aborts when a working ensemble has ended the session. */
  get signal(): AbortSignal {
    return this.ending.signal
  }

  /** The connection has ended. @param sentAt when the client sent something for the last time */
  begin(sentAt: number, timeout: number): void {
    this.cancelTimer()
    this.cancelTimer = this.clock.after(Math.max(0, sentAt + 2 * timeout - this.clock.now()), () =>
      this.ending.abort(new ZooKeeperError('SessionExpired', 'a working ensemble has ended the session')),
    )
  }

  /** A server has renewed the session, or opened the next one. */
  end(): void {
    this.cancelTimer()
    if (this.signal.aborted) this.ending = new AbortController()
  }
}
