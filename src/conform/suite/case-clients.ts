/**
 * Manages the named clients of a conformance case: connects each to the server under test and to the reference model, and tracks
 * its session.
 *
 * A client `isIgnored` once its connection's outputs are no longer compared, as after a crash or a move of its session. It
 * `isSilent` if the case has stopped its pings, so that its session expires.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ConnectRequest, Zxid } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../client/recording-client.js'
import type { ConnectCommand } from './case.js'
import type { OwnRequests } from './target/own-requests.js'
import type { Pace } from './target/pace.js'
import type { Role } from './target/target.js'
import { CaseClient, isProbeXid, minPingInterval } from './case-client.js'
import { type Deviation, DeviationError, deviationOf } from './oracle/deviation.js'
import type { SessionIds } from './oracle/session-ids.js'
import { type ParallelSpec, placeOf } from './oracle/parallel-spec.js'
import { SkippedCase } from './scripted-cases.js'
import { endSession } from './suite-sessions.js'
import { withLimit } from './with-limit.js'
import { codeOf } from './oracle/failure-code.js'
import {
  type Credentials,
  deriveUnknownSession,
  deriveWrongPassword,
  noSession,
} from './wrong-credentials.js'

export interface CaseClientsOptions extends OwnRequests {
  /** Connects to a server, by its number in the case, from 1. */
  readonly open: (server: number) => Promise<Client>
  /** The number in the case of the server that has a role; undefined if none reports it. */
  readonly serverWith: (role: Role) => Promise<number | undefined>
  /** The target has several servers, whether the case names them or not. */
  readonly isEnsemble: boolean
  /** Whether a session can continue on a new connection. */
  readonly canResume: boolean
  /** Whether a server has kept its role, and has now applied all earlier writes. */
  readonly isServing: (server: number) => Promise<boolean>
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
  readonly pace: Pace
  readonly minSessionTimeout: number
  /** All session ids that the target has used since its data began. */
  readonly sessionIds: SessionIds
}

export class CaseClients {
  /** One for each connection, in the order of their creation. */
  readonly all: CaseClient[] = []
  /** What the suite couldn't observe, such as the cause of a closed handshake. */
  readonly unchecked: string[] = []
  private connections = 0
  /** The sessions that {@link noteLateSessions} has found, and whether a client could notice their end. */
  private readonly late = new Map<bigint, boolean>()
  /** Sessions by the client that created them. */
  private readonly sessions = new Map<string, Credentials>()
  private wrongPasswords = 0
  /** Every server has shown the case's znode. */
  private readonly initialZxid: Zxid

  constructor(
    private readonly spec: ParallelSpec,
    private readonly options: CaseClientsOptions,
  ) {
    this.initialZxid = spec.zxid
  }

  /** The last connection of a client. */
  latest(name: string): CaseClient | undefined {
    return this.all.findLast((each) => each.name === name)
  }

  async connect(to: ConnectCommand): Promise<void> {
    const server = to.role === undefined ? (to.server ?? 1) : await this.options.serverWith(to.role)
    if (server === undefined) throw new SkippedCase(lacksRole(to.role!))
    const tell = await this.connectOnTarget({ ...to, server })
    await tell()
  }

  async connectAll(all: readonly ConnectCommand[]): Promise<void> {
    for (let at = 0; at < all.length; at += maxHandshakes) {
      const batch = all.slice(at, at + maxHandshakes)
      // A session that is resumed can't wait.
      const writes = batch.filter(({ session }) => session === undefined).length
      await this.options.pace.sendBurst(writes, async () => {
        const connecting = batch.map((each) => this.connect(each))
        // After a failure, the case has to know all connections that it must close.
        await Promise.allSettled(connecting)
        await Promise.all(connecting)
      })
    }
  }

  /** Waits until a client has all messages that the case's writes so far have caused. */
  async receiveAll(each: CaseClient): Promise<void> {
    if (this.options.isEnsemble && !each.client.isClosed) await this.catchUp(each)
    await each.receiveAll()
  }

  /** A member has all writes if the spec has taken its last zxid from that member, or once it has answered a later write. */
  private async catchUp(each: CaseClient): Promise<void> {
    const { zxid } = this.spec
    const { isServing, replyTimeout } = this.options
    const isCurrent = ({ server, isIgnored, reached }: CaseClient) =>
      server === each.server && !isIgnored && reached >= zxid
    if (zxid === this.initialZxid || this.all.some(isCurrent)) return
    if (await isServing(each.server)) each.reached = zxid
    else await each.receiveAll()
    // The comparison of the outputs reports a lost connection.
    if (each.reached >= zxid || each.client.isClosed) return
    throw new DeviationError(
      'SERVICE-27',
      'server-lags',
      `the server of ${each.name} answers reads, but applies no write within ${replyTimeout / 1000} s`,
    )
  }

  /**
   * Records the sessions that may expire before their clients return, because a start or an election took longer than their timeouts.
   * Forgets those whose clients have returned.
   * @param isAbsent whether a client is not to come back
   */
  noteLateSessions(isAbsent: (name: string) => boolean = () => false): void {
    for (const each of this.all) {
      const { sessionId } = each.client
      const hasReturned =
        this.late.has(sessionId) &&
        this.latestOf(sessionId) === each &&
        !each.isIgnored &&
        !each.client.isClosed
      if (hasReturned || !this.spec.hasSession(sessionId)) this.late.delete(sessionId)
      else if (mayHaveExpired(each) && !isAbsent(each.name) && this.latestOf(sessionId) === each)
        this.late.set(
          sessionId,
          this.late.get(sessionId) === true || this.spec.ephemeralOf(sessionId) !== undefined,
        )
    }
  }

  /**
   * The clients of late sessions whose expiry could explain a failure: they had ephemerals, were resumed, or are meant to expire.
   */
  get lateClients(): readonly CaseClient[] {
    return [...this.late.keys()]
      .map((id) => this.latestOf(id))
      .filter(({ client, isSilent }) => isSilent || this.late.get(client.sessionId))
  }

  private latestOf(session: bigint): CaseClient {
    return this.all.findLast(({ client }) => client.sessionId === session)!
  }

  /** WIRE-36: the first frame of a client with bytes that the rules don't allow. */
  get wrongBytes(): Deviation | undefined {
    const found = this.all.find((each) => each.wrongBytes !== undefined)?.wrongBytes
    return found && deviationOf(found, undefined)
  }

  /** SERVICE-26: a new session is a write, which needs a quorum. */
  async connectWithoutQuorum({ server = 1, timeOut }: ConnectCommand): Promise<void> {
    const until = performance.now() + noQuorumTime
    while (performance.now() < until) {
      const client = await this.options.open(server).catch(() => undefined)
      const greeting = client?.greet({ timeOut }).catch(() => undefined)
      const response = greeting && (await withLimit(greeting, until - performance.now()))
      client?.destroy()
      if (response !== undefined && response.timeOut > 0)
        throw new DeviationError(
          'SERVICE-26',
          'session-without-quorum',
          'a session is created without a quorum',
          ['no handshake response, or a refused or closed connection'],
        )
      await sleep(50)
    }
  }

  /** Connects to the target. The returned function connects in the spec, which may have to apply earlier writes first. */
  async connectOnTarget({
    client: name,
    session,
    server = 1,
    ...wanted
  }: ConnectCommand): Promise<() => Promise<void>> {
    const asked = session === undefined ? undefined : this.findSession(session)
    const { id: sessionId, passwd } = asked ?? noSession
    const hello: ConnectRequest = {
      protocolVersion: 0,
      // `seen` is an offset from the newest zxid. With 0, the client sends the last zxid that it has really seen.
      lastZxidSeen: wanted.seen === 0n ? this.seenBy(asked?.id) : this.spec.zxid + wanted.seen,
      timeOut: chooseTimeout(wanted.timeOut, this.options.minSessionTimeout),
      sessionId,
      passwd: wanted.wrongPassword ? deriveWrongPassword(passwd, this.wrongPasswords++) : passwd,
      readOnly: false,
    }
    if (this.late.has(hello.sessionId)) this.late.set(hello.sessionId, true)
    const earlier = this.all.filter(({ client }) => !client.isClosed && client.sessionId === asked?.id)
    const previous = asked && this.spec.hasSession(asked.id) ? this.latestOf(asked.id) : undefined
    const { made, response } = await this.openConnection(name, server, hello, wanted.seen <= 0n)
    const isWelcome = response !== undefined && response.timeOut > 0
    // Hundreds of clients can return in one step, so a timeout can also pass after the step has begun.
    if (!isWelcome && previous !== undefined && mayHaveExpired(previous)) this.late.set(hello.sessionId, true)
    if (isWelcome && asked === undefined) {
      this.options.sessionIds.add(response.sessionId)
      this.sessions.set(name, { id: response.sessionId, passwd: response.passwd })
    }
    const left = earlier.find((each) => !each.isIgnored && each.server !== server)
    return async () => {
      this.spec.connect(made.id, hello, response, left?.id)
      if (isWelcome && wanted.wrongPassword && wanted.seen === 0n && !this.spec.isOpen(made.id))
        throw new DeviationError(
          'SERVICE-52',
          'stays-open',
          `${name} resumes a session with the password ${hex(hello.passwd)} instead of ${hex(passwd)}`,
          ['a refusal'],
          'a wrong password resumes a session',
        )
      if (isWelcome && left !== undefined) left.isIgnored = true
      // SESSION-44: a server closes the session's other connection.
      for (const each of earlier) if (each.isIgnored && each.server === server) await each.end(['SERVICE-53'])
    }
  }

  /** The name of a client without a session stands for a session that doesn't exist. */
  private findSession(name: string): Credentials {
    const [first = noSession] = this.sessions.values()
    return this.sessions.get(name) ?? deriveUnknownSession(first)
  }

  /** The last write that a session's client has seen, without pings. The spec may not have processed the latest replies yet. */
  private seenBy(session: bigint | undefined): Zxid {
    if (session === undefined) return 0n
    const own = this.all.filter(({ client }) => client.sessionId === session)
    const zxids = own.flatMap(({ client }) =>
      client.heard('reply').map(({ op, reply }) => (isProbeXid(reply.xid) ? 0n : placeOf(op, reply))),
    )
    return [this.spec.seenBy(session), ...zxids].reduce((one, other) => (one > other ? one : other))
  }

  /** Keeps the sessions alive by pings while `work` runs. */
  keepAliveDuring<T>(work: () => Promise<T>): Promise<T> {
    const pings = setInterval(() => {
      for (const each of this.all) if (!each.isSilent && !each.isIgnored) each.keepAlive()
    }, minPingInterval)
    return work().finally(() => clearInterval(pings))
  }

  /** Ends all sessions, whatever state they are in. */
  async end(): Promise<void> {
    const open = this.all.filter(({ client }) => !client.isClosed)
    await this.options.pace.sendBurst(open.length, () =>
      Promise.all(open.map(({ client }) => endSession(client, this.options.replyTimeout / 5))),
    )
  }

  /** Closes all connections at once. */
  drop(): void {
    for (const { client } of this.all) client.destroy()
  }

  /** Whether a server may lack a write that concerns a handshake: the client's last zxid (SESSION-47), a lost write, or its session's end. */
  private mayLag(server: number, { sessionId, lastZxidSeen }: ConnectRequest): boolean {
    if (sessionId !== 0n && (!this.spec.hasSession(sessionId) || this.latestOf(sessionId).isIgnored))
      return true
    const hasShown = (each: CaseClient) =>
      each.server === server && !each.isIgnored && each.reached >= lastZxidSeen
    return lastZxidSeen > 0n && !this.all.some(hasShown)
  }

  /**
   * Connects, and retries a closed handshake while an ensemble's server has no role, and once more if it may have lagged.
   * @param mayKnow false if the handshake claims a future zxid on purpose, so that closing it is correct
   */
  private async openConnection(name: string, server: number, hello: ConnectRequest, mayKnow: boolean) {
    const { replyTimeout, isEnsemble, isServing } = this.options
    const id = ++this.connections
    const mayWait = isEnsemble && mayKnow
    const began = performance.now()
    let mayLag = mayWait && this.mayLag(server, hello)
    const mayRetry = async (): Promise<boolean> => {
      if (!mayWait || performance.now() - began > replyTimeout) return false
      if (!(await isServing(server))) return true
      if (!mayLag) return false
      mayLag = false
      this.unchecked.push(`whether the server lagged when it closed the handshake of ${name}`)
      return true
    }
    for (;;) {
      const client = await this.options.open(server).catch(async (error: Error) => {
        if (!(await mayRetry()))
          throw new DeviationError(
            'SERVICE-10',
            `cannot-connect ${name} ${codeOf(error)}`,
            `${name} can't connect: ${error.message}`,
          )
      })
      if (client !== undefined) {
        const made = new CaseClient(id, name, client, server, replyTimeout, this.options)
        const response = await made.greet(hello).catch((error: Error) => {
          client.destroy() // no other client has seen it yet
          throw error
        })
        if (response !== undefined || !(await mayRetry())) {
          this.all.push(made)
          return { made, response }
        }
      }
      await sleep(20)
    }
  }
}

/** Whether a client has lost its connection, and so has been silent against its will for its whole timeout. */
const mayHaveExpired = ({ isIgnored, isSilent, silence, client }: CaseClient): boolean =>
  isIgnored && !isSilent && silence >= client.response!.timeOut

/** No client can keep a shorter session alive reliably. In milliseconds. */
const minUsableTimeout = 200

/** Cases ask for 1 ms to get the shortest session. A server without a usable minimum would grant that, so it is asked for 2 seconds. */
const chooseTimeout = (wanted: number, min: number): number =>
  Math.max(wanted, min) < minUsableTimeout ? 2000 : wanted

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')

export const lacksRole = (role: Role): string => `no server answers srvr with "Mode: ${role}"`

/** The number of concurrent handshakes. A listening socket may have a backlog of only 50. */
const maxHandshakes = 20

/** How long it is tried to get a session without a quorum, in milliseconds. */
const noQuorumTime = 3000

/** The defaults for a client without a `connect` line. */
export const newSession: Omit<ConnectCommand, 'client'> = {
  type: 'connect',
  timeOut: 10_000,
  wrongPassword: false,
  readOnly: false,
  seen: 0n,
}
