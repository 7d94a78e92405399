/**
 * One session on three servers, in discrete time: the state, and the steps that it allows. Time passes in half ticks, and every
 * timer is relative, so the states are finite. Broadcast is abstract: the leader has a log, which a quorum commits.
 * The model checks that a session never ends during its client's lease: the time for which the client assumes that it holds a
 * lock.
 */
import type { Sid } from '../../quorum/quorum.js'
import type { LeaseContext } from '../ensemble/lease-machine.js'
import type { SessionServerContext } from '../ensemble/session-server-machine.js'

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

/**
 * A packet between a follower and its leader. REPORT answers a PING, and says that the client was active. CONFIRMED or
 * DENIED answers REVALIDATE. ANSWER or ERROR is the result of SYNC or WRITE. ENDED is the commit of closeSession.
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
  /** The server that it follows; null once their connection has ended, even if it hasn't noticed. */
  readonly leader: Sid | null
  /** A follower's connection: the packets from its leader, and those to it. */
  readonly down: readonly Packet[]
  readonly up: readonly Packet[]
  /** A leader's session: the state of its machine, and the time until it is overdue. */
  readonly session: { readonly value: string; readonly expiresIn: number } | null
  /** A leader's outstanding transactions, as the packets that their commits send. */
  readonly log: readonly Packet[]
}

export interface Connection {
  readonly sid: Sid
  /** `waiting`: for the answer to a request. */
  readonly state: 'handshake' | 'open' | 'waiting'
  /** Whether its server has been in the quorum since the handshake was sent. */
  readonly isHealthy: boolean
}

export interface LeaseWorld {
  readonly client: MachineState<LeaseContext>
  readonly connection: Connection | null
  readonly servers: readonly LeaseServer[]
  /** The leader of the newest epoch. A deposed leader may not have noticed yet. */
  readonly leader: Sid
  /** The server that is cut off from the others. Clients still reach it. */
  readonly cut: Sid | null
  /** Whether `closeSession` is committed. */
  readonly hasEnded: boolean
  /** How long a leader with a quorum has had to expire the session of the dead client; null while the client lives. */
  readonly deadFor: number | null
  /** What a leader has decided wrongly, for the invariants. */
  readonly misjudged: 'early expiry' | 'stray write' | 'write after the end' | null
}

/** `down` and `up` deliver a follower's next packet from and to its leader. `die` stops the client, and `cut` partitions a server. */
export type LeaseStep =
  | { readonly kind: 'half tick' | 'keep alive' | 'disconnect' | 'die' | 'commit' | 'heal' }
  | {
      readonly kind: 'connect' | 'down' | 'up' | 'expire' | 'cut' | 'crash' | 'elect' | 'join'
      readonly sid: Sid
    }

export const serverOf = ({ servers }: LeaseWorld, sid: Sid): LeaseServer => servers[sid - 1]!

export const isLeading = ({ value }: LeaseServer): boolean => value.startsWith('leading')
export const isLooking = ({ value }: LeaseServer): boolean => value.startsWith('looking')

/** Whether packets travel between a follower and its leader. A cut holds them back until it heals. */
export function isLinked(world: LeaseWorld, sid: Sid): boolean {
  const { leader } = serverOf(world, sid)
  return leader !== null && world.cut !== sid && world.cut !== leader
}

/** Of three servers, a leader and one linked follower are a quorum. */
export const hasQuorum = (world: LeaseWorld, leader: Sid): boolean =>
  sids.some((sid) => serverOf(world, sid).leader === leader && isLinked(world, sid))

/** The server that has welcomed the client, if it has been in the quorum all the time. */
export const healthyServer = ({ connection }: LeaseWorld): Sid | null =>
  connection?.isHealthy && connection.state !== 'handshake' ? connection.sid : null

/** The enabled steps. Time passes only if no keep-alive (`isDue`), commit or delivery is due. */
export function possibleSteps(world: LeaseWorld, { delay }: Timing, isDue: boolean): readonly LeaseStep[] {
  const { connection, leader, cut, deadFor } = world
  const leaderHasQuorum = hasQuorum(world, leader)
  const isClientAlive = deadFor === null
  const canCommit = leaderHasQuorum && serverOf(world, leader).log.length > 0
  const isDeliveryDue = world.servers.some(
    ({ down, up }, index) =>
      isLinked(world, sids[index]!) && [...down, ...up].some(({ age }) => age >= delay),
  )
  // A fault of the third server alone changes nothing for the session.
  const matters = (sid: Sid) => sid === leader || sid === connection?.sid
  const stepIf = (kind: Exclude<LeaseStep, { sid: Sid }>['kind'], isPossible: boolean) =>
    isPossible ? [{ kind }] : []
  const stepsWhere = (
    kind: Extract<LeaseStep, { sid: Sid }>['kind'],
    can: (server: LeaseServer, sid: Sid) => boolean,
  ) => sids.filter((sid) => can(serverOf(world, sid), sid)).map((sid) => ({ kind, sid }))
  return [
    ...stepsWhere('connect', (server) => isClientAlive && connection === null && !isLooking(server)),
    ...stepIf('keep alive', isDue),
    ...stepsWhere('down', ({ down }, sid) => down.length > 0 && isLinked(world, sid)),
    ...stepsWhere('up', ({ up }, sid) => up.length > 0 && isLinked(world, sid)),
    ...stepIf('commit', canCommit),
    ...stepsWhere('expire', ({ session }) => session !== null),
    ...stepIf('half tick', !isDue && !canCommit && !isDeliveryDue),
    ...stepIf('disconnect', isClientAlive && connection !== null),
    // The client dies only right after a request (`quiet` is the time since then), when its session has the longest to
    // live.
    ...stepIf('die', isClientAlive && world.client.context.quiet === 0),
    ...stepsWhere('cut', (server, sid) => cut === null && matters(sid) && !isLooking(server)),
    ...stepIf('heal', cut !== null),
    ...stepsWhere('crash', (server, sid) => matters(sid) && !isLooking(server)),
    // An election ends all connections of the quorum, so the winner's name makes no difference.
    ...stepsWhere('elect', (_, sid) => !leaderHasQuorum && sid === sids.findLast((each) => each !== cut)),
    ...stepsWhere('join', (server, sid) => leaderHasQuorum && sid !== cut && isLooking(server)),
  ]
}
