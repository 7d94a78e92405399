/** CLIENT-19: authenticates a client with its server by SASL, on each connection anew. */
import { ErrorCode, type Bytes } from '../../../spec/vocabulary/index.js'
import type { SaslExchange, SaslStep } from '../../base/sasl/exchange.js'
import { type JuteReader, readResult } from '../../core/wire/index.js'
import type { Authentication } from '../client-host.js'

/** The xid of `sasl` requests. Those of other requests begin with 1 (CLIENT-37). */
export const saslXid = 0

export interface LoginHost {
  sendToken(token: Uint8Array): void
  /** The server knows who the client is. */
  proved(): void
  /** The server will not accept these credentials. */
  refused(why: string): void
  /** The exchange has failed, and may succeed with another server or later. */
  giveUp(why: string): void
}

export class ServerLogin {
  /** Whether requests have to wait: the client wants to authenticate, and hasn't on this connection. */
  isPending: boolean
  private exchange: SaslExchange | undefined
  /** Whether the client's side of the exchange is complete, and only the reply to its last token is missing. */
  private isConvinced = false

  constructor(
    private readonly authentication: Authentication | undefined,
    private readonly host: LoginHost,
  ) {
    this.isPending = authentication !== undefined
  }

  /** Starts the exchange in a microtask, so that the host is never called back during this call. */
  begin(server = 'a server'): void {
    const exchange = this.authentication!(server)
    this.exchange = exchange
    void Promise.resolve().then(() => this.advance(exchange, new Uint8Array(0)))
  }

  /** Abandons the exchange after a disconnection. Late results of the mechanism are ignored. */
  forget(): void {
    this.exchange = undefined
    this.isConvinced = false
    this.isPending = this.authentication !== undefined
  }

  /** Takes the server's reply. Its token is null where it has no mechanism, or the exchange has ended. */
  answered(err: number, reader: JuteReader): void {
    const { exchange, host } = this
    if (exchange === undefined) return
    if (err !== ErrorCode.Ok) return host.refused('the server refuses the SASL credentials')
    if (this.isConvinced) return this.end()
    const token = tokenIn(reader)
    if (token !== null) this.advance(exchange, token)
    else host.refused('the server has not accepted the SASL credentials: it may lack a mechanism')
  }

  private advance(exchange: SaslExchange, token: Uint8Array): void {
    const take = ({ token: next, identity }: SaslStep): void => {
      if (this.exchange !== exchange) return
      this.isConvinced = identity !== undefined
      if (next === null) this.end()
      else this.host.sendToken(next)
    }
    const fail = (error: unknown): void => {
      if (this.exchange !== exchange) return
      this.host.giveUp(`authentication failed: ${error instanceof Error ? error.message : String(error)}`)
    }
    try {
      const step = exchange.step(token)
      if (step instanceof Promise) void step.then(take, fail)
      else take(step)
    } catch (error) {
      fail(error)
    }
  }

  private end(): void {
    this.exchange = undefined
    this.isPending = false
    this.host.proved()
  }
}

function tokenIn(reader: JuteReader): Bytes | null {
  const result = readResult('sasl', reader)
  return result.op === 'sasl' ? result.token : null
}
