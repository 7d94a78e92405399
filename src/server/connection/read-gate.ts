/**
 * Pauses reading from a connection whose client doesn't read, or has pending requests while the server has too many, which
 * bounds the server's memory; and while its client is being authenticated.
 */
import type { ConnectionNumber, Transport } from '../effects.js'

/**
 * Why a connection is not read: its client still has to read its output (WIRE-81); there is too much in progress, and some of it is its own
 * (WIRE-80); a SASL mechanism works on its client's token (AUTHENTICATION-22).
 */
const reasons = { full: 1, throttled: 2, proving: 4 } as const

export class ReadGate {
  /** The bits of the present reasons. */
  private closed = 0

  constructor(
    private readonly transport: Pick<Transport, 'pause' | 'resume'>,
    private readonly id: ConnectionNumber,
  ) {}

  /** Whether the connection is read. */
  get isOpen(): boolean {
    return this.closed === 0
  }

  /** A reason to pause begins, or ends. */
  set(reason: keyof typeof reasons, isPresent: boolean): void {
    const wasOpen = this.isOpen
    if (isPresent) this.closed |= reasons[reason]
    else this.closed &= ~reasons[reason]
    if (wasOpen === this.isOpen) return
    if (wasOpen) this.transport.pause(this.id)
    else this.transport.resume(this.id)
  }
}
