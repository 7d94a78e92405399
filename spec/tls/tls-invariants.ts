/** The invariants of `tls-machine.ts`: which connections may be served in plain text or without a certificate, and which get an identity. */
import { type Invariant, statement } from '../notation/invariant.js'
import type { TlsContext } from './tls-machine.js'

export type TlsInvariant = Invariant<[state: string, context: TlsContext]>

export const tlsInvariants: readonly TlsInvariant[] = [
  statement(
    'TLS-50',
    'nothing is served in plain text on the port for TLS',
    (state, { port, isEncrypted }) => state !== 'served' || port !== 'secure' || isEncrypted,
  ),
  statement(
    'TLS-51',
    'a client without an accepted certificate is not served where certificates are needed',
    (state, { clientAuth, isEncrypted, certificate }) =>
      state !== 'served' || !isEncrypted || clientAuth !== 'need' || certificate === 'accepted',
  ),
  statement(
    'TLS-52',
    'only an accepted certificate proves an identity',
    (_state, { certificate, isIdentified }) => !isIdentified || certificate === 'accepted',
  ),
]
