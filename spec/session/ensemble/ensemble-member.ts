/**
 * This class is one server in the model of sessions. It tracks the server's connections, the order of their replies, and the
 * transactions that it has applied. Tests run this model alongside a real ensemble, and compare what the clients receive.
 *
 * `SessionRequests` and `SessionEnsemble` drive this class, and write its public fields. They apply transactions to `data`,
 * fill `heard` and `confirmed`, set `mode`, and make the server lag by giving it an `inbox`.
 */
import { passwordOf } from '../password.js'
import { type ConnectResponse, ErrorCode, type SessionId } from '../../vocabulary/index.js'
import { creatorOf } from './tracked-session.js'

/** What a client receives. */
export type Output =
  | Omit<ConnectResponse, 'protocolVersion'>
  | { readonly xid: number; readonly err: number }
  | 'imok'
  | 'closed'

export interface MemberConnection {
  readonly number: number
  readonly server: EnsembleMember
  readonly timeOut: number
  /** Its handshake has no `readOnly` byte. */
  readonly isOld: boolean
  session: SessionId
  /** `waiting` for the handshake's answer; `leaving` after `closeSession` (SESSION-63); `finishing` after bad input. */
  state: 'waiting' | 'open' | 'leaving' | 'finishing' | 'closed'
  /** WIRE-92b: for how many ticks it has been waiting for a response without progress. */
  idleTicks: number
  readonly outputs: Output[]
}

interface UnansweredRequest {
  readonly connection: MemberConnection
  readonly xid: number
  /** A write waits for its transaction. A read waits only for the session's earlier requests. */
  readonly isWrite: boolean
  readonly err?: number
  /** Runs after the reply. */
  readonly afterwards?: () => void
}

export class EnsembleMember {
  /**
   * The state that the applied transactions have produced. It holds the last zxid, each session with its original timeout,
   * and each znode with its owner.
   */
  data = { zxid: 0n, sessions: new Map<SessionId, number>(), znodes: new Map<string, SessionId>() }
  mode: 'down' | 'serving' | 'readOnly' = 'down'
  /** SESSION-80: the one connection of each session here. */
  readonly attached = new Map<SessionId, MemberConnection>()
  /** BROADCAST-59: the sessions touched here since the last report to the leader, with their timeouts. */
  readonly heard = new Map<SessionId, number>()
  /**
   * SESSION-53: the sessions that the leader has confirmed to be alive, even if this server hasn't applied their creation
   * yet.
   */
  readonly confirmed = new Set<SessionId>()
  /**
   * While the server lags, the leader's messages wait here, each stored as the function that handles it. The field is
   * undefined if the server doesn't lag.
   */
  inbox: (() => void)[] | undefined
  /** Each session's unanswered requests, oldest first. */
  private readonly queues = new Map<SessionId, UnansweredRequest[]>()
  /** The last session id that this server has issued since its start. */
  private lastIdSinceStart: SessionId | undefined
  /** The session ids that it has issued, across restarts. */
  private readonly issued: SessionId[] = []
  private hasLostDisk = false

  constructor(
    readonly sid: number,
    private readonly onClosed: (connection: MemberConnection) => void,
  ) {}

  /**
   * Checks and records the id that the real server has chosen for a new session (SESSION-11, SESSION-12). A server derives
   * its first id after a start from its sid and the wall clock, and then counts up. Ids must grow even if the clock was set
   * back.
   */
  acceptId(id: SessionId): void {
    const which = `SESSION-12: the id 0x${id.toString(16)} from server ${this.sid}`
    if (creatorOf(id) !== this.sid) throw new RangeError(`${which} names another server`)
    if (this.lastIdSinceStart !== undefined && id !== this.lastIdSinceStart + 1n)
      throw new RangeError(`${which} isn't the next one`)
    if (this.issued.includes(id)) throw new RangeError(`${which} was used before (SESSION-11)`)
    // If the clock was set back, only the disk tells a server which ids it has used. So after a lost disk, a new id need only
    // exceed those of the live sessions.
    const taken = [...this.data.sessions.keys(), ...(this.hasLostDisk ? [] : this.issued)]
    if (taken.some((other) => creatorOf(other) === this.sid && other >= id))
      throw new RangeError(`${which} isn't after all earlier ones`)
    this.lastIdSinceStart = id
    this.issued.push(id)
  }

  /** A message of the leader arrives, now or when the server catches up. */
  receive(message: () => void): void {
    if (this.inbox === undefined) message()
    else this.inbox.push(message)
  }

  catchUp(): void {
    const messages = this.inbox ?? []
    this.inbox = undefined
    for (const message of messages) message()
  }

  attach(connection: MemberConnection, session: SessionId): void {
    connection.session = session
    this.attached.set(session, connection)
  }

  /** SESSION-18: accepts a handshake. */
  welcome(connection: MemberConnection): void {
    if (connection.state !== 'waiting') return
    connection.state = 'open'
    connection.idleTicks = 0
    this.respond(connection, connection.session, connection.timeOut, passwordOf(connection.session))
  }

  /**
   * SESSION-42: refuses a handshake, which the client reports as an expired session. The id, timeout and password in the
   * response are all zero.
   */
  refuse(connection: MemberConnection): void {
    this.respond(connection, 0n, 0, new Uint8Array(16))
    this.close(connection)
  }

  close(connection: MemberConnection | undefined): void {
    if (connection === undefined || connection.state === 'closed') return
    connection.state = 'closed'
    connection.outputs.push('closed')
    if (this.attached.get(connection.session) === connection) this.attached.delete(connection.session)
    this.onClosed(connection)
  }

  /** SERVICE-11: queues a request. A session's requests are answered in order, even if they arrived on different connections. */
  take(request: UnansweredRequest): void {
    const { session } = request.connection
    this.queues.set(session, [...(this.queues.get(session) ?? []), request])
    this.answerReads(session)
  }

  /** The transaction of a session's oldest write is applied. */
  answerWrite(session: SessionId, err: number): void {
    const write = this.queues.get(session)!.shift()!
    if (err === ErrorCode.SessionMoved) this.close(write.connection) // SESSION-52
    this.reply({ ...write, err })
    this.answerReads(session)
  }

  /** SERVICE-37, WIRE-16: reads no more from a connection, and closes it once its earlier requests are answered. */
  finish(connection: MemberConnection): void {
    if (this.owesResponse(connection)) connection.state = 'finishing'
    else this.close(connection)
  }

  owesResponse(connection: MemberConnection): boolean {
    const queue = this.queues.get(connection.session) ?? []
    return connection.state === 'waiting' || queue.some((request) => request.connection === connection)
  }

  /** The server stops leading or following, and closes all connections (ANSWERS-14). */
  leave(how: 'keepsRunning' | 'crashes' | 'losesDisk'): void {
    for (const connection of [...this.attached.values()]) this.close(connection)
    for (const each of [this.queues, this.heard, this.confirmed]) each.clear()
    this.inbox = undefined
    this.mode = 'down'
    if (how !== 'keepsRunning') this.lastIdSinceStart = undefined
    this.hasLostDisk ||= how === 'losesDisk'
  }

  /** Answers the reads at the head of a session's queue, up to its next write. */
  private answerReads(session: SessionId): void {
    const queue = this.queues.get(session)!
    while (queue[0]?.isWrite === false) this.reply(queue.shift()!)
  }

  private reply({ connection, xid, err = ErrorCode.Ok, afterwards }: UnansweredRequest): void {
    if (connection.state !== 'closed') connection.outputs.push({ xid, err })
    connection.idleTicks = 0
    afterwards?.()
    if (connection.state === 'finishing') this.finish(connection)
  }

  private respond(
    connection: MemberConnection,
    sessionId: SessionId,
    timeOut: number,
    passwd: Uint8Array,
  ): void {
    connection.outputs.push({
      sessionId,
      timeOut,
      passwd,
      ...(connection.isOld ? {} : { readOnly: this.mode === 'readOnly' }),
    })
  }
}
