/**
 * Tracks sessions and their expiry (SESSION-30 to SESSION-33). Expiry times are rounded up to a tick, and sessions with the
 * same expiry time share a bucket. Most requests ("touches") therefore leave their session in its bucket. The server's README
 * traces an expiry through the code.
 *
 * `step` runs a session's state machine, which calls `reschedule`, `unschedule` and `report`. Those methods take no
 * arguments. Instead they read `current` and `nextDue`, and `report` appends to `expired`. Local sessions are kept in a
 * second tracker, `local`.
 */
import { assert } from '../assert.js'
import { ErrorCode, type SessionId } from '../../../spec/vocabulary/index.js'
import { compile, type StateNumber } from '../machine/compile.js'
import type { SessionIds } from './session-ids.js'
import { type LifeContext, type LifeEvent, sessionLifeMachine } from './session-life-machine.js'

const life = compile(sessionLifeMachine)
const openingOrBecomingGlobal = life.stateOf('openingOrBecomingGlobal')
const attachedOrDetached = life.stateOf('attachedOrDetached')

const ADMIT: LifeEvent = { type: 'ADMIT' }
const CREATED: LifeEvent = { type: 'CREATED' }
const TOUCH: LifeEvent = { type: 'TOUCH' }
const OVERDUE: LifeEvent = { type: 'OVERDUE' }
const CLOSE: LifeEvent = { type: 'CLOSE' }
const ENDED: LifeEvent = { type: 'ENDED' }

/** A placeholder sid for a session whose owner, the server that its client is connected to, is not known yet. */
const noOwner = -1n

interface Session {
  readonly id: SessionId
  /** The timeout with which the session was created, which snapshots store. It is undefined until the creation is committed. */
  createdTimeout: number | undefined
  /** The timeout from which `due` was computed. A client can ask for a different timeout when it reconnects. */
  timeout: number
  /** The time at which the session expires unless its client is active before then, rounded up to a tick. */
  due: number
  /** The session's state in {@link sessionLifeMachine}. */
  state: StateNumber
  /** The sid of the server that the session's client is connected to; undefined until that server is known. */
  owner: bigint | undefined
}

/** Tracks sessions and their expiry. All times are milliseconds. */
export class SessionTracker implements LifeContext {
  private readonly sessions = new Map<SessionId, Session>()
  private readonly buckets = new Map<number, Set<Session>>()
  /**
   * The actions of `sessionLifeMachine` take no arguments, so they read the session being handled from `current`, and its
   * new expiry time from `nextDue`.
   */
  private current!: Session
  private nextDue = 0
  private expired: SessionId[] = []
  /**
   * The sessions that were active since the last report to the leader, with their timeouts. It is undefined on a server that
   * sends no such reports.
   */
  private touched: Map<SessionId, number> | undefined
  /**
   * SESSION-56: a leader learns that a learner's clients are active only from the reports in that learner's PINGs. For each
   * learner whose reports are delayed, this maps its sid to the time up to which its clients' activity is known.
   */
  delayedReports: ReadonlyMap<bigint, number> = new Map()

  /** @param local the sessions that only this server knows (SESSION-90), if any */
  constructor(
    private readonly tickTime: number,
    private readonly ids: SessionIds,
    readonly local?: SessionTracker,
  ) {}

  get count(): number {
    return this.sessions.size
  }

  /**
   * Generates an id for a new session, and starts to track it. The session can't be used until {@link add} reports that its
   * creation is committed.
   */
  create(timeout: number, now: number): SessionId {
    const id = this.ids.generate()
    this.register(id, timeout, now)
    return id
  }

  /** SESSION-90: opens a local session and returns its id. The session can be used at once, because it needs no transaction. */
  openLocal(timeout: number, now: number): SessionId {
    const id = this.local!.create(timeout, now)
    this.local!.add(id, timeout, now)
    return id
  }

  /** SESSION-94: marks an open local session as closing. @returns false if there is no such session */
  closeLocal(id: SessionId): boolean {
    if (this.local?.isOpen(id) !== true) return false
    this.local.close(id)
    return true
  }

  /**
   * Registers a session whose id already exists, because a learner issued it or the session began as a local one. Call
   * {@link add} when its creation is committed.
   */
  admit(id: SessionId, timeout: number, now: number): void {
    if (!this.sessions.has(id)) this.step(this.register(id, timeout, now), ADMIT)
  }

  /** SESSION-96: makes a local session global. @returns its timeout; undefined if it isn't local */
  makeGlobal(id: SessionId, now: number): number | undefined {
    const { local } = this
    if (local?.isOpen(id) !== true) return undefined
    const timeout = local.sessions.get(id)!.createdTimeout!
    local.remove(id)
    this.admit(id, timeout, now)
    return timeout
  }

  /**
   * SESSION-53: adds the session of a reconnecting client if this learner doesn't know it yet. Call it once the leader has
   * confirmed the session.
   */
  learn(id: SessionId, timeout: number, now: number): void {
    if (!this.sessions.has(id)) this.add(id, timeout, now)
  }

  /** SESSION-10, SESSION-70: opens a session, because its `createSession` is committed or because it was recovered from disk. */
  add(id: SessionId, timeout: number, now: number): void {
    const session = this.sessions.get(id) ?? this.register(id, timeout, now)
    session.createdTimeout = timeout
    this.step(session, CREATED)
  }

  remove(id: SessionId): void {
    const session = this.sessions.get(id)
    if (session !== undefined) this.step(session, ENDED)
  }

  has(id: SessionId): boolean {
    return this.sessions.has(id)
  }

  /**
   * Whether a client can use a global or local session. It can't while a new session's creation is uncommitted, nor once the
   * session has expired or the client has asked to close it.
   */
  isOpen(id: SessionId): boolean {
    const session = this.sessions.get(id)
    return session === undefined ? (this.local?.isOpen(id) ?? false) : isAlive(session)
  }

  /** SESSION-50, SESSION-54: records that the session's client is now connected to the server with the sid `owner`. */
  claim(id: SessionId, owner: bigint): void {
    const session = this.sessions.get(id)
    if (session !== undefined) session.owner = owner
  }

  /**
   * SESSION-51: returns the {@link ErrorCode} for a request that arrives through the server `viaSid`. Only the server that
   * owns the session may send its requests. Otherwise a write that was delayed on the previous server could be applied after
   * the client's later writes.
   */
  check(id: SessionId, viaSid: bigint): number {
    const session = this.sessions.get(id)
    if (session === undefined) return this.isLocal(id, viaSid) ? ErrorCode.Ok : ErrorCode.SessionExpired
    if (!isAlive(session)) return ErrorCode.SessionExpired
    const { owner = viaSid } = session
    return owner === viaSid ? ErrorCode.Ok : ErrorCode.SessionMoved
  }

  /** Records activity of a session's client. Returns false if the session doesn't exist or is closing. */
  touch(id: SessionId, timeout: number, now: number): boolean {
    const session = this.sessions.get(id)
    if (session === undefined) return this.local?.touch(id, timeout, now) ?? false // SESSION-91
    this.touched?.set(id, timeout)
    session.timeout = timeout
    const due = this.endOfTick(now + timeout) // SESSION-26
    // Most requests arrive in the same tick as the session's previous request, and so leave its expiry time unchanged.
    if (due !== session.due) {
      this.nextDue = due
      this.step(session, TOUCH)
    }
    return isAlive(session) // SESSION-32
  }

  /**
   * BROADCAST-59: returns the sessions that were active since the last call, with their timeouts, so that they can be
   * reported to the leader. Activity is only recorded from the first call on.
   */
  takeTouched(): ReadonlyMap<SessionId, number> {
    const touched = this.touched ?? new Map<SessionId, number>()
    this.touched = new Map()
    return touched
  }

  /** Marks a session as closing: it can't be used or renewed any more. */
  close(id: SessionId): void {
    const session = this.sessions.get(id)
    if (session !== undefined) this.step(session, CLOSE)
  }

  /** Returns the sessions that have expired, and marks them as closing. Each session is returned only once. */
  overdue(now: number): SessionId[] {
    this.expired = []
    const unreported: Session[] = []
    for (const [due, bucket] of this.buckets) {
      if (due > now) continue
      this.buckets.delete(due)
      for (const session of bucket) {
        assert(session.due === due, 'SESSION-83', 'a touched session has left its earlier deadline')
        // A learner reports its clients' activity to the leader. If the report from this session's learner is delayed, the
        // client may have been active there before the deadline. So the session is kept, and the next call checks it again.
        const reportedUpTo = this.delayedReports.get(session.owner ?? noOwner) ?? now
        if (due > reportedUpTo) {
          unreported.push(session)
          continue
        }
        // A session whose creation isn't committed can't expire yet. For such a session, OVERDUE only postpones the expiry
        // to `nextDue`, the next tick.
        this.nextDue = this.endOfTick(now)
        this.step(session, OVERDUE) // SESSION-32, SESSION-81
      }
    }
    for (const session of unreported) this.schedule(session)
    return this.expired
  }

  /** The current timeout of a session of this tracker, in milliseconds. */
  timeoutOf(id: SessionId): number | undefined {
    return this.sessions.get(id)?.timeout
  }

  /** SESSION-43: lists each session whose creation is committed, with the timeout that it was created with, for a snapshot. */
  entries(): [SessionId, number][] {
    const entries: [SessionId, number][] = []
    for (const { id, createdTimeout } of this.sessions.values())
      if (createdTimeout !== undefined) entries.push([id, createdTimeout])
    return entries
  }

  /** Returns the session ids grouped by their expiry time, earliest first. */
  byExpiry(): [number, SessionId[]][] {
    return [...this.buckets]
      .map(([due, bucket]): [number, SessionId[]] => [due, [...bucket].map(({ id }) => id)])
      .sort(([a], [b]) => a - b)
  }

  /** An action of {@link sessionLifeMachine}, which moves the session `current` to the bucket for the expiry time `nextDue`. */
  reschedule(): void {
    this.unschedule()
    this.current.due = this.nextDue
    this.schedule(this.current)
  }

  /** An action of {@link sessionLifeMachine}, which removes the session `current` from the bucket for its expiry time. */
  unschedule(): void {
    const { due } = this.current
    const bucket = this.buckets.get(due)
    bucket?.delete(this.current)
    if (bucket?.size === 0) this.buckets.delete(due)
  }

  /** An action of {@link sessionLifeMachine}, which adds the session `current` to the expired sessions that `overdue` returns. */
  report(): void {
    this.expired.push(this.current.id)
  }

  /**
   * SESSION-95: whether a session that isn't global is accepted as a local session. This server can look up its own local
   * sessions. For any other session it has to trust the server `viaSid`, because the session may belong to an observer that
   * is connected through that server.
   */
  private isLocal(id: SessionId, viaSid: bigint): boolean {
    if (this.local === undefined) return false
    const isForwarded = !this.ids.isOwn(BigInt.asIntN(64, viaSid << 56n))
    return isForwarded ? !this.ids.isOwn(id) : this.local.isOpen(id)
  }

  private step(session: Session, event: LifeEvent): void {
    this.current = session
    session.state = life.step(session.state, this, event)
    if (life.isFinal(session.state)) this.sessions.delete(session.id)
  }

  private register(id: SessionId, timeout: number, now: number): Session {
    this.ids.continueAfter(id)
    const session: Session = {
      id,
      createdTimeout: undefined,
      timeout,
      due: this.endOfTick(now + timeout),
      state: life.initial,
      owner: undefined,
    }
    this.sessions.set(id, session)
    this.schedule(session)
    return session
  }

  private schedule(session: Session): void {
    let bucket = this.buckets.get(session.due)
    if (bucket === undefined) this.buckets.set(session.due, (bucket = new Set()))
    bucket.add(session)
  }

  private endOfTick(time: number): number {
    // SESSION-30, SESSION-31, SESSION-83
    return (Math.floor(time / this.tickTime) + 1) * this.tickTime
  }
}

/**
 * Whether a client can use a session. The session must not be closing, and either its creation is committed, or its client
 * was already using it before that commit (SESSION-98).
 */
function isAlive({ state }: Session): boolean {
  return state === attachedOrDetached || state === openingOrBecomingGlobal
}
