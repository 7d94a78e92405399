/** What every side of a TLS connection needs from `node:tls`. */
import { isIP } from 'node:net'
import { createSecureContext, type SecureContextOptions } from 'node:tls'

/** The options that name a host. Node sends no server name (SNI) by itself, and a proxy may route by it. It can't be an address. */
export const nameHost = (host: string): { host: string; servername?: string } =>
  isIP(host) === 0 ? { host, servername: host.replace(/\.$/, '') } : { host }

export const weakKeyAdvice =
  'Node.js accepts only RSA keys of 2048 bits or more, so create a new key and certificate'

/** Why OpenSSL refuses these keys and certificates; undefined if it accepts them. */
export function findKeyProblem(options: SecureContextOptions): string | undefined {
  try {
    createSecureContext(options)
    return undefined
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException
    return code.endsWith('KEY_TOO_SMALL') ? `a key is too short: ${weakKeyAdvice}` : message
  }
}
