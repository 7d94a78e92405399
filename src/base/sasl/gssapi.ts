/** AUTHENTICATION-31: GSSAPI as a SASL mechanism (RFC 4752), over a security context of Kerberos: both sides. */
import { type SaslExchange, SaslError, type SaslStep } from './exchange.js'

/** What the system's Kerberos library does. Its errors are {@link SaslError}s. */
export interface GssContext {
  /** Takes the other side's token, and returns the next one; empty for none. */
  establish(token: Uint8Array): Promise<{ readonly token: Uint8Array; readonly isComplete: boolean }>
  /** The client's principal, once the context is complete. */
  clientName(): string
  wrap(message: Uint8Array): Uint8Array
  unwrap(message: Uint8Array): Uint8Array
}

const empty = new Uint8Array(0)
/** The bit for "no security layer". Offer and choice have one byte of such bits, and three for the maximum message size. */
const noLayer = 1
const withoutLayer = Uint8Array.of(noLayer, 0, 0, 0)

type Stage = 'establishing' | 'offering' | 'choosing' | 'over'

export class GssapiServer implements SaslExchange {
  private stage: Stage = 'establishing'

  constructor(private readonly context: GssContext) {}

  async step(token: Uint8Array): Promise<SaslStep> {
    const { stage, context } = this
    this.stage = 'over' // unless all goes well
    switch (stage) {
      case 'establishing': {
        const answer = await context.establish(token)
        if (answer.isComplete && answer.token.length === 0) return this.offer()
        this.stage = answer.isComplete ? 'offering' : 'establishing'
        return { token: answer.token }
      }
      case 'offering':
        return this.offer()
      case 'choosing': {
        const [layer] = context.unwrap(token)
        if (layer !== noLayer)
          throw new SaslError(
            `the client wants to protect its messages (layer ${layer}); expected ${noLayer}`,
          )
        return { token: null, identity: context.clientName() } // AUTHENTICATION-33: whatever name follows the layer
      }
      case 'over':
        throw new SaslError('the SASL exchange has already ended')
    }
  }

  private offer(): SaslStep {
    this.stage = 'choosing'
    return { token: this.context.wrap(withoutLayer) }
  }
}

export class GssapiClient implements SaslExchange {
  private stage: Stage = 'establishing'

  constructor(private readonly context: GssContext) {}

  async step(token: Uint8Array): Promise<SaslStep> {
    const { stage, context } = this
    this.stage = 'over'
    if (stage === 'establishing') {
      const answer = await context.establish(token)
      this.stage = answer.isComplete ? 'choosing' : 'establishing'
      return { token: answer.token.length === 0 ? empty : answer.token }
    }
    if (stage === 'over') throw new SaslError('the SASL exchange has already ended')
    const [layers = 0] = context.unwrap(token)
    if ((layers & noLayer) === 0)
      throw new SaslError(`the server demands protected messages (layers ${layers}); expected ${noLayer}`)
    return { token: context.wrap(withoutLayer), identity: context.clientName() }
  }
}
