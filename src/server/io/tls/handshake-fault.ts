/** Why a TLS handshake has failed, in words for an operator instead of OpenSSL's. */
import { reasonOf } from '../../../base/platform/connect-first.js'

/** What a client's alert says about the server's certificate. */
const distrust =
  /alert (unknown ca|bad certificate|certificate unknown|certificate expired|certificate revoked|unsupported certificate|access denied)/

/** @param error of `node:tls`; OpenSSL's have a `reason` */
export function handshakeFault(error: Error & { readonly reason?: string; readonly code?: string }): string {
  const { reason, code } = error
  if (reason === undefined) {
    if (code === 'ERR_TLS_HANDSHAKE_TIMEOUT') return 'its TLS handshake takes too long'
    return code === 'ECONNRESET' ? 'it ended the connection during the TLS handshake' : reasonOf(error)
  }
  if (reason === 'peer did not return a certificate') return 'it shows no certificate'
  if (reason === 'http request') return 'it speaks HTTP, and this port takes TLS'
  if (reason === 'wrong version number') return 'it speaks plain text, and this port takes TLS'
  const alert = distrust.exec(reason)
  if (alert !== null)
    return `it doesn't accept this server's certificate (${alert[1]}); its trust store must have the authority that signed it`
  if (reason === 'unsupported protocol' || reason === 'no shared cipher')
    return `no version or cipher of TLS suits both sides (${reason})`
  return `no TLS connection (${reason})`
}
