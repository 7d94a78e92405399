/** A server's side of an exchange, whose users get other names than the mechanism has for them. */
import type { SaslExchange, SaslStep } from './exchange.js'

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
