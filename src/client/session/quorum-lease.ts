/**
 * The lease of a client's session and its locks. Only a write that a quorum commits renews it (CLIENT-51 to CLIENT-56).
 *
 * The lease is the time until which the session can't expire. A renewal is a `sync` and then a write without effect. `Renewals`
 * computes when one is due, and how far it extends the lease.
 */
import { ErrorCode, errorName, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import type { Cancel } from '../../base/platform/clock.js'
import type { Lease } from '../client-types.js'
import { orAborted } from '../or-aborted.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { maxLatency, pingInterval, Renewals } from './renewals.js'
import type { QueuedRequest } from './request-queue.js'
import { type LeaseClock, maxWait, SessionLease } from './session-lease.js'

/** A lease that is renewed until each of its holders has released it. */
export interface Hold {
  readonly lease: Lease
  release(): void
}

interface Waiter {
  readonly znode: string
  /** The `connectedTime` at which it began to wait. */
  readonly since: number
  grant(): void
  reject(error: Error): void
}

interface LeaseConnection {
  ask(request: QueuedRequest): void
  ping(): void
  /** When the last request was sent. */
  sentAt(): number
  /** With a connection, this timer is due at least once in each `checkInterval`. */
  readonly timer: { readonly setAt: number; readonly dueAt: number; standstill(now: number): number }
}

/** The longest time between two timers. It is shorter than any pause that could make an answer late. */
export const checkInterval = (timeout: number): number => Math.min(Math.ceil(timeout * pingInterval), maxWait)

const operation = 'renew the lease'
const sync: Request = { op: 'sync', path: '/' }
/** The write of a renewal. It changes no znode, and fires no watch. A `multi` without parts would not check the session. */
const check = (path: string): Request => ({ op: 'multi', ops: [{ op: 'check', path, version: -1 }] })
/** For servers without `multi`. A holder's znode never has this version. */
const failingWrite = (path: string): Request => ({
  op: 'setData',
  path,
  data: new Uint8Array(),
  version: 0x7fff_ffff,
})
/** Results that renew the lease. Even these errors do: the leader checks the session first, and commits a failed write too. */
const committed: readonly number[] = [ErrorCode.Ok, ErrorCode.NoAuth, ErrorCode.NoNode, ErrorCode.BadVersion]
/** Errors that end only this renewal. Any other error ends the lease. */
const transient: readonly number[] = [
  ErrorCode.ConnectionLoss,
  ErrorCode.SessionExpired,
  ErrorCode.SessionMoved,
  ErrorCode.UnknownSession,
  ErrorCode.ThrottledOp,
]

export class QuorumLease {
  private lease: SessionLease | undefined
  /** The end of the lease. */
  private until = -Infinity
  /** Undefined without a connection. */
  private renewals: Renewals | undefined
  /** The current holders, each with the path of its znode. */
  private readonly holds = new Map<Hold, string>()
  private readonly waiters = new Set<Waiter>()
  /** Whether the application relies on the lease without holding anything. */
  private isKept = false
  /** CLIENT-53: the lease's end that the creation of the session supports. */
  private byCreation = -Infinity
  private write = check
  /** The clock of CLIENT-55's deadlines, in milliseconds. It advances while the process runs and has a connection. */
  private connectedTime = 0
  /** When `countWaiting` last advanced it. */
  private scheduledAt = 0
  private cancelTimer: Cancel = () => {}

  constructor(
    private readonly clock: LeaseClock,
    private readonly connection: LeaseConnection,
  ) {}

  /** The milliseconds until the holders lose their lease; infinite without holders. */
  get timeLeft(): number {
    return (this.isKept || this.holds.size > 0) && this.lease?.isValid
      ? this.until - this.clock.now()
      : Infinity
  }

  /**
   * Waits for a lease that the client can keep (CLIENT-55).
   * @param signal must abort when the session ends
   * @param znode the holder's own, with the chroot. Renewals name it, since the client may have no right to any other
   */
  async hold(signal: AbortSignal, znode: string): Promise<Hold> {
    signal.throwIfAborted()
    this.notePause(this.clock.now())
    if (this.znode === undefined) this.renewals?.resume(this.clock.now())
    this.countWaiting()
    let waiter!: Waiter
    let hold: Hold | undefined
    const granted = new Promise<Hold>((resolve, reject) => {
      waiter = {
        znode,
        since: this.connectedTime,
        grant: () => resolve((hold = this.addHold(znode))),
        reject,
      }
    })
    this.waiters.add(waiter)
    this.schedule()
    try {
      return await orAborted(granted, signal)
    } catch (error) {
      hold?.release()
      this.waiters.delete(waiter)
      throw error
    }
  }

  /** Returns the present lease, which may have ended, and keeps renewing it. */
  keep(): Lease {
    if (!this.isKept) {
      if (this.znode === undefined) this.renewals?.resume(this.clock.now())
      this.isKept = true
      this.extend(this.byCreation)
    }
    return this.lease!
  }

  /** CLIENT-55b: calls `expire` after four timeouts with a connection. */
  startDeadline(timeout: number, expire: () => void): Cancel {
    this.countWaiting()
    const end = this.connectedTime + 4 * timeout
    let cancel: Cancel
    const poll = (): void => {
      this.countWaiting()
      if (this.connectedTime >= end) expire()
      else cancel = this.clock.after(checkInterval(this.renewals?.timeout ?? timeout), poll)
    }
    poll()
    return () => cancel()
  }

  /** CLIENT-55c: detects a pause that has just ended. An answer or a call can come before the overdue timer. */
  notePause(now: number): void {
    const { timer } = this.connection
    if (timer.standstill(now) > 0) this.renewals?.paused(timer.setAt, timer.dueAt, now)
  }

  /** @param isNew whether this handshake has created the session */
  connected(handshakeAt: number, timeout: number, isNew: boolean): void {
    this.scheduledAt = this.clock.now()
    this.renewals = new Renewals(timeout, handshakeAt, this.scheduledAt)
    // SESSION-43: this server may have granted a shorter timeout.
    this.until = Math.min(this.until, this.renewals.byHandshake)
    this.byCreation = Math.min(isNew ? Infinity : this.byCreation, this.renewals.byHandshake)
    if (this.lease?.isValid) this.lease.lastUntil(this.until)
    if (this.isKept && isNew) this.extend(this.byCreation)
    else this.schedule()
  }

  /** Records that a request or ping, sent at `sentAt`, has been answered. */
  touched(sentAt: number): void {
    const now = this.clock.now()
    this.notePause(now)
    this.renewals?.answered(sentAt, now)
  }

  /** CLIENT-53: the application's own write can stand in for the first renewal of a connection. */
  answered({ result }: Reply): void {
    if (this.renewals === undefined || this.renewals.byHandshake <= this.until) return
    const first = result?.op === 'multi' ? result.results[0] : result
    if (first?.op === 'create2' || first?.op === 'create' || first?.op === 'check')
      this.extend(this.renewals.byHandshake)
  }

  disconnected(): void {
    this.countWaiting()
    this.renewals = undefined
  }

  /**
   * Ends the lease but keeps `renewals`: a local session's write can fail with SessionExpired on a live connection (SESSION-97).
   */
  end(why: string): void {
    this.until = this.byCreation = -Infinity
    this.lease?.end('SessionExpired', why)
    this.schedule()
  }

  /** The znode of a holder or a waiter, or else the root; undefined if nobody needs the lease. */
  private get znode(): string | undefined {
    const own = this.holds.values().next().value ?? this.waiters.values().next().value?.znode
    return own ?? (this.isKept ? '/' : undefined)
  }

  private addHold(znode: string): Hold {
    const hold: Hold = { lease: this.lease!, release: () => void this.holds.delete(hold) }
    this.holds.set(hold, znode)
    return hold
  }

  /** Advances `connectedTime`. A gap above `checkInterval` was a pause of the process. */
  private countWaiting(): void {
    const now = this.clock.now()
    if (this.renewals !== undefined)
      this.connectedTime += Math.min(now - this.scheduledAt, checkInterval(this.renewals.timeout))
    this.scheduledAt = now
  }

  private settleWaiters(renewals: Renewals): void {
    this.countWaiting()
    const canKeep = this.lease?.isValid === true && renewals.canKeep(this.until, this.clock.now())
    for (const waiter of this.waiters) {
      if (canKeep) waiter.grant()
      else if (this.connectedTime - waiter.since >= 2 * renewals.timeout)
        waiter.reject(tooSlow('acquire', renewals.timeout))
      else break
      this.waiters.delete(waiter)
    }
  }

  /** Does all that is due (grants, renewals, a ping), and sets the timer for the next call. */
  private schedule(): void {
    const { renewals, connection } = this
    if (!this.lease?.isValid) this.holds.clear()
    if (renewals !== undefined) this.settleWaiters(renewals)
    this.cancelTimer()
    if (renewals === undefined || this.znode === undefined) return
    const now = this.clock.now()
    const renewAt = () => renewals.nextAt(this.until, now, this.waiters.size > 0)
    const interval = renewals.timeout * pingInterval
    while (renewAt() <= now) this.renew(renewals, now)
    if (connection.sentAt() + interval <= now) connection.ping()
    // A SASL login holds pings back (CLIENT-19), so `pingIn` can still be negative.
    const pingIn = connection.sentAt() + interval - now
    const wait = Math.min(renewAt() - now, pingIn > 0 ? pingIn : interval, maxWait)
    this.cancelTimer = this.clock.after(Math.ceil(wait), () => this.schedule())
  }

  private renew(renewals: Renewals, now: number): void {
    const renewal = renewals.begin(now)
    const request = (sent: Request, next: () => void): void => {
      const done: QueuedRequest['done'] = (outcome) => {
        if (renewals !== this.renewals) return
        const err = errorOf(outcome)
        if (sent === sync ? err === ErrorCode.Ok : committed.includes(err)) return next()
        if (err === ErrorCode.Unimplemented && sent.op === 'multi') {
          this.write = failingWrite
          return write()
        }
        renewals.end(renewal)
        if (!transient.includes(err)) this.refuse(err)
      }
      this.connection.ask({ operation, request: sent, done })
    }
    const write = (): void => {
      const { znode } = this
      if (znode === undefined) return renewals.cancel(renewal)
      request(this.write(znode), () => {
        renewals.end(renewal)
        this.extend(renewal.until)
      })
    }
    // A renewal that relies only on the handshake needs no sync.
    if (renewal.until === renewals.byHandshake) write()
    else request(sync, write)
  }

  private refuse(err: number): void {
    const code = (errorName(err) ?? 'SystemError') as ZooKeeperError['code']
    const hint = 'the server refuses the renewal; the option quorumLease: false needs none'
    for (const { reject } of this.waiters) reject(new ZooKeeperError(code, operation, { hint }))
    this.waiters.clear()
    this.lease?.end(code, operation, hint)
  }

  private extend(until: number): void {
    // CLIENT-23: an ended lease stays ended.
    if (!this.lease?.isValid) {
      this.holds.clear()
      this.lease = new SessionLease(this.clock)
    }
    this.until = Math.max(this.until, until)
    this.lease.lastUntil(this.until)
    this.schedule()
  }
}

function errorOf(outcome: Reply | ZooKeeperError): number {
  if (outcome instanceof ZooKeeperError) return ErrorCode.ConnectionLoss
  const first = outcome.result?.op === 'multi' ? outcome.result.results[0] : undefined
  return first?.op === 'error' ? first.err : outcome.err
}

/** CLIENT-55: the error for a connection that is too slow to keep a lease. */
export const tooSlow = (call: string, timeout: number, path?: string): ZooKeeperError =>
  new ZooKeeperError('OperationTimeout', call, {
    path,
    hint: `the servers don't answer within ${Math.round(timeout * maxLatency)} ms, a fifth of the session timeout; raise sessionTimeout, and if necessary the servers' maxSessionTimeout`,
  })
