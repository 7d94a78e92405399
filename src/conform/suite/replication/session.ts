/** A session of a replication test, on the server and in the model. Like a client library, it pings and reconnects. */
import {
  type ConnectResponse,
  ErrorCode,
  type Reply,
  type Request,
} from '../../../../spec/vocabulary/index.js'
import type { Client, Hello } from '../../../client/recording-client.js'
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import { formatError } from '../../../compare/traces/format-event.js'
import { askWithin, NoAnswer, noAnswerOf } from '../ask-within.js'
import { DeviationError } from '../oracle/deviation.js'
import type { CaseRunOptions } from '../run/run-steps.js'
import { startLimit } from '../suite-sessions.js'
import type { Feature } from '../target/target.js'
import { waitUntil } from '../wait-until.js'
import { withLimit } from '../with-limit.js'
import type { Model } from './model.js'
import { authentication } from './workload.js'

export interface ReplicationOptions extends CaseRunOptions {
  /** Starts servers without a write. Returns whether they report a leader. */
  readonly startIdle: (servers: readonly number[]) => Promise<boolean>
  readonly offers: (feature: Feature) => boolean
}

const undecided: readonly number[] = [
  ErrorCode.ConnectionLoss,
  ErrorCode.OperationTimeout,
  ErrorCode.SystemError,
  ErrorCode.SessionExpired,
  ErrorCode.SessionMoved,
]

/** Some servers report a lost leader by an error. Like a closed connection, it leaves the request's effect open. */
export const isDecided = (reply: Reply | undefined): reply is Reply =>
  reply !== undefined && !undecided.includes(reply.err)

export class Session {
  client: Client | undefined
  server = 0
  /** Its connection in the model. */
  connection = 0
  /** The answer to its first handshake. */
  granted: ConnectResponse | undefined
  /** It has expired after a long time without service, which is no mistake. */
  isLate = false
  private lastAnswer = 0
  /** The longest time without an answer since its last write, in milliseconds. */
  private maxGap = 0
  private isPinging = false

  /** @param home the server that it uses whenever that one serves */
  constructor(
    readonly name: string,
    readonly home: number,
    private readonly timeOut: number,
    private readonly model: Model,
    private readonly options: ReplicationOptions,
  ) {}

  /** Writes through a server, which has then applied all earlier writes (SERVICE-25). Keeps a connection that still works. */
  async settleOn(server: number): Promise<void> {
    const limit = (startLimit / 2) * this.options.replyTimeout
    if (server !== this.server) this.drop()
    this.server = server
    if (await waitUntil(() => this.tryToWrite(), limit, 50)) return
    const why = `server ${server} commits no write of ${this.name} within ${limit / 1000} s`
    throw new DeviationError(
      'SERVICE-27',
      'member-does-not-serve',
      why,
      [],
      'a member does not serve after a failover',
    )
  }

  /** Throws {@link NoAnswer}. */
  readonly ask = async (request: Request): Promise<Reply> => {
    const reply = await askWithin(this.client!, request, this.options.replyTimeout)
    if (!undecided.includes(reply.err)) return reply
    throw new NoAnswer('SERVICE-12', 'undecided', `${request.op} returns ${formatError(reply.err)}`)
  }

  /** Other cases test the reply to `closeSession`. */
  async close(): Promise<void> {
    this.isPinging = false
    this.model.call(this.connection, { op: 'closeSession' })
    const wasOpen = !this.client!.isClosed
    await this.ask({ op: 'closeSession' }).catch((error: unknown) => {
      if (!wasOpen || !noAnswerOf(error).isClosed) throw error
    })
    this.drop()
  }

  keepAlive(): void {
    if (this.isPinging) this.client?.request(this.options.keepAlive).then(this.noteAnswer, () => {})
  }

  drop(): void {
    this.isPinging = false
    this.client?.destroy()
    this.client = undefined
  }

  /** Whether a server accepts the session, which has ended. */
  async isAcceptedBy(server: number): Promise<boolean> {
    const response = await this.greet(server, this.credentials)
    const isWelcome = response?.sessionId === this.granted!.sessionId && response.timeOut > 0
    const reply = isWelcome ? await this.attempt(this.client!.request(this.options.probe)) : undefined
    this.drop()
    return isDecided(reply)
  }

  private get credentials(): Hello {
    return this.granted === undefined
      ? {}
      : { sessionId: this.granted.sessionId, passwd: this.granted.passwd }
  }

  /** A member without a leader may never answer, so one attempt gets only a part of the time. */
  private attempt<T>(answer: Promise<T>): Promise<T | undefined> {
    return withLimit(answer, Math.max(1000, this.options.replyTimeout / 5)).catch(() => undefined)
  }

  private async tryToWrite(): Promise<true | undefined> {
    const write: Request = { op: 'setData', path: this.options.root, data: new Uint8Array(), version: -1 }
    const isConnected = this.client?.isClosed === false || (await this.connect())
    const reply = isConnected && this.client ? await this.attempt(this.client.request(write)) : undefined
    if (reply?.err !== ErrorCode.Ok) return void this.drop()
    this.noteAnswer()
    this.maxGap = 0
    return true
  }

  private async greet(server: number, hello: Hello): Promise<ConnectResponse | undefined> {
    this.drop()
    this.client = await this.options.open(server).catch(() => undefined)
    return this.client && this.attempt(this.client.greet({ timeOut: this.timeOut, ...hello }))
  }

  private async connect(): Promise<boolean> {
    const { canResume, sessionIds, offers } = this.options
    if (!canResume) this.granted = undefined
    const response = await this.greet(this.server, this.credentials)
    if (response === undefined) return false
    if (response.timeOut <= 0 && this.granted !== undefined) throw this.explainRefusal()
    if (response.timeOut <= 0 || response.sessionId === 0n) return false
    if (this.granted === undefined) sessionIds.add(response.sessionId)
    this.granted ??= response
    this.connection = this.model.connect(this.granted)
    this.isPinging = true
    if (!offers('auth')) return true
    const auth = parseRequest(authentication)
    this.model.call(this.connection, auth)
    return isDecided(this.client && (await this.attempt(this.client.request(auth))))
  }

  private explainRefusal(): DeviationError {
    this.noteAnswer()
    // A follower reports its clients' pings with a delay.
    this.isLate = this.maxGap > this.granted!.timeOut - this.options.tickTime
    const why = `server ${this.server} refuses the session of ${this.name}, which was silent for ${Math.round(this.maxGap)} ms at most`
    const allowed = `it lasts for ${this.granted!.timeOut} ms`
    return new DeviationError(
      'SERVICE-51',
      `member-lacks ${this.name.startsWith('idle') ? 'idle-session' : 'session'}`,
      why,
      [allowed],
      'a living session is lost in a failover',
    )
  }

  private readonly noteAnswer = (): void => {
    const now = performance.now()
    this.maxGap = Math.max(this.maxGap, now - this.lastAnswer)
    this.lastAnswer = now
  }
}
