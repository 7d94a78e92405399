/** The interface of one side of a SASL handshake: it turns the peer's token into the next one to send. The caller does the I/O. */

/** What one side answers to a token. */
export interface SaslStep {
  /** To be sent to the other side; null: nothing. */
  readonly token: Uint8Array | null
  /** Ends a successful exchange: the user that the client has proved to be. */
  readonly identity?: string
}

/**
 * A client calls `step` first with an empty token, and sends what it returns. A server calls it with each token that arrives.
 * Rejects or throws {@link SaslError} when the exchange has failed; nothing follows then.
 */
export interface SaslExchange {
  step(token: Uint8Array): SaslStep | Promise<SaslStep>
}

/** Begins an exchange: one for each connection. */
export type SaslMechanism = () => SaslExchange

/** An exchange has failed. The message is for the log of the side that reports it, and has no password. */
export class SaslError extends Error {
  override readonly name = 'SaslError'
}

/** A server's side of an exchange, whose users get other names than the mechanism has for them. */
export class NamedExchange implements SaslExchange {
  /** `nameOf` throws a SaslError for a user who is refused. */
  constructor(
    private readonly exchange: SaslExchange,
    private readonly nameOf: (identity: string) => string,
  ) {}

  step(token: Uint8Array): SaslStep | Promise<SaslStep> {
    const step = this.exchange.step(token)
    return step instanceof Promise ? step.then(this.named) : this.named(step)
  }

  private readonly named = (step: SaslStep): SaslStep =>
    step.identity === undefined ? step : { ...step, identity: this.nameOf(step.identity) }
}
