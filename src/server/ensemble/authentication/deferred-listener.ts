/** Passes a connection's events on to its user, who comes after the authentication. */
import type { LinkListener } from '../../../base/platform/peer-network.js'
import { IncomingBytes } from './incoming-bytes.js'

export class DeferredListener implements LinkListener {
  readonly incoming = new IncomingBytes()
  private user: LinkListener | undefined
  private ending: { readonly why: string | undefined } | undefined

  received(bytes: Buffer): void {
    if (this.user === undefined) this.incoming.push(bytes)
    else this.user.received(bytes)
  }

  drained(): void {
    this.user?.drained()
  }

  ended(why?: string): void {
    if (this.user !== undefined) return this.user.ended(why)
    this.ending = { why }
    this.incoming.close(why ?? 'the other server closed the connection during the authentication')
  }

  /** The user gets all events from now on, and first what has arrived already. @param before bytes that were read */
  passTo(user: LinkListener, before: Buffer = Buffer.alloc(0)): void {
    this.user = user
    const bytes = Buffer.concat([before, this.incoming.takeRest()])
    if (bytes.length > 0) user.received(bytes)
    if (this.ending !== undefined) user.ended(this.ending.why)
  }
}
