/**
 * Decodes a request and routes it by its kind. Reads go to `Replies`, writes and `sync` to the `Replication`, and `auth`
 * and `sasl` change the connection's identities.
 *
 * Clients expect replies in the order of their requests, even errors. So each session has a queue, `order`, of its
 * unanswered requests, which `isClear` when empty. There are two ways into it:
 * - `replies.answer` is for a request that this server can answer alone. It waits only if earlier ones are queued.
 * - `order.replicate` sends nothing. It holds a request's place until the replication reports its result.
 *
 * The event FINISH closes a connection after its last reply. Replies about the connection itself have the zxid 0 or -1, as
 * in Apache.
 */
import { ErrorCode, OpCode, Xid, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import {
  JuteReader,
  MarshallingError,
  NullPathError,
  readRequest,
  requestNames,
} from '../../core/wire/index.js'
import { asksForEphemeral } from '../../core/tree/create-modes.js'
import { demandedSchemes } from '../config/check-access.js'
import { entryOverhead } from '../limits.js'
import { isHot } from '../pipeline/hot-reads.js'
import type { Client, PendingRequest } from '../pipeline/session-order.js'
import type { ServerContext, ServerParts } from '../server-context.js'
import { checkEnsembleName } from './authenticate.js'
import { malformedOutcome, type MalformedOutcome } from './outcome.js'
import type { Replies } from './replies.js'
import { behaviourOf } from '../config/config.js'
import { Kind, kindOf } from './request-kinds.js'
import { SaslRequests, type SaslCallback } from './sasl-requests.js'

const noBytes = Buffer.alloc(0)

/** WIRE-80: clients repeat none of these after an error. */
const neverThrottled: ReadonlySet<number> = new Set([
  OpCode.ping,
  OpCode.closeSession,
  OpCode.auth,
  OpCode.sasl,
])

export class RequestDispatch {
  private readonly parts: ServerParts
  private readonly reader = new JuteReader(Buffer.alloc(0))
  private readonly sasl: SaslRequests
  /** The schemes of which a client must prove one; undefined for none. */
  private readonly enforced: readonly string[] | undefined
  /** WIRE-54: whether a `check` outside of a multi counts as an unknown request. */
  private readonly refusesCheck: boolean

  constructor(
    private readonly context: ServerContext,
    private readonly replies: Replies,
    settled: SaslCallback,
  ) {
    this.parts = context.parts
    this.enforced = demandedSchemes(context.config)
    this.refusesCheck = behaviourOf(context.config).refusesCheck
    this.sasl = new SaslRequests(context, settled, (connection, reply) =>
      this.replies.answer(this.ready(connection, OpCode.sasl, reply)),
    )
  }

  /** Dispatches the request in a frame. @param weight the memory that it holds while it is in progress */
  dispatch(connection: Client, bytes: Buffer, start: number, end: number, weight: number): void {
    const reader = this.reader.reset(bytes, start, end)
    const xid = reader.int()
    const type = reader.int()
    const order = connection.session.order!
    const kind = type === OpCode.check && this.refusesCheck ? Kind.unknown : kindOf(type)
    if (this.isUnauthenticated(connection, kind)) return this.rejectUnauthenticated(connection, xid, type)
    const isWrite = kind === Kind.write && type !== OpCode.closeSession
    if (this.parts.isReadOnly === true && (isWrite || type === OpCode.sync))
      return this.rejectReadOnly(connection, xid, type)
    switch (kind) {
      case Kind.read: {
        if (isHot(type) && order.isClear && this.context.trace === undefined) {
          return this.answerHot(connection, xid, type)
        }
        const pending = this.decodePending(connection, xid, type, end - start, weight)
        // A `sync` has the kind of a read. `replication.sync` starts it, and returns true if it is complete at once.
        const awaitsSync = pending.isSync && !this.parts.replication.sync(pending)
        if (awaitsSync) order.replicate(pending)
        else this.replies.answer(pending)
        return
      }
      case Kind.write: {
        const pending = this.decodePending(connection, xid, type, end - start, weight)
        // As in Apache, most malformed writes are proposed too, as error transactions. A few kinds fail without one.
        const failsWithoutZxid = pending.malformed?.takesZxid === false
        if (failsWithoutZxid || this.tryCloseLocalSession(pending)) this.replies.answer(pending)
        else this.propose(pending)
        if (type === OpCode.closeSession) connection.input.leave() // SESSION-63, WIRE-70
        return
      }
      case Kind.auth:
        return this.authenticate(connection, xid)
      case Kind.sasl:
        return this.dispatchSasl(connection, xid)
      default:
        this.context.trace?.request(connection, xid, type, undefined)
        this.context.warn(
          'unknown',
          { ...connection.logFields, type },
          `request of unknown type ${type}; connection closed`,
        )
        this.replies.answer(this.ready(connection, type, { xid, zxid: -1n, err: ErrorCode.Unimplemented })) // SERVICE-34, WIRE-41
        connection.step({ type: 'FINISH' })
    }
  }

  private propose(pending: PendingRequest): void {
    const { replication, sessions } = this.parts
    pending.order.replicate(pending)
    if (sessions.local !== undefined && asksForEphemeral(pending.request))
      upgradeLocalSession(pending, this.parts, this.context.now())
    replication.propose(pending)
  }

  private isUnauthenticated(connection: Client, kind: Kind): boolean {
    const { enforced } = this
    if (enforced === undefined || kind === Kind.auth || kind === Kind.sasl) return false
    return !connection.identities.some(({ scheme }) => enforced.includes(scheme))
  }

  /** WIRE-58: the client has not authenticated as this server requires. */
  private rejectUnauthenticated(connection: Client, xid: number, type: number): void {
    this.context.trace?.request(connection, xid, type, undefined)
    this.context.warn(
      'unproved',
      connection.logFields,
      `client has not authenticated by ${this.enforced!.join(' or ')}, which this server demands; connection closed`,
    )
    const err = ErrorCode.SessionClosedRequireSaslAuth
    this.replies.answer(this.ready(connection, type, { xid, zxid: 0n, err }))
    connection.step({ type: 'FINISH' })
  }

  /** WIRE-80: rejects a request that has waited too long. @returns whether requests of its kind can be rejected */
  rejectThrottled(connection: Client, frame: Buffer): boolean {
    const reader = this.reader.reset(frame, 0, frame.length)
    const xid = reader.int()
    const type = reader.int()
    if (neverThrottled.has(type)) return false
    const reply = { xid, zxid: this.parts.state.lastZxid, err: ErrorCode.ThrottledOp }
    this.context.trace?.request(connection, xid, type, undefined)
    this.replies.answer(this.ready(connection, type, reply))
    return true
  }

  /** SERVICE-82: a read-only server rejects what needs a quorum, whatever the record. */
  private rejectReadOnly(connection: Client, xid: number, type: number): void {
    const reply = { xid, zxid: this.parts.state.lastZxid, err: ErrorCode.NotReadOnly }
    this.context.trace?.request(connection, xid, type, undefined)
    this.replies.answer(this.ready(connection, type, reply))
  }

  /**
   * SESSION-94: executes a `closeSession` of a local session. Only this server knows such a session, so no transaction is
   * needed.
   * @returns false, without any effect, for any other request or session
   */
  private tryCloseLocalSession({ type, sessionId }: PendingRequest): boolean {
    return type === OpCode.closeSession && this.parts.sessions.closeLocal(sessionId)
  }

  /** The fast path for `getData` and `exists`, if no earlier request of the session is unanswered. */
  private answerHot(connection: Client, xid: number, type: number): void {
    try {
      this.replies.answerHot(connection, xid, type, this.reader)
    } catch (error) {
      if (!(error instanceof MarshallingError)) throw error
      this.logMalformed(connection, type, error)
      const reply = { xid, zxid: this.parts.state.lastZxid, err: ErrorCode.MarshallingError }
      this.replies.answer(this.ready(connection, type, reply))
    }
  }

  /**
   * Decodes a request's record. An invalid record gets an error as its reply. The request counts as in progress from here
   * on. A learner also keeps its bytes, to forward them.
   */
  private decodePending(
    connection: Client,
    xid: number,
    type: number,
    size: number,
    weight: number,
  ): PendingRequest {
    const isForwarded = !this.parts.replication.leads && (kindOf(type) === Kind.write || type === OpCode.sync)
    const record = isForwarded ? this.reader.copyRest() : noBytes
    let request: Request | undefined
    let malformed: MalformedOutcome | undefined
    let isPathNull = false
    try {
      request = readRequest(requestNames.get(type)!, this.reader)
    } catch (error) {
      if (!(error instanceof MarshallingError)) throw error
      isPathNull = error instanceof NullPathError
      malformed = malformedOutcome(type, isPathNull)
      this.logMalformed(connection, type, error)
    }
    this.context.trace?.request(connection, xid, type, request, isPathNull)
    return this.context.throttle.begin({
      connection,
      order: connection.session.order!,
      sessionId: connection.session.id,
      xid: type === OpCode.ping ? Xid.ping : xid, // SERVICE-32, WIRE-32
      type,
      size,
      weight,
      arrived: this.context.now(),
      identities: connection.identities,
      record,
      request,
      malformed,
      ready: undefined,
      isSync: request?.op === 'sync',
      isReplicating: false,
      transaction: undefined,
    })
  }

  private logMalformed(connection: Client, type: number, error: MarshallingError): void {
    this.context.warn(
      'malformed',
      connection.logFields,
      `malformed ${requestNames.get(type)!} request: ${error.message}`,
    )
  }

  /** Wraps a reply that is already known, so that it can wait behind the session's earlier requests. */
  private ready(connection: Client, type: number, reply: Reply): PendingRequest {
    return this.context.throttle.begin({
      connection,
      order: connection.session.order!,
      sessionId: connection.session.id,
      xid: reply.xid,
      type,
      size: 0,
      weight: entryOverhead,
      arrived: this.context.now(),
      identities: [],
      record: noBytes,
      request: undefined,
      malformed: undefined,
      ready: reply,
      isSync: false,
      isReplicating: false,
      transaction: undefined,
    })
  }

  private dispatchSasl(connection: Client, xid: number): void {
    const request = readRequest('sasl', this.reader)
    if (request.op !== 'sasl') return
    if (request.token === null) throw this.reader.error('a token', 'null') // WIRE-43
    this.sasl.take(connection, xid, request)
  }

  /** Takes effect for later requests; the reply keeps its place. A failure closes the connection. */
  private authenticate(connection: Client, xid: number): void {
    // SERVICE-13, SERVICE-37, WIRE-57
    const request = readRequest('auth', this.reader)
    this.context.trace?.request(connection, xid, OpCode.auth, request)
    if (request.op !== 'auth') return
    const { scheme, auth } = request
    const proved = this.parts.state.authenticate(scheme, auth, connection.credentials.current)
    const { config, metrics } = this.context
    if (scheme === 'ensemble' && config.hasEnsembleScheme) {
      const outcome = checkEnsembleName(auth, config.ensembleNames)
      metrics.ensembleChecks[outcome].value++
      if (outcome === 'failed') return this.rejectOtherEnsemble(connection)
    }
    const reply: Reply =
      proved === undefined
        ? { xid, zxid: 0n, err: ErrorCode.AuthFailed }
        : { xid, zxid: 0n, err: ErrorCode.Ok, result: { op: 'auth' } }
    const pending = this.ready(connection, OpCode.auth, reply)
    const isProved = connection.credentials.take(proved)
    this.replies.answer(pending)
    if (isProved) return
    this.context.stats.countAuthFailure()
    this.context.warn(
      'auth',
      { ...connection.logFields, scheme },
      `authentication failed (scheme ${scheme}); connection closed`,
    )
    connection.step({ type: 'FINISH' })
  }

  /** ACL-35: AuthFailed would end the client, which should try another server. */
  private rejectOtherEnsemble(connection: Client): void {
    this.context.warn(
      'auth',
      connection.logFields,
      'the client expects another ensemble than ensembleAuthName; connection closed',
    )
    connection.step({ type: 'FINISH' })
  }
}

/**
 * Makes a local session global before it creates an ephemeral znode (SESSION-96), or fails the write if upgrades are
 * disabled (SESSION-97). A local session ends without a transaction, so nothing would delete its znode.
 */
function upgradeLocalSession(
  pending: PendingRequest,
  { config, replication, sessions }: Pick<ServerParts, 'config' | 'replication' | 'sessions'>,
  now: number,
): void {
  const { sessionId, connection } = pending
  if (!config.localSessionsUpgradingEnabled) {
    // The caller still proposes the write. Its session isn't global, so it becomes an error transaction, and the client is
    // answered with `localErr`.
    if (sessions.local!.has(sessionId)) pending.localErr = ErrorCode.EphemeralOnLocalSession
    return
  }
  const timeout = sessions.makeGlobal(sessionId, now)
  if (timeout === undefined) return // it is no open local session
  // Its client may have reconnected with another timeout (SESSION-26).
  sessions.touch(sessionId, connection.session.timeout, now)
  replication.proposeGlobal!(sessionId, timeout)
}
