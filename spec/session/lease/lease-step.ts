/**
 * This is the next-state function of the model in `lease-world.ts`, which has one session on three servers and counts time in
 * half ticks. It sends events to three machines, and performs the actions that they return. The machines describe the
 * client's lease (how long it trusts its session), each server's view of the session, and the session's life on the leader.
 * Packets go `up` to the leader and `down` to a follower. A `cut` partitions one server from the others.
 *
 * A packet `isCurrent` if the client is still waiting for its result. A leader's `log` doesn't store the transactions
 * themselves. For each uncommitted transaction, it stores the reply that the commit will send. `misjudged` records a leader's
 * wrong decision, so that the invariants can report it. A connection is "healthy" if its server has been in the quorum ever
 * since the handshake. `healthyServer` returns that server once it has accepted the client, and otherwise null.
 */
import type { Sid } from '../../quorum/quorum.js'
import type { LeaseContext, LeaseEvent } from '../ensemble/lease-machine.js'
import type { SessionEvents } from '../session-machine.js'
import type { SessionServerContext, SessionServerEvent } from '../ensemble/session-server-machine.js'
import { aged, earliestExpiry, isAlive, latestExpiry, now, type SessionLife } from './leader-session.js'
import {
  type Direction,
  hasQuorum,
  healthyServer,
  isLeading,
  isLinked,
  type LeaderSession,
  type LeaseServer,
  type LeaseStep,
  type LeaseWorld,
  type Message,
  type Packet,
  serverOf,
  sids,
  type StepMachine,
  type Taken,
  type Timing,
} from './lease-world.js'

export interface LeaseMachines {
  readonly lease: StepMachine<LeaseContext, LeaseEvent>
  readonly server: StepMachine<SessionServerContext, SessionServerEvent>
  readonly session: SessionLife
}

/** The server that a request has come through, and whether its connection is still the client's. */
interface Origin {
  readonly from: Sid
  readonly isCurrent: boolean
}

const packet = (type: Packet['type'], isCurrent = false): Packet => ({ type, isCurrent, age: 0 })
/** A packet that the client waits for. */
const reply = (type: Packet['type']): Packet => packet(type, true)

/**
 * Restarts `deadFor`, the time that the leader has had to expire a dead client's session. It stays null while the client is
 * alive.
 */
const restarted = (deadFor: number | null): number | null => (deadFor === null ? null : 0)

/**
 * Computes one transition of the model. The states themselves are immutable. The field `world` holds the old state until
 * `take` is called, and the next state afterwards.
 */
export class LeaseStepper {
  /** The transitions of all machines, in their order. */
  readonly taken: Taken[] = []
  /** The directions in which the step has used the client's link. */
  readonly used = new Set<Direction>()
  private stalls: Direction | undefined

  constructor(
    public world: LeaseWorld,
    private readonly machines: LeaseMachines,
    private readonly timing: Timing,
  ) {}

  take(step: LeaseStep): void {
    const { connection, leader } = this.world
    if (this.world.violated.length > 0) this.set({ violated: [] })
    this.stalls = step.stalls
    switch (step.kind) {
      case 'connect':
        this.set({
          connection: {
            sid: step.sid,
            state: 'handshake',
            isHealthy: this.isInQuorum(step.sid),
            stalled: null,
          },
        })
        this.stepClient('CONNECT')
        return this.transmit('request', 'handshake')
      case 'arrive':
        this.set({ connection: { ...connection!, stalled: null } })
        return this.arrive(connection!.stalled!)
      case 'acquire':
        return this.stepClient('ACQUIRE')
      case 'release':
        return this.stepClient('RELEASE')
      case 'keep alive':
        return this.stepClient('KEEP_ALIVE')
      case 'down':
      case 'up':
        return this.deliver(step.sid, step.kind)
      case 'commit':
        return this.commit(leader)
      case 'expire':
        return this.stepSession(step.sid, earliestExpiry)
      case 'half tick':
        return this.passTime()
      case 'disconnect':
        return this.disconnect()
      case 'die':
        this.disconnect()
        return this.set({ deadFor: 0 })
      case 'cut':
        return this.set({ cut: step.sid, connection: connection && { ...connection, isHealthy: false } })
      case 'heal':
        return this.set({ cut: null })
      case 'crash':
        return this.stepServer(step.sid, { type: 'LEAVE' })
      case 'elect':
        return this.elect(step.sid)
      case 'join':
        return this.follow(step.sid)
    }
  }

  // The client

  private stepClient(type: LeaseEvent['type']): void {
    const { client } = this.world
    const after = this.machines.lease(client.value, client.context, { type })
    if (after === null) return
    this.taken.push(after.transition)
    this.set({ client: { value: after.value, context: after.context } })
    for (const action of after.transition.actions) {
      const kind = ({ sendPing: 'read', sendSync: 'sync', sendWrite: 'write' } as const)[action]
      const { connection } = this.world
      if (kind === undefined || connection === null || connection.state === 'handshake') continue
      // SERVICE-11: if an earlier request is unanswered, a ping's reply would queue behind it, so the client doesn't wait for
      // it.
      const isCurrent = kind !== 'read' || connection.state === 'open'
      this.set({ connection: { ...connection, state: 'waiting' } })
      this.transmit('request', kind, isCurrent)
    }
  }

  /** The handshake or the request that the client waits for is answered. */
  private answer(type: 'WELCOME' | 'ANSWER'): void {
    this.transmit('reply', type)
  }

  /**
   * Sends a message between the client and its server. A stalled link loses the pings that the client isn't waiting for. That
   * is the worst case, because delivering them could only prolong the session.
   */
  private transmit(direction: Direction, message: Message, isCurrent = true): void {
    const connection = this.world.connection!
    if (connection.stalled !== null) return
    if (isCurrent) this.used.add(direction)
    if (this.stalls !== direction || !isCurrent) return this.arrive(message, isCurrent)
    this.set({ connection: { ...connection, isHealthy: false, stalled: message } })
  }

  private arrive(message: Message, isCurrent = true): void {
    const connection = this.world.connection!
    const { sid } = connection
    if (message === 'handshake')
      return this.stepServer(sid, { type: 'HANDSHAKE', isAlive: isAlive(this.server(sid).session) })
    if (message !== 'WELCOME' && message !== 'ANSWER')
      return this.stepServer(sid, { type: 'REQUEST', kind: message }, { from: sid, isCurrent })
    this.set({ connection: { ...connection, state: 'open' } })
    this.stepClient(message)
  }

  /** Ends the client's connection. Its replies are dropped, but forwarded requests still reach the leader. */
  private disconnect(): void {
    const stale = (packets: readonly Packet[]) => packets.map((each) => ({ ...each, isCurrent: false }))
    const servers = this.world.servers.map((server) => ({
      ...server,
      down: server.down.filter(({ type }) => type === 'PING'),
      up: stale(server.up),
      log: server.log.filter(({ type }) => type === 'ENDED'),
    }))
    const sid = this.world.connection?.sid
    this.set({ connection: null, servers })
    this.stepClient('DISCONNECT')
    for (const leader of sids)
      if (sid !== undefined && this.server(leader).session?.connection === sid)
        this.stepSession(leader, { type: 'DISCONNECT', now })
  }

  // A server

  private stepServer(
    sid: Sid,
    event: SessionServerEvent,
    origin: Origin = { from: sid, isCurrent: true },
  ): void {
    const { value, context } = this.server(sid)
    const after = this.machines.server(value, context, event)
    if (after === null) return
    this.taken.push(after.transition)
    this.update(sid, { value: after.value, context: after.context })
    for (const action of after.transition.actions) this.act(sid, action, event, origin)
  }

  /** Performs one action that a server's machine has named. */
  private act(
    sid: Sid,
    action: string,
    event: SessionServerEvent,
    { from: clientServer, isCurrent }: Origin,
  ): void {
    const { connection } = this.world
    const isClientWaitingHere = connection?.sid === sid && isCurrent
    switch (action) {
      case 'touch':
        return this.touch(sid, event, clientServer)
      case 'restartTimeout':
        return this.restartTimeout(sid)
      case 'welcome':
        return isClientWaitingHere ? this.answer('WELCOME') : undefined
      case 'refuse':
        return isClientWaitingHere ? this.disconnect() : undefined
      case 'answer':
        return isClientWaitingHere ? this.answer('ANSWER') : undefined
      case 'closeConnections':
        return this.closeConnections(sid)
      case 'askLeader':
        return this.send(sid, 'up', packet('REVALIDATE', isCurrent))
      case 'forward':
        return this.send(
          sid,
          'up',
          packet('kind' in event && event.kind === 'write' ? 'WRITE' : 'SYNC', isCurrent),
        )
      case 'report':
        return this.send(sid, 'up', packet('REPORT'))
      case 'confirm':
      case 'deny':
        return isCurrent
          ? this.send(clientServer, 'down', reply(action === 'deny' ? 'DENIED' : 'CONFIRMED'))
          : undefined
      case 'orderWrite':
      case 'failExpired':
      case 'failMoved':
        if (action === 'orderWrite') this.recordWrongWrite(sid, clientServer)
        return isCurrent ? this.order(sid, reply(action === 'orderWrite' ? 'ANSWER' : 'ERROR')) : undefined
    }
  }

  /** SESSION-51: records for the invariants that the leader has accepted a write which it should have refused. */
  private recordWrongWrite(leader: Sid, from: Sid): void {
    const clientServer = healthyServer(this.world)
    const hasMoved = clientServer !== null && clientServer !== from
    if (!isAlive(this.server(leader).session)) this.set({ misjudged: 'write after the end' })
    else if (hasMoved) this.set({ misjudged: 'stray write' })
  }

  // A leader's session and log

  /**
   * Restarts the session's timeout. A handshake also attaches the session to the new connection, which is detached again at
   * once if the client has disconnected in the meantime.
   */
  private touch(leader: Sid, { type }: SessionServerEvent, from: Sid): void {
    if (type !== 'HANDSHAKE' && type !== 'REVALIDATE') return this.stepSession(leader, { type: 'TOUCH', now })
    this.stepSession(leader, this.machines.session.handshake(from))
    if (this.world.connection === null) this.stepSession(leader, { type: 'DISCONNECT', now })
  }

  /**
   * Tells the session about its new leader. If a variant of the machine ignores that event, the session is reset to the state
   * that it had right after its createSession.
   */
  private restartTimeout(leader: Sid): void {
    const before = this.world
    this.stepSession(leader, this.machines.session.newLeader())
    if (this.world === before && !before.hasEnded)
      this.update(leader, { session: this.machines.session.created() })
  }

  private stepSession(sid: Sid, event: SessionEvents): void {
    const { session } = this.server(sid)
    const after = session && this.machines.session.step(session, event)
    if (after === null) return
    // The servers' machines already answer the client, so this is the only action of the session's machine that is performed.
    const actions = after.transition.actions.filter((action) => action === 'orderCloseSession')
    this.taken.push({ actions, rules: after.transition.rules })
    this.update(sid, { session: after.session })
    if (after.violated.length > 0) this.set({ violated: [...this.world.violated, ...after.violated] })
    if (actions.length === 0) return
    this.order(sid, packet('ENDED'))
    if (sid === this.world.leader && healthyServer(this.world) !== null)
      this.set({ misjudged: 'early expiry' })
  }

  /** Proposes a transaction. `result` is the packet that its commit sends to the client's server. */
  private order(leader: Sid, result: Packet): void {
    this.update(leader, { log: [...this.server(leader).log, result] })
  }

  private commit(leader: Sid): void {
    const [result, ...log] = this.server(leader).log as [Packet, ...Packet[]]
    this.update(leader, { log })
    if (result.type === 'ENDED') {
      this.set({ hasEnded: true, deadFor: restarted(this.world.deadFor) })
      this.stepSession(leader, { type: 'ENDED' })
    }
    const sid = this.world.connection?.sid
    if (sid === leader || (sid !== undefined && this.server(sid).leader === leader))
      this.send(sid, 'down', result)
  }

  // The network

  /** A leader's packets to itself arrive at once. */
  private send(sid: Sid, way: 'down' | 'up', sent: Packet): void {
    const server = this.server(sid)
    if (isLeading(server)) this.receive(sid, sent)
    else if (server.leader !== null) this.update(sid, { [way]: [...server[way], sent] })
  }

  private deliver(sid: Sid, way: 'down' | 'up'): void {
    const [first, ...rest] = this.server(sid)[way]
    this.update(sid, { [way]: rest })
    this.receive(sid, first!)
  }

  /**
   * Handles a packet between `follower` and its leader, in either direction. For a client of the leader itself, the leader is
   * both the sender and the receiver.
   */
  private receive(follower: Sid, { type, isCurrent }: Packet): void {
    const leader = this.server(follower).leader ?? follower
    switch (type) {
      case 'PING':
        return this.stepServer(follower, { type })
      case 'REPORT':
        return this.stepServer(leader, { type })
      case 'REVALIDATE':
      case 'WRITE':
        return this.stepServer(
          leader,
          { type, from: follower, isAlive: isAlive(this.server(leader).session) },
          { from: follower, isCurrent },
        )
      case 'SYNC':
        if (!isCurrent) return
        // SERVICE-33: a sync waits for the outstanding transactions. Without any, it needs no quorum.
        if (this.server(leader).log.length > 0) return this.order(leader, reply('ANSWER'))
        return this.send(follower, 'down', reply('ANSWER'))
      case 'CONFIRMED':
      case 'DENIED':
        return this.stepServer(follower, { type: 'REVALIDATED', isAlive: type === 'CONFIRMED' })
      case 'ANSWER':
        return this.answer(type)
      case 'ERROR':
      case 'ENDED':
        return this.disconnect() // SESSION-34, SESSION-52
    }
  }

  // Time and roles

  private passTime(): void {
    const { deadFor, hasEnded, leader, cut } = this.world
    // SESSION-57 limits the time that it may take to expire a dead client's session. That time runs only while the leader has
    // a quorum and no follower is cut off, because a late report from such a follower could restart the session's timeout.
    const isUndisturbed = hasQuorum(this.world, leader) && (cut === null || this.server(cut).leader === null)
    if (deadFor !== null && !hasEnded) this.set({ deadFor: isUndisturbed ? deadFor + 1 : 0 })
    this.stepClient('HALF_TICK')
    for (const sid of sids) this.passTimeAt(sid)
    for (const sid of sids) if (this.server(sid).leader !== null) this.ping(sid)
  }

  /** Ages a server's packets and its session. The ages are clamped, so that the number of states stays finite. */
  private passTimeAt(sid: Sid): void {
    const { delay } = this.timing
    const { down, up, session } = this.server(sid)
    const older = (packets: readonly Packet[]) =>
      packets.map((each) => ({ ...each, age: Math.min(delay, each.age + 1) }))
    this.update(sid, { down: older(down), up: older(up) })
    if (session !== null && isAlive(session)) this.update(sid, { session: aged(session) })
    for (const connection of sids)
      if (connection !== sid && !isLinked(this.world, connection))
        this.stepSession(sid, { type: 'LEARNER_SILENT', connection })
    this.stepSession(sid, latestExpiry)
    this.stepServer(sid, { type: 'HALF_TICK', hearsQuorum: hasQuorum(this.world, sid) })
  }

  /**
   * BROADCAST-59: the leader pings a follower. A delay matters only on the client's server, so other followers receive their
   * PING at once.
   */
  private ping(sid: Sid): void {
    const { down } = this.server(sid)
    const isCut = !isLinked(this.world, sid)
    // The PINGs that a partition holds back would all arrive together, so it is enough to queue one.
    if (isCut && down.at(-1)?.type === 'PING') return
    if (isCut || sid === this.world.connection?.sid) this.send(sid, 'down', packet('PING'))
    else this.receive(sid, packet('PING'))
  }

  private closeConnections(sid: Sid): void {
    const unlinked = { leader: null, down: [], up: [] }
    if (this.world.connection?.sid === sid) this.disconnect()
    if (sid === this.world.leader) this.set({ orphan: this.inherited() })
    this.update(sid, { session: null, log: [], ...unlinked })
    for (const follower of sids.filter((each) => this.server(each).leader === sid))
      if (isLinked(this.world, follower)) this.stepServer(follower, { type: 'LEAVE' })
      else this.update(follower, unlinked)
  }

  /** The session as the next leader finds it: without its timers. */
  private inherited(): LeaderSession {
    const { leader, orphan } = this.world
    return { ...(this.server(leader).session ?? orphan!), expiresIn: 0, silent: 0 }
  }

  /** The servers that aren't cut off elect a leader. Uncommitted transactions are lost. */
  private elect(leader: Sid): void {
    const { cut, deadFor } = this.world
    const quorum = sids.filter((sid) => sid !== cut)
    for (const sid of quorum) this.stepServer(sid, { type: 'LEAVE' })
    this.update(leader, { session: this.inherited() })
    this.set({ leader, orphan: null, deadFor: restarted(deadFor) })
    this.stepServer(leader, { type: 'LEAD' })
    for (const sid of quorum) if (sid !== leader) this.follow(sid)
  }

  private follow(sid: Sid): void {
    this.update(sid, { leader: this.world.leader })
    this.stepServer(sid, { type: 'FOLLOW' })
  }

  private isInQuorum(sid: Sid): boolean {
    return isLinked(this.world, sid) || hasQuorum(this.world, sid)
  }

  private server(sid: Sid): LeaseServer {
    return serverOf(this.world, sid)
  }

  private update(sid: Sid, change: Partial<LeaseServer>): void {
    this.set({ servers: this.world.servers.with(sid - 1, { ...this.server(sid), ...change }) })
  }

  private set(change: Partial<LeaseWorld>): void {
    this.world = { ...this.world, ...change }
  }
}
