/** Both sides of a SASL exchange between servers, in packets (AUTHENTICATION-61). */
import type { Link } from '../../../base/platform/peer-network.js'
import { type SaslExchange, SaslError } from '../../../base/sasl/exchange.js'
import {
  type AuthenticationStatus,
  authenticationPacketBytes,
  readAuthenticationPacket,
} from '../../../core/wire/peer/authentication-packet.js'
import type { IncomingBytes } from './incoming-bytes.js'

const empty = new Uint8Array(0)

/** The connecting server proves who it is. Rejects if the other one isn't convinced, or can't prove itself. */
export async function proveIdentity(
  link: Link,
  incoming: IncomingBytes,
  exchange: SaslExchange,
): Promise<void> {
  let step = await exchange.step(empty)
  for (;;) {
    send(link, 'in progress', step.token ?? empty)
    const { packet } = await incoming.take(readAuthenticationPacket)
    if (packet.status === 'error')
      throw new SaslError("the other server refuses this server's user or password; its log has the reason")
    // Kerberos' client is done before the server has confirmed it.
    if (step.identity === undefined) step = await exchange.step(packet.token ?? empty)
    if (packet.status === 'in progress') continue
    if (step.identity === undefined) throw new SaslError('the other server ended the exchange too early')
    return
  }
}

/** The accepting server demands the proof. @returns the name of the other server's user */
export async function demandIdentity(
  link: Link,
  incoming: IncomingBytes,
  exchange: SaslExchange,
): Promise<string> {
  try {
    for (;;) {
      const { packet } = await incoming.take(readAuthenticationPacket)
      const { token, identity } = await exchange.step(packet.token ?? empty)
      send(link, identity === undefined ? 'in progress' : 'success', token)
      if (identity !== undefined) return identity
    }
  } catch (error) {
    send(link, 'error', empty)
    throw error
  }
}

function send(link: Link, status: AuthenticationStatus, token: Uint8Array | null): void {
  link.send(authenticationPacketBytes({ status, token }))
}
