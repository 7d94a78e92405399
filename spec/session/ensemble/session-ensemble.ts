/**
 * This class models many sessions on three voters and an observer. A test applies the same inputs to it and to a real ensemble, and compares
 * the transactions and replies. The class adds time and faults to the request handling of `SessionRequests`.
 *
 * It inherits `sessions`, `servers`, `leader`, `log` and `now`. A learner has an `inbox` only while it lags. The fault `hold`
 * stalls all commits. Requests only queue their transactions in `log`, and `perform` commits them before it returns.
 *
 * A session's `step…` methods send an event to one of its state machines, and return the names of the resulting actions.
 * `step` runs the machine for the session's life, and `stepLocal` the machine for a local session. `stepServer` runs the
 * machine for one server's view of the session, which is the leader's view unless a sid is given. `session.parts` holds these
 * views.
 */
import { negotiate } from '../timeouts.js'
import type { SessionId } from '../../vocabulary/index.js'
import { type Fault, type Step } from './ensemble-steps.js'
import type { MemberConnection, EnsembleMember } from './ensemble-member.js'
import { creatorOf } from './tracked-session.js'
import { SessionRequests } from './session-requests.js'

/** Where the spec allows several outcomes, the model adopts the one that the real ensemble chose. */
interface Choices {
  /** The id of a new session. */
  readonly granted: SessionId
  /**
   * The session id of each transaction that the real ensemble made for this input. The model uses it to order the sessions
   * that expire in the same tick.
   */
  readonly ordered: readonly SessionId[]
  /** The winner of the last election. */
  readonly leader: number
}

/** WIRE-92b lets each implementation choose how long a connection may wait without progress. This is zoospec's limit. */
const maxIdleTicks = 20

export class SessionEnsemble extends SessionRequests {
  readonly connections = new Map<number, MemberConnection>()
  /** The learners in the order in which they joined. They report their sessions in this order. */
  private learners: readonly EnsembleMember[] = []

  server(sid: number): EnsembleMember {
    return this.servers[sid - 1]!
  }

  perform(step: Step, { granted, ordered, leader }: Choices): void {
    if (step.type === 'connect') {
      const { timeOut, readOnly } = step.request
      const connection = this.accept(step, negotiate(timeOut, this.settings), readOnly === undefined)
      this.connect(connection, step.request, granted)
    } else if (step.type === 'word') {
      const connection = this.accept(step, 0, false)
      connection.outputs.push('imok') // WIRE-17
      connection.server.close(connection)
    } else if (step.type === 'disconnect') {
      const connection = this.connections.get(step.connection)!
      connection.server.close(connection)
    } else if (step.type === 'send') {
      for (const request of step.requests) this.request(this.connections.get(step.connection)!, request)
    } else if (step.type === 'tick') this.tick(ordered)
    else this.injectFault(step.type === 'elect' ? { ...step, server: leader } : step, ordered)
    this.log.commit()
  }

  /**
   * SESSION-53: whether a learner may or may not list a session. That is the case if the leader has confirmed the session,
   * but the learner hasn't applied its creation yet.
   */
  isUncertain(sid: number, session: SessionId): boolean {
    const { confirmed, data } = this.server(sid)
    return confirmed.has(session) && !data.sessions.has(session)
  }

  private accept(
    step: { readonly connection: number; readonly server: number },
    timeOut: number,
    isOld: boolean,
  ): MemberConnection {
    const connection: MemberConnection = {
      number: step.connection,
      server: this.server(step.server),
      session: 0n,
      state: 'waiting',
      idleTicks: 0,
      timeOut,
      isOld,
      outputs: [],
    }
    this.connections.set(step.connection, connection)
    return connection
  }

  private injectFault(fault: Fault, ordered: readonly SessionId[]): void {
    switch (fault.type) {
      case 'hold':
      case 'commit':
        this.log.isHeld = fault.type === 'hold'
        return
      case 'lag':
        this.server(fault.server).inbox ??= []
        return
      case 'catchUp':
        for (const server of this.servers) server.catchUp()
        return
      case 'restart':
        this.restart(this.server(fault.server), fault.losesDisk)
        return this.tick(ordered)
      case 'elect':
        this.elect(this.server(fault.server), fault.keepsHeld)
        return this.tick(ordered)
      case 'loseQuorum':
        for (const server of this.servers)
          this.leave(server, server.sid === fault.server ? 'keepsRunning' : 'crashes')
        this.learners = []
        this.now += 2 * this.settings.tickTime
        this.server(fault.server).mode = 'readOnly' // SERVICE-80
        return
      // SESSION-30: timeouts don't depend on the wall clock.
      case 'setClocks':
    }
  }

  /** The learners report their touches (SESSION-31), and then the tick ends. */
  private tick(ordered: readonly SessionId[]): void {
    for (const learner of this.learners) {
      if (learner.inbox !== undefined) this.fallSilent(learner)
      learner.receive(() => this.report(learner))
    }
    this.now += this.settings.tickTime
    const living = [...this.sessions.values()].filter(({ state }) => state !== 'ended')
    for (const session of living.sort((a, b) => ordered.indexOf(a.id) - ordered.indexOf(b.id)))
      this.checkExpiry(session)
    for (const connection of this.connections.values())
      if (connection.server.owesResponse(connection) && ++connection.idleTicks > maxIdleTicks)
        connection.server.close(connection)
  }

  /** A learner answers the leader's PING with the sessions that it has heard from, and the leader touches them. */
  private report({ sid, heard }: EnsembleMember): void {
    for (const [id, session] of this.sessions) {
      if (!session.parts.has(sid) || !session.stepServer({ type: 'PING' }, sid).includes('report')) continue
      if (session.stepServer({ type: 'REPORT' }).includes('touch')) session.touch(heard.get(id)!, this.now)
    }
    heard.clear()
  }

  /** SESSION-55: a learner stops reporting. That must not end its sessions, because their clients may move to another server. */
  private fallSilent({ sid }: EnsembleMember): void {
    for (const session of this.sessions.values())
      if (!session.isLocal && session.owner === sid)
        session.step({ type: 'LEARNER_SILENT', connection: session.connection ?? 0 })
  }

  private restart(learner: EnsembleMember, losesDisk: boolean): void {
    this.leave(learner, losesDisk ? 'losesDisk' : 'crashes')
    this.fallSilent(learner)
    learner.data = structuredClone(this.leader.data)
    learner.mode = 'serving'
    this.learners = [...this.learners.filter((other) => other !== learner), learner]
  }

  /**
   * Replaces the leader. With `keepsHeld`, the stalled transactions are committed. Without it, all servers crash and lose
   * them. `sessions` is then rebuilt from the new leader's data, by `recover`, which sends NEW_LEADER to each session and
   * adds it again.
   */
  private elect(leader: EnsembleMember, keepsHeld: boolean): void {
    const known = new Map(this.sessions)
    // `leave` closes all connections, and sends DISCONNECT to each affected session that is still in `sessions`. The
    // connected global sessions are removed from that map first, so that they stay attached. This lets the test check that
    // NEW_LEADER detaches them.
    for (const { id, state, localState } of known.values())
      if (state === 'attached' && localState === undefined) this.sessions.delete(id)
    for (const server of this.servers)
      this.leave(server, server === this.leader || !keepsHeld ? 'crashes' : 'keepsRunning', keepsHeld)
    this.log.beginEpoch(keepsHeld)
    this.leader = leader
    this.learners = this.servers.filter((server) => server !== leader)
    for (const server of this.servers) server.mode = 'serving'
    this.sessions.clear()
    for (const [id, timeOut] of leader.data.sessions) this.recover(known.get(id)!, timeOut)
  }

  /**
   * Ends a server's role. Its local sessions end too (SESSION-93), except those whose upgrade to a global session survives in
   * the log (SESSION-98).
   */
  private leave(
    server: EnsembleMember,
    how: Parameters<EnsembleMember['leave']>[0],
    isCreationKept = true,
  ): void {
    server.leave(how)
    for (const session of this.sessions.values()) {
      if (session.parts.has(server.sid)) session.stepServer({ type: 'LEAVE' }, server.sid)
      session.parts.delete(server.sid)
      if (creatorOf(session.id) !== server.sid) continue
      session.stepLocal({ type: 'LEADER_LOST', isCreationKept })
      if (session.localState === 'ended') this.sessions.delete(session.id)
    }
  }
}
