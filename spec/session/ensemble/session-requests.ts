/**
 * This class handles handshakes, requests and expiry in the model of an ensemble's sessions, which tests compare with real
 * servers. Three machines make the decisions. `step` runs the machine for a session's life, `stepLocal` the one for a local
 * session, and `stepServer` the one for a server's view of the session. Each returns the names of actions, which this class
 * performs. To "renew" is to reconnect to a session, to "welcome" is to accept a handshake, to "order" is to propose a
 * transaction, and to "own" is to create an ephemeral znode.
 *
 * `stepLocal` returns undefined for a global session. `server.take` queues a request until it can be answered. `log.order`
 * takes a function that runs once, at the commit. That function returns a second one, which each server runs to apply the
 * transaction. The request kind `write` creates a persistent znode, while `own`, `ownInMulti` and `lock` create ephemeral
 * znodes.
 */
import { passwordOf } from '../password.js'
import type { SessionSettings } from '../timeouts.js'
import { type ConnectRequest, ErrorCode, type SessionId } from '../../vocabulary/index.js'
import { type Numbered, pathOf, type SessionKind } from './ensemble-steps.js'
import { EnsembleLog } from './ensemble-log.js'
import { type MemberConnection, EnsembleMember } from './ensemble-member.js'
import { creatorOf, type Setting, TrackedSession } from './tracked-session.js'

export class SessionRequests {
  readonly sessions = new Map<SessionId, TrackedSession>()
  /** Server 4 is an observer, which treats sessions as a follower does. */
  readonly servers = [1, 2, 3, 4].map(
    (sid) => new EnsembleMember(sid, (connection) => this.closed(connection)),
  )
  readonly log = new EnsembleLog(this.servers)
  leader = this.servers[0]!

  constructor(
    private readonly kind: SessionKind,
    readonly settings: SessionSettings,
    public now: number,
    readonly onTransition: Setting['onTransition'],
  ) {}

  /** Handles a handshake (SESSION-40). `granted` is the id that the real server has chosen, if it has opened a session. */
  connect(connection: MemberConnection, request: ConnectRequest, granted: SessionId): void {
    const { server } = connection
    // A read-only server accepts only clients that allow it, and can't revalidate a global session.
    const needsQuorum = request.readOnly !== true || server.data.sessions.has(request.sessionId)
    if (server.mode === 'readOnly' && needsQuorum) return server.close(connection) // SESSION-48, SESSION-49
    // SESSION-47: otherwise the client would read an older state than it has already seen.
    if (request.lastZxidSeen > server.data.zxid) return server.close(connection)
    if (request.sessionId === 0n) this.open(connection, request.timeOut, granted)
    else this.renew(connection, request)
  }

  request(connection: MemberConnection, { kind, number: xid }: Numbered): void {
    if (connection.state !== 'open') return // SESSION-63
    const { server } = connection
    const session = this.sessions.get(connection.session)!
    if (this.isEnding(connection)) return // SESSION-35
    if (kind === 'badAuth') server.take({ connection, xid, isWrite: false, err: ErrorCode.AuthFailed })
    if (kind === 'badAuth' || kind === 'badFrame') return server.finish(connection)
    if (kind !== 'auth') this.touch(connection, session, kind === 'read' ? 'read' : 'write') // SESSION-25
    if (kind === 'auth' || kind === 'read') server.take({ connection, xid, isWrite: false })
    else if (kind === 'close') this.close(connection, session, xid)
    else if (server.mode === 'readOnly')
      server.take({ connection, xid, isWrite: false, err: ErrorCode.NotReadOnly })
    else this.write(connection, session, { kind, number: xid })
  }

  /**
   * Whether a connection's server knows that its session is closing. A learner finds out only when it applies the
   * closeSession.
   */
  isEnding({ server, session: id }: MemberConnection): boolean {
    const session = this.sessions.get(id)!
    return session.state === 'closing' && (session.isLocal || server === this.leader)
  }

  /** SESSION-31: expires a session whose timeout has passed. */
  checkExpiry(session: TrackedSession): void {
    // SESSION-98: a session that is being upgraded is alive until its createSession is applied.
    if (session.localState === 'becomingGlobal') return
    if (!session.isLocal && this.leader.mode !== 'serving') return // SERVICE-85
    if (!session.step({ type: 'CHECK_EXPIRY', now: this.now }).includes('orderCloseSession')) return
    const actions = session.stepLocal({ type: 'OVERDUE' })
    if (actions === undefined) this.orderEnd(session)
    else this.endLocal(session, actions)
  }

  /** SESSION-72: a new leader has a session in its data, with this timeout. */
  recover(session: TrackedSession, timeOut: number): void {
    session.step({ type: 'NEW_LEADER', timeOut, now: this.now })
    session.parts.clear()
    this.sessions.set(session.id, session)
  }

  private open(connection: MemberConnection, asked: number, id: SessionId): void {
    const { server } = connection
    server.acceptId(id)
    const isLocal = this.kind !== 'global' || server.mode === 'readOnly' // SESSION-90, SERVICE-83
    const input = { id, settings: this.settings, asked, connection: connection.number, now: this.now }
    const session = new TrackedSession(
      this,
      input,
      isLocal ? { mayBecomeGlobal: this.kind === 'upgraded' } : undefined,
    )
    this.sessions.set(id, session)
    server.attach(connection, id)
    if (!isLocal) this.orderCreation(session, connection)
    else if (session.step({ type: 'CREATED' }).includes('welcome')) server.welcome(connection)
  }

  /**
   * Handles a reconnection. The model decides the result at once, but a lagging learner sends it to the client only when the
   * leader's reply arrives.
   */
  private renew(connection: MemberConnection, request: ConnectRequest): void {
    const { server } = connection
    const { sessionId: id } = request
    const session = this.sessions.get(id)
    const isPasswordRight = passwordOf(id).join() === request.passwd.join()
    const isOwnLocal = session?.isLocal === true && creatorOf(id) === server.sid && session.state !== 'ended'
    const asksLeader = isPasswordRight && !isOwnLocal && server !== this.leader && server.mode === 'serving' // SESSION-53
    const earlier = server.attached.get(id)
    // SESSION-44: a server closes its earlier connection of the session. The session's machine only knows about the latest
    // connection. If the client moved from server A to B and now returns, A may still have an older connection, which must be
    // closed here.
    const isUnknownToMachine = earlier?.number !== session?.connection
    const actions =
      session === undefined ? [] : this.decideRenewal(session, connection, request, isPasswordRight)
    if (isUnknownToMachine || actions.includes('closeEarlierConnection')) server.close(earlier)
    server.attach(connection, id)
    const isGlobal = session?.isLocal === false && isPasswordRight && server.mode === 'serving'
    const isRenewed = actions.includes('welcome')
    const isAlive = isGlobal ? this.revalidate(session, server, isRenewed) : isRenewed
    const answer = (): void => {
      const waiting = server.attached.get(id)
      // SESSION-53: the answer to an earlier connection's question doesn't count.
      if (waiting !== connection || waiting.state !== 'waiting') return
      const isWelcome =
        isGlobal && asksLeader
          ? session.stepServer({ type: 'REVALIDATED', isAlive }, server.sid).includes('welcome')
          : isAlive
      if (!isWelcome) return server.refuse(waiting)
      if (asksLeader) server.confirmed.add(id)
      this.touch(waiting, session!) // SESSION-43
      server.welcome(waiting)
    }
    if (asksLeader) server.receive(answer)
    else answer()
  }

  /** SESSION-53, SESSION-54: the leader makes this server the owner of a living session. */
  private revalidate(session: TrackedSession, { sid }: EnsembleMember, isAlive: boolean): boolean {
    const actions = session.stepServer({ type: 'HANDSHAKE', isAlive }, sid)
    if (!actions.includes('askLeader')) return actions.includes('welcome')
    return session.stepServer({ type: 'REVALIDATE', from: sid, isAlive }).includes('confirm')
  }

  /**
   * Sends a reconnection to the session's machines, and returns their actions. The client is refused unless they include
   * `welcome`.
   */
  private decideRenewal(
    session: TrackedSession,
    { server, number }: MemberConnection,
    { passwd, timeOut: asked }: ConnectRequest,
    isPasswordRight: boolean,
  ): readonly string[] {
    const isAtCreator = creatorOf(session.id) === server.sid
    const localActions = isPasswordRight
      ? session.stepLocal({ type: isAtCreator ? 'RENEW_HERE' : 'RENEW_ELSEWHERE' })
      : undefined
    const isRefusedAsLocal = localActions !== undefined && !localActions.includes('welcome')
    if (isRefusedAsLocal) return localActions
    // Only the server that created a local session knows it.
    if (localActions === undefined && session.isLocal && !isAtCreator) return [] // SESSION-92
    // SESSION-53: each server checks passwords itself, so a wrong one can't affect the session's connection on another
    // server.
    const isElsewhere =
      session.connection !== null && server.attached.get(session.id)?.number !== session.connection
    if (!isPasswordRight && isElsewhere) return []
    return session.step({ type: 'RENEW', passwd, asked, connection: number, now: this.now })
  }

  /**
   * SESSION-31, SESSION-91: records a client's activity. If a learner sees activity of a global session, the timeout restarts
   * only when the leader receives that learner's report.
   */
  private touch(
    { server, timeOut }: MemberConnection,
    session: TrackedSession,
    kind: 'read' | 'write' = 'read',
  ): void {
    if (session.isLocal || session.stepServer({ type: 'REQUEST', kind }, server.sid).includes('touch'))
      session.touch(timeOut, this.now)
    else server.heard.set(session.id, timeOut)
  }

  private write(
    connection: MemberConnection,
    session: TrackedSession,
    { kind, number: xid }: Numbered,
  ): void {
    const { server } = connection
    const { id } = session
    const isEphemeral = kind !== 'write'
    // A local session can't have ephemerals. It is either upgraded to a global one first, or refused.
    const actions = isEphemeral ? session.stepLocal({ type: 'ASK_TO_OWN' }) : undefined
    if (actions?.includes('orderCreateSession')) {
      // `created` is the timeout that the session was created with.
      session.touch(session.created, this.now) // SESSION-27, SESSION-96
      this.touch(connection, session)
      this.orderCreation(session, connection)
    }
    let err = this.errorOf(session, server, isEphemeral)
    // A multi that comes through a learner still fails with SessionExpired, because the leader doesn't know the session.
    if (actions?.includes('refuseToOwn') && (kind !== 'ownInMulti' || server === this.leader))
      err = ErrorCode.EphemeralOnLocalSession // SESSION-97
    server.take({ connection, xid, isWrite: true })
    this.log.order('write', id, () => {
      const path = pathOf({ kind, number: xid })
      // The leader has applied all earlier transactions by now, so its znodes decide the result.
      if (err === ErrorCode.Ok && this.leader.data.znodes.has(path)) err = ErrorCode.NodeExists
      return (applier) => {
        if (err === ErrorCode.Ok) applier.data.znodes.set(path, isEphemeral ? id : 0n)
        if (applier === server && applier.mode === 'serving') applier.answerWrite(id, err)
      }
    })
  }

  /**
   * Returns the result of the leader's session check for a write (SESSION-51). The leader accepts an unknown session if it
   * may be a local session of another server (SESSION-95). Such a session may not create an ephemeral znode, because no
   * closeSession transaction would delete that znode (SESSION-99).
   */
  private errorOf(session: TrackedSession, { sid }: EnsembleMember, wantsToOwn: boolean): number {
    if (!session.isLocal && session.state !== 'ended') return session.check(sid)
    const mayBeLocal =
      this.kind !== 'global' && (creatorOf(session.id) === this.leader.sid) === (sid === this.leader.sid)
    return mayBeLocal && !wantsToOwn ? ErrorCode.Ok : ErrorCode.SessionExpired
  }

  private close(connection: MemberConnection, session: TrackedSession, xid: number): void {
    const { server } = connection
    connection.state = 'leaving'
    session.step({ type: 'CLOSE' })
    // `orderRequest`: the close goes through the leader as a transaction, as it always does for a global session.
    const actions = session.stepLocal({ type: 'CLOSE' }) ?? ['orderRequest']
    const isWrite = actions.includes('orderRequest')
    server.take({
      connection,
      xid,
      isWrite,
      ...(isWrite ? {} : { afterwards: () => this.endLocal(session, actions) }),
    })
    if (isWrite) this.orderEnd(session, server)
  }

  /** Proposes createSession, for a new session (SESSION-16) or the upgrade of a local one (SESSION-96). */
  private orderCreation(session: TrackedSession, connection: MemberConnection): void {
    session.stepServer({ type: 'CREATE', from: connection.server.sid })
    this.log.order('createSession', session.id, () => {
      const actions = session.stepLocal({ type: 'CREATED' }) ?? session.step({ type: 'CREATED' })
      return (applier) => {
        applier.data.sessions.set(session.id, session.created)
        if (applier === connection.server && actions.includes('welcome')) applier.welcome(connection) // SESSION-17
      }
    })
  }

  /** Proposes closeSession (SESSION-33, SESSION-62). `origin` is the server whose client has asked for it; an expiry has none. */
  private orderEnd(session: TrackedSession, origin?: EnsembleMember): void {
    const { id } = session
    this.log.order('closeSession', id, () => {
      const actions = session.step({ type: 'ENDED' })
      return (applier) => {
        const { sessions, znodes } = applier.data
        sessions.delete(id)
        applier.confirmed.delete(id)
        if (actions.includes('deleteEphemerals'))
          for (const [path, owner] of znodes) if (owner === id) znodes.delete(path)
        if (applier === origin && applier.mode === 'serving') applier.answerWrite(id, ErrorCode.Ok)
        if (actions.includes('closeConnection')) applier.close(applier.attached.get(id))
      }
    })
  }

  /** SESSION-94: a local session ends without a transaction. */
  private endLocal(session: TrackedSession, actions: readonly string[]): void {
    session.step({ type: 'ENDED' })
    const server = this.servers[creatorOf(session.id) - 1]!
    if (actions.includes('closeConnection')) server.close(server.attached.get(session.id))
  }

  private closed({ session: id, number }: MemberConnection): void {
    const session = this.sessions.get(id)
    if (session?.connection === number) session.step({ type: 'DISCONNECT', now: this.now })
  }
}
