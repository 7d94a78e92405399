/** Why a client has no TLS connection to a server, and what to change, in words instead of OpenSSL's. */

/** Codes of Node.js for certificates that no trusted authority has signed. */
const untrusted =
  /^(SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT|UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT(_LOCALLY)?))$/

const wantsCertificate =
  /alert (certificate required|bad certificate|handshake failure|unknown ca|certificate unknown)/

/** @param error of a connection by `node:tls` */
export function serverFault(error: Error & { readonly reason?: string; readonly code?: string }): string {
  const { code = '', reason = '', message } = error
  if (untrusted.test(code))
    return `its certificate isn't signed by a trusted authority (${message}); expected the authority's certificate as the option tls.ca`
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `its certificate is for another name (${message}); the option tls.servername can name the one in the certificate`
  if (wantsCertificate.test(reason))
    return `it serves only clients with a certificate that it accepts (${reason}); expected the options tls.cert and tls.key`
  if (reason === 'wrong version number' || /before secure TLS connection/.test(message))
    return `it doesn't answer by TLS; expected a port for TLS (secureClientPort), or no option tls`
  return message
}
