/** The lease of a client's locks. Only a write that a quorum commits renews it (CLIENT-51 to CLIENT-53). */
import { ErrorCode, errorName, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import type { Cancel } from '../../base/platform/clock.js'
import type { Lease } from '../client-types.js'
import { orAborted } from '../or-aborted.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import type { Asked } from './request-queue.js'
import { type LeaseClock, maxWait, SessionLease } from './session-lease.js'

/** A lease that is renewed until each of its holders has released it. */
export interface Hold {
  readonly lease: Lease
  release(): void
}

interface Waiter {
  resolve(): void
  reject(error: Error): void
}

const operation = 'renew the lease'
const sync: Request = { op: 'sync', path: '/' }
/** It changes no znode, and fires no watch. */
const emptyWrite: Request = { op: 'multi', ops: [{ op: 'check', path: '/', version: -1 }] }
/** The leader checks the session before the ACL, and commits a failed write too. */
const committed: readonly number[] = [ErrorCode.Ok, ErrorCode.NoAuth]
const transient: readonly number[] = [
  ErrorCode.ConnectionLoss,
  ErrorCode.SessionExpired,
  ErrorCode.SessionMoved,
  ErrorCode.UnknownSession,
  ErrorCode.ThrottledOp,
]

/** What the client knows of one connection. */
interface Link {
  readonly timeout: number
  /** CLIENT-53: any write of this connection renews the lease until then. */
  readonly byHandshake: number
  /** When requests were sent, oldest first: a sample of those in the last timeout. */
  readonly touches: number[]
  /** The next renewal doesn't begin before; infinite during one. */
  idleUntil: number
}

export class QuorumLease {
  private lease: SessionLease | undefined
  private until = -Infinity
  private link: Link | undefined
  private readonly holds = new Set<Hold>()
  private readonly waiters = new Set<Waiter>()
  private cancelTimer: Cancel = () => {}

  constructor(
    private readonly clock: LeaseClock,
    private readonly ask: (asked: Asked) => void,
  ) {}

  /** Waits for a lease that lasts until its next renewal. @param signal must abort when the session ends */
  async hold(signal: AbortSignal): Promise<Hold> {
    while (!this.isSustainable()) await this.nextRenewal(signal)
    signal.throwIfAborted()
    const hold: Hold = { lease: this.lease!, release: () => void this.holds.delete(hold) }
    this.holds.add(hold)
    this.schedule()
    return hold
  }

  connected(handshakeAt: number, timeout: number): void {
    const byHandshake = handshakeAt + (timeout * 2) / 3
    this.link = { timeout, byHandshake, touches: [handshakeAt], idleUntil: -Infinity }
    // SESSION-43: this server may have granted a shorter timeout.
    this.until = Math.min(this.until, byHandshake)
    if (this.lease?.isValid) this.lease.lastUntil(this.until)
    this.schedule()
  }

  sent(now: number): void {
    if (this.link === undefined) return
    const { touches, timeout } = this.link
    if (now < touches.at(-1)! + timeout / 30) return
    touches.push(now)
    while (touches[0]! < now - timeout) touches.shift()
  }

  /** The application's own write can stand in for the first renewal of a connection. */
  answered({ result }: Reply): void {
    if (this.link === undefined || this.link.byHandshake <= this.until) return
    const first = result?.op === 'multi' ? result.results[0] : result
    if (first?.op === 'create2' || first?.op === 'create' || first?.op === 'check')
      this.extend(this.link.byHandshake)
  }

  disconnected(): void {
    this.link = undefined
  }

  /** The connection may stay, and renew another lease: a write of a local session can fail with SessionExpired (SESSION-97). */
  end(why: string): void {
    this.until = -Infinity
    this.lease?.end('SessionExpired', why)
    this.schedule()
  }

  private async nextRenewal(signal: AbortSignal): Promise<void> {
    let waiter!: Waiter
    const renewed = new Promise<void>((resolve, reject) => (waiter = { resolve, reject }))
    this.waiters.add(waiter)
    this.schedule()
    await orAborted(renewed, signal).finally(() => this.waiters.delete(waiter))
  }

  private isSustainable(): boolean {
    const { link } = this
    if (link === undefined || !this.lease?.isValid) return false
    return this.until - Math.max(this.clock.now(), this.canExtendAt(link)) >= link.timeout / 6
  }

  /** CLIENT-52: a request counts a third of the timeout after it was sent, since the leader has asked for a report by then. */
  private canExtendAt({ timeout, byHandshake, touches }: Link): number {
    const now = this.clock.now()
    const end = Math.max(this.until, now)
    if (byHandshake > end) return now
    return (touches.find((touch) => touch + timeout > end) ?? now) + timeout / 3
  }

  private schedule(): void {
    const { link } = this
    this.cancelTimer()
    if (!this.lease?.isValid) this.holds.clear()
    if (link === undefined || this.holds.size + this.waiters.size === 0) return
    const wanted = this.waiters.size > 0 ? -Infinity : this.until - link.timeout / 3
    const wait = Math.max(wanted, this.canExtendAt(link), link.idleUntil) - this.clock.now()
    if (wait <= 0) this.renew(link)
    else this.cancelTimer = this.clock.after(Math.min(Math.ceil(wait), maxWait), () => this.schedule())
  }

  private renew(link: Link): void {
    const now = this.clock.now()
    const reported = link.touches.findLast((touch) => touch + link.timeout / 3 <= now)
    const write = (until: number) =>
      this.request(link, emptyWrite, () => {
        link.idleUntil = -Infinity
        this.extend(until)
      })
    link.idleUntil = Infinity
    if (reported === undefined) write(link.byHandshake)
    else this.request(link, sync, () => write(reported + link.timeout))
  }

  private request(link: Link, request: Request, succeeded: () => void): void {
    const done: Asked['done'] = (outcome) => {
      if (link !== this.link) return
      const err = errorOf(outcome)
      if (committed.includes(err)) return succeeded()
      if (!transient.includes(err)) for (const { reject } of this.waiters) reject(refusal(err))
      link.idleUntil = this.clock.now() + link.timeout / 30
      this.schedule()
    }
    this.ask({ operation, request, done })
  }

  private extend(until: number): void {
    // CLIENT-23: an ended lease stays ended.
    if (!this.lease?.isValid) {
      this.holds.clear()
      this.lease = new SessionLease(this.clock)
    }
    this.until = Math.max(this.until, until)
    this.lease.lastUntil(this.until)
    for (const { resolve } of this.waiters) resolve()
    this.waiters.clear()
    this.schedule()
  }
}

function errorOf(outcome: Reply | ZooKeeperError): number {
  if (outcome instanceof ZooKeeperError) return ErrorCode.ConnectionLoss
  const first = outcome.result?.op === 'multi' ? outcome.result.results[0] : undefined
  return first?.op === 'error' ? first.err : outcome.err
}

const refusal = (err: number): ZooKeeperError =>
  new ZooKeeperError((errorName(err) ?? 'SystemError') as ZooKeeperError['code'], operation, {
    hint: 'the server refuses sync or multi; the option quorumLease: false needs neither',
  })
