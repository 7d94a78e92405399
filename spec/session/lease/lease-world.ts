/**
 * This file defines the state and the possible actions of a model of one session on three servers. Time passes in half ticks,
 * and every timer is relative to the present, so the number of states is finite. Broadcast is simplified to a log on the
 * leader, which a quorum commits. The model checks that a session never ends during its client's lease, which is the time for
 * which the client assumes that it holds a lock.
 */
import type { Sid } from '../../quorum/quorum.js'
import type { LeaseContext, LeaseEvent } from '../ensemble/lease-machine.js'
import type { SessionServerContext, SessionServerEvent } from '../ensemble/session-server-machine.js'

export const sids: readonly Sid[] = [1, 2, 3]

/** The session's timeout and the ensemble's limits, in half ticks. */
export interface Timing {
  readonly timeout: number
  readonly syncLimit: number
  /** The longest delay of a packet between two servers that are not cut off. */
  readonly delay: number
}

export interface MachineState<Context> {
  readonly value: string
  readonly context: Context
}

/** A machine as a function. The result is null if it ignores the event. */
export type StepMachine<Context, Event> = (
  value: string,
  context: Context,
  event: Event,
) => (MachineState<Context> & { readonly transition: Taken }) | null

export interface Taken {
  readonly actions: readonly string[]
  readonly rules: readonly string[]
}

/** The state of the machine `session`. */
export interface LeaderSession {
  readonly value: string
  /** In milliseconds. */
  readonly timeOut: number
  /** A connection has the number of its server. */
  readonly connection: Sid | null
  /** The time until the session is overdue, and the time since its last touch. */
  readonly expiresIn: number
  readonly silent: number
}

/**
 * A packet between a follower and its leader. REPORT is the response to a PING, and says that the client was active.
 * CONFIRMED and DENIED are responses to REVALIDATE. ANSWER and ERROR are results of SYNC or WRITE. ENDED is the commit of
 * closeSession.
 */
export interface Packet {
  readonly type:
    | 'PING'
    | 'REPORT'
    | 'REVALIDATE'
    | 'CONFIRMED'
    | 'DENIED'
    | 'SYNC'
    | 'WRITE'
    | 'ANSWER'
    | 'ERROR'
    | 'ENDED'
  /** Whether it belongs to the client's present connection. */
  readonly isCurrent: boolean
  /** Half ticks since the packet was sent. */
  readonly age: number
}

export interface LeaseServer extends MachineState<SessionServerContext> {
  /** The leader that this server follows. It is null once their connection has ended, even if this server hasn't noticed yet. */
  readonly leader: Sid | null
  /** A follower's connection: the packets from its leader, and those to it. */
  readonly down: readonly Packet[]
  readonly up: readonly Packet[]
  /** Only a leader has the session. */
  readonly session: LeaderSession | null
  /** A leader's outstanding transactions, as the packets that their commits send. */
  readonly log: readonly Packet[]
}

/** A message between the client and its server. */
export type Message = 'handshake' | 'read' | 'sync' | 'write' | 'WELCOME' | 'ANSWER'
export type Direction = 'request' | 'reply'

interface Connection {
  readonly sid: Sid
  /** `waiting`: for the answer to a request. */
  readonly state: 'handshake' | 'open' | 'waiting'
  /**
   * Whether the connection's server has been in the quorum since the handshake was sent, and the connection has never
   * stalled.
   */
  readonly isHealthy: boolean
  /** The message that the link holds back, for any time. */
  readonly stalled: Message | null
}

export interface LeaseWorld {
  readonly client: MachineState<LeaseContext>
  readonly connection: Connection | null
  readonly servers: readonly LeaseServer[]
  /** The leader of the newest epoch. A deposed leader may not have noticed yet. */
  readonly leader: Sid
  /** The server that is cut off from the others. Clients still reach it. */
  readonly cut: Sid | null
  /** Holds the session's state between the time when one leader steps down and the next leader takes over. */
  readonly orphan: LeaderSession | null
  /** The names of the session's invariants that the last step has violated. */
  readonly violated: readonly string[]
  /** Whether `closeSession` is committed. */
  readonly hasEnded: boolean
  /** How much time a leader with a quorum has had to expire the dead client's session. It is null while the client is alive. */
  readonly deadFor: number | null
  /** What a leader has decided wrongly, for the invariants. */
  readonly misjudged: 'early expiry' | 'stray write' | 'write after the end' | null
}

/**
 * An action of the model. `down` delivers the next packet from the leader to a follower, and `up` the next packet in the
 * other direction. `die` stops the client, and `cut` partitions a server. Messages between the client and its server arrive
 * at once, unless `stalls` holds back the first message in the given direction. `arrive` delivers that message later.
 */
export type LeaseStep = { readonly stalls?: Direction } & (
  | { readonly kind: 'half tick' | 'keep alive' | 'disconnect' | 'die' | 'commit' | 'heal' }
  | { readonly kind: 'acquire' | 'release' | 'arrive' }
  | {
      readonly kind: 'connect' | 'down' | 'up' | 'expire' | 'cut' | 'crash' | 'elect' | 'join'
      readonly sid: Sid
    }
)

export const serverOf = ({ servers }: LeaseWorld, sid: Sid): LeaseServer => servers[sid - 1]!

export const isLeading = ({ session }: LeaseServer): boolean => session !== null

/** Whether packets can travel between a follower and its leader. A partition holds them back until it heals. */
export function isLinked(world: LeaseWorld, sid: Sid): boolean {
  const { leader } = serverOf(world, sid)
  return leader !== null && world.cut !== sid && world.cut !== leader
}

/** Of three servers, a leader and one linked follower are a quorum. */
export const hasQuorum = (world: LeaseWorld, leader: Sid): boolean =>
  sids.some((sid) => serverOf(world, sid).leader === leader && isLinked(world, sid))

/** Returns the server that has accepted the client's handshake, provided that it has been in the quorum the entire time. */
export const healthyServer = ({ connection }: LeaseWorld): Sid | null =>
  connection?.isHealthy && connection.state !== 'handshake' ? connection.sid : null

/** Whether a machine handles an event in its present state. */
export interface Handles {
  client(type: LeaseEvent['type']): boolean
  server(server: LeaseServer, event: SessionServerEvent): boolean
}

/** The enabled steps. Time passes only if no keep-alive, commit or delivery is due. */
export function possibleSteps(world: LeaseWorld, { delay }: Timing, handles: Handles): readonly LeaseStep[] {
  const { connection, leader, cut, deadFor } = world
  const leaderHasQuorum = hasQuorum(world, leader)
  const isClientAlive = deadFor === null
  const isDue = handles.client('KEEP_ALIVE')
  const canConnect = isClientAlive && connection === null && handles.client('CONNECT')
  const canCommit = leaderHasQuorum && serverOf(world, leader).log.length > 0
  const isDeliveryDue = world.servers.some(
    ({ down, up }, index) =>
      isLinked(world, sids[index]!) && [...down, ...up].some(({ age }) => age >= delay),
  )
  // Only the leader and the client's server fail, because a fault of another server alone doesn't affect the session.
  const canFail = (server: LeaseServer, sid: Sid) =>
    (sid === leader || sid === connection?.sid) && handles.server(server, { type: 'LEAVE' })
  const stepIf = (kind: Exclude<LeaseStep, { sid: Sid }>['kind'], isPossible: boolean) =>
    isPossible ? [{ kind }] : []
  const stepsWhere = (
    kind: Extract<LeaseStep, { sid: Sid }>['kind'],
    can: (server: LeaseServer, sid: Sid) => boolean,
  ) => sids.filter((sid) => can(serverOf(world, sid), sid)).map((sid) => ({ kind, sid }))
  return [
    ...stepsWhere(
      'connect',
      (server) => canConnect && handles.server(server, { type: 'HANDSHAKE', isAlive: true }),
    ),
    ...stepIf('keep alive', isDue),
    ...stepIf('acquire', handles.client('ACQUIRE')),
    ...stepIf('release', handles.client('RELEASE')),
    ...stepIf('arrive', connection !== null && connection.stalled !== null),
    ...stepsWhere('down', ({ down }, sid) => down.length > 0 && isLinked(world, sid)),
    ...stepsWhere('up', ({ up }, sid) => up.length > 0 && isLinked(world, sid)),
    ...stepIf('commit', canCommit),
    ...stepsWhere('expire', isLeading),
    ...stepIf('half tick', !isDue && !canCommit && !isDeliveryDue),
    ...stepIf('disconnect', isClientAlive && connection !== null),
    // The client dies only right after a request, because that is when its session has the longest time left. `quiet` is the
    // time since the last request.
    ...stepIf('die', isClientAlive && world.client.context.quiet === 0),
    ...stepsWhere('cut', (server, sid) => cut === null && canFail(server, sid)),
    ...stepIf('heal', cut !== null),
    ...stepsWhere('crash', canFail),
    // Only one winner is tried. An election ends all connections of the quorum, so it doesn't matter which server wins.
    ...stepsWhere('elect', (_, sid) => !leaderHasQuorum && sid === sids.findLast((each) => each !== cut)),
    ...stepsWhere(
      'join',
      (server, sid) => leaderHasQuorum && sid !== cut && handles.server(server, { type: 'FOLLOW' }),
    ),
  ]
}
