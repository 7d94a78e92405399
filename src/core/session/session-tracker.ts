/** Tracks sessions and their expiry, in sets by the tick in which they expire (SESSION-30 to SESSION-33). */
import { ErrorCode, type SessionId } from '../../../spec/vocabulary/index.js'
import { compile, type StateNumber } from '../machine/compile.js'
import type { SessionIds } from './session-ids.js'
import { type LifeContext, type LifeEvent, sessionLifeMachine } from './session-life-machine.js'

const life = compile(sessionLifeMachine)
const admitted = life.stateOf('admitted')
const open = life.stateOf('open')

const ADMIT: LifeEvent = { type: 'ADMIT' }
const CREATED: LifeEvent = { type: 'CREATED' }
const TOUCH: LifeEvent = { type: 'TOUCH' }
const OVERDUE: LifeEvent = { type: 'OVERDUE' }
const CLOSE: LifeEvent = { type: 'CLOSE' }
const REMOVE: LifeEvent = { type: 'REMOVE' }

interface Session {
  readonly id: SessionId
  /** The timeout at its creation, for snapshots; undefined until the creation is committed. */
  created: number | undefined
  /** The end of the tick in which it expires. */
  due: number
  /** Where its life is; a state of the machine. */
  state: StateNumber
  /** The server that its client is connected to; undefined until one is known. */
  owner: bigint | undefined
}

/** Tracks sessions and their expiry. All times are milliseconds. */
export class SessionTracker implements LifeContext {
  private readonly sessions = new Map<SessionId, Session>()
  private readonly sets = new Map<number, Set<Session>>()
  /** The session that takes a step, and its next expiry time, for the machine's actions. */
  private current!: Session
  private nextDue = 0
  private reported: SessionId[] = []
  /** Active sessions with their timeouts since the last report; undefined on a server that doesn't report them. */
  private heard: Map<SessionId, number> | undefined
  /** SESSION-56: the servers whose reports are delayed, each with the time up to which their clients' activity is known. */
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

  /** A new id for a client's session. The session exists once {@link add} is called. */
  create(timeout: number, now: number): SessionId {
    const id = this.ids.generate()
    this.enter(id, timeout, now)
    return id
  }

  /** SESSION-90: a new local session, which exists at once. */
  openLocal(timeout: number, now: number): SessionId {
    const id = this.local!.create(timeout, now)
    this.local!.add(id, timeout, now)
    return id
  }

  /** SESSION-94: decides the end of a session, if it is local. */
  closeLocal(id: SessionId): boolean {
    if (this.local?.isOpen(id) !== true) return false
    this.local.close(id)
    return true
  }

  /** A session whose id exists already: another server's, or a local one. It exists once {@link add} is called. */
  admit(id: SessionId, timeout: number, now: number): void {
    if (!this.sessions.has(id)) this.step(this.enter(id, timeout, now), ADMIT)
  }

  /** SESSION-96: makes a local session global. @returns its timeout; undefined if it isn't local */
  makeGlobal(id: SessionId, now: number): number | undefined {
    const { local } = this
    if (local?.isOpen(id) !== true) return undefined
    const timeout = local.sessions.get(id)!.created!
    local.remove(id)
    this.admit(id, timeout, now)
    return timeout
  }

  /** SESSION-53: a session that the leader has confirmed. */
  learn(id: SessionId, timeout: number, now: number): void {
    if (!this.sessions.has(id)) this.add(id, timeout, now)
  }

  /** SESSION-10, SESSION-70: a session whose creation is committed or recovered. */
  add(id: SessionId, timeout: number, now: number): void {
    const session = this.sessions.get(id) ?? this.enter(id, timeout, now)
    session.created = timeout
    this.step(session, CREATED)
  }

  remove(id: SessionId): void {
    const session = this.sessions.get(id)
    if (session !== undefined) this.step(session, REMOVE)
  }

  has(id: SessionId): boolean {
    return this.sessions.has(id)
  }

  /** Whether a session exists and its end isn't decided. */
  isOpen(id: SessionId): boolean {
    const session = this.sessions.get(id)
    return session === undefined ? (this.local?.isOpen(id) ?? false) : isAlive(session)
  }

  /** SESSION-50, SESSION-54: the session has moved to the server with this sid. */
  claim(id: SessionId, owner: bigint): void {
    const session = this.sessions.get(id)
    if (session !== undefined) session.owner = owner
  }

  /** SESSION-51: whether a session may send a request through a server: an {@link ErrorCode}. */
  check(id: SessionId, through: bigint): number {
    const session = this.sessions.get(id)
    if (session === undefined) return this.isLocal(id, through) ? ErrorCode.Ok : ErrorCode.SessionExpired
    if (!isAlive(session)) return ErrorCode.SessionExpired
    const { owner = through } = session
    return owner === through ? ErrorCode.Ok : ErrorCode.SessionMoved
  }

  /** Records activity of a session's client. Returns false if the session doesn't exist or is closing. */
  touch(id: SessionId, timeout: number, now: number): boolean {
    const session = this.sessions.get(id)
    if (session === undefined) return this.local?.touch(id, timeout, now) ?? false // SESSION-91
    this.heard?.set(id, timeout)
    const due = this.endOfTick(now + timeout) // SESSION-26
    // Most requests arrive in the same tick as the previous one.
    if (due !== session.due) {
      this.nextDue = due
      this.step(session, TOUCH)
    }
    return isAlive(session) // SESSION-32
  }

  /** BROADCAST-59: the sessions that were active since the last call, with their timeouts, for the leader. */
  takeHeard(): ReadonlyMap<SessionId, number> {
    const heard = this.heard ?? new Map<SessionId, number>()
    this.heard = new Map()
    return heard
  }

  /** A session's end is decided. */
  close(id: SessionId): void {
    const session = this.sessions.get(id)
    if (session !== undefined) this.step(session, CLOSE)
  }

  /** The sessions that have expired. Each is returned once, and is closing from then on. */
  overdue(now: number): SessionId[] {
    this.reported = []
    const unreported: Session[] = []
    for (const [due, set] of this.sets) {
      if (due > now) continue
      this.sets.delete(due)
      for (const session of set) {
        if (due > (this.delayedReports.get(session.owner ?? -1n) ?? now)) {
          unreported.push(session)
          continue
        }
        this.nextDue = this.endOfTick(now)
        this.step(session, OVERDUE) // SESSION-32, SESSION-81
      }
    }
    for (const session of unreported) this.schedule(session)
    return this.reported
  }

  /** SESSION-43: all sessions with the timeout of their creation, for a snapshot. */
  entries(): [SessionId, number][] {
    const entries: [SessionId, number][] = []
    for (const { id, created } of this.sessions.values())
      if (created !== undefined) entries.push([id, created])
    return entries
  }

  /** Sessions by when they are due, earliest first. */
  byExpiry(): [number, SessionId[]][] {
    return [...this.sets]
      .map(([due, set]): [number, SessionId[]] => [due, [...set].map(({ id }) => id)])
      .sort(([a], [b]) => a - b)
  }

  /** For {@link sessionLifeMachine}. */
  reschedule(): void {
    this.unschedule()
    this.current.due = this.nextDue
    this.schedule(this.current)
  }

  /** For {@link sessionLifeMachine}. */
  unschedule(): void {
    const { due } = this.current
    const set = this.sets.get(due)
    set?.delete(this.current)
    if (set?.size === 0) this.sets.delete(due)
  }

  /** For {@link sessionLifeMachine}. */
  report(): void {
    this.reported.push(this.current.id)
  }

  /** SESSION-95: whether an unknown session may be local to another server. This server only knows its own. */
  private isLocal(id: SessionId, through: bigint): boolean {
    if (this.local === undefined || BigInt.asUintN(64, id) >> 56n !== through) return false
    return !this.ids.isOwn(id) || this.local.isOpen(id)
  }

  private step(session: Session, event: LifeEvent): void {
    this.current = session
    session.state = life.step(session.state, this, event)
    if (life.isFinal(session.state)) this.sessions.delete(session.id)
  }

  private enter(id: SessionId, timeout: number, now: number): Session {
    this.ids.continueAfter(id)
    const session: Session = {
      id,
      created: undefined,
      due: this.endOfTick(now + timeout),
      state: life.initial,
      owner: undefined,
    }
    this.sessions.set(id, session)
    this.schedule(session)
    return session
  }

  private schedule(session: Session): void {
    let set = this.sets.get(session.due)
    if (set === undefined) this.sets.set(session.due, (set = new Set()))
    set.add(session)
  }

  private endOfTick(time: number): number {
    // SESSION-30, SESSION-31, SESSION-83
    return (Math.floor(time / this.tickTime) + 1) * this.tickTime
  }
}

/** Whether a client can use a session: it exists, or its client has it already (SESSION-98), and it isn't closing. */
function isAlive({ state }: Session): boolean {
  return state === open || state === admitted
}
