/** Answers the tokens of clients that authenticate by SASL. Rules SERVICE-35, AUTHENTICATION-20 to AUTHENTICATION-43. */
import { ErrorCode, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import { type SaslExchange, SaslError, type SaslStep } from '../../base/sasl/exchange.js'
import { demandedSchemes } from '../config/check-access.js'
import type { Client } from '../pipeline/session-order.js'
import type { ServerContext } from '../server-context.js'

/** Called when an asynchronous mechanism has finished. It runs `answer` and flushes the output, unless the connection has closed. */
export type SaslCallback = (connection: Client, answer: () => void) => void

type TokenRequest = Extract<Request, { op: 'sasl' }>

export class SaslRequests {
  /** AUTHENTICATION-24: each connection has one exchange. */
  private readonly exchanges = new WeakMap<Client, SaslExchange>()
  private readonly demandsSasl: boolean

  constructor(
    private readonly context: ServerContext,
    private readonly settled: SaslCallback,
    private readonly reply: (connection: Client, reply: Reply) => void,
  ) {
    this.demandsSasl = demandedSchemes(context.config)?.includes('sasl') === true
  }

  /**
   * Passes a client's token to its exchange, which may answer at once or by a promise. Without SASL, the answer is a null
   * token.
   */
  take(connection: Client, xid: number, request: TokenRequest): void {
    const mechanism = this.context.parts.sasl
    if (mechanism === undefined) {
      this.context.trace?.token(connection, xid, request, undefined)
      return this.answer(connection, xid, null) // AUTHENTICATION-21
    }
    const exchange = this.exchanges.get(connection) ?? mechanism()
    this.exchanges.set(connection, exchange)
    const proceed = (step: SaslStep) => this.proceed(connection, xid, request, step)
    const fail = (error: unknown) => this.fail(connection, xid, request, error)
    let step: SaslStep | Promise<SaslStep>
    try {
      step = exchange.step(request.token!)
    } catch (error) {
      return fail(error)
    }
    if (!(step instanceof Promise)) return proceed(step)
    // Later requests wait, or their permissions would be checked without the new identity.
    connection.input.awaitSasl() // AUTHENTICATION-22
    void step.then(
      (found) => this.settled(connection, () => proceed(found)),
      (error: unknown) => this.settled(connection, () => fail(error)),
    )
  }

  /** Sends the server's next token. A step has an `identity` once the exchange has succeeded. */
  private proceed(connection: Client, xid: number, request: TokenRequest, step: SaslStep): void {
    const { token, identity } = step
    this.context.trace?.token(connection, xid, request, step)
    if (identity !== undefined) {
      // AUTHENTICATION-23
      const isSuper = this.context.config.saslSuperUsers.includes(identity)
      const user = { scheme: 'sasl', id: identity }
      connection.credentials.take(isSuper ? [user, { scheme: 'super', id: '' }] : [user])
    }
    this.answer(connection, xid, token)
  }

  private fail(connection: Client, xid: number, request: TokenRequest, error: unknown): void {
    const { config, parts, stats, trace } = this.context
    const { peer } = connection
    if (!(error instanceof SaslError)) parts.logger.error({ peer, err: error }, 'SASL mechanism failed')
    trace?.token(connection, xid, request, 'failed')
    stats.countAuthFailure()
    const isKept = config.allowSaslFailedClients && !this.demandsSasl
    const why = error instanceof SaslError ? error.message : 'the mechanism failed'
    const end = isKept ? 'it continues without, as allowSaslFailedClients says' : 'connection closed'
    this.context.warn('sasl', connection.logFields, `authentication by SASL failed: ${why}; ${end}`) // AUTHENTICATION-43
    if (isKept) return this.answer(connection, xid, null) // AUTHENTICATION-41
    // AUTHENTICATION-40, AUTHENTICATION-42
    const err = this.demandsSasl ? ErrorCode.SessionClosedRequireSaslAuth : ErrorCode.AuthFailed
    this.reply(connection, { xid, zxid: 0n, err })
    connection.step({ type: 'FINISH' })
  }

  private answer(connection: Client, xid: number, token: Uint8Array | null): void {
    this.reply(connection, { xid, zxid: 0n, err: ErrorCode.Ok, result: { op: 'sasl', token } }) // WIRE-55
  }
}
