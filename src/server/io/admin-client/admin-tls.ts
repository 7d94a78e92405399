/** The certificates with which a command connects to an admin server. */
import type { ConnectionOptions } from 'node:tls'
import { findKeyProblem } from '../../../base/io/tls-options.js'
import { reasonOf } from '../../storage/errors.js'
import { TlsError } from '../../../base/tls/tls-settings.js'
import { ownCertificates } from '../tls/own-certificates.js'
import type { StoreContent } from '../tls/store-content.js'
import { readStore } from '../tls/store-file.js'

/** Files in PEM, PKCS12 or JKS, as the command line names them. */
interface AdminFiles {
  /** The authorities that vouch for the server; undefined: those of Node.js. */
  readonly ca: string | undefined
  readonly cert: string | undefined
  /** The private key, if `cert` doesn't have it. */
  readonly key: string | undefined
  /** The password of all files that need one. */
  readonly password: string | undefined
}

/** Throws {@link TlsError}. */
export async function adminTls({ ca, cert, key, password }: AdminFiles): Promise<ConnectionOptions> {
  const read = (location: string): Promise<StoreContent> =>
    readStore({ location, type: null, password: password ?? null, passwordPath: null }, '').catch(
      (error: unknown) => {
        // Without the advice about zoo.cfg.
        const problem = reasonOf(error).replace(/; expected the file('s password| that) .*$/s, '')
        throw new TlsError(/password is/.test(problem) ? `${problem}; name it with --pass` : problem)
      },
    )
  const options: ConnectionOptions = {}
  if (ca !== undefined) {
    const trusted = (await read(ca)).certificates.filter(({ isTrusted }) => isTrusted)
    if (trusted.length === 0) throw new TlsError(`${ca}: has no trusted certificate`)
    options.ca = trusted.map(({ certificate }) => String(certificate))
    // The server's own certificate may be the one that is trusted.
    options.allowPartialTrustChain = true
  }
  if (cert === undefined) return options
  const own = await read(cert)
  const keys = key === undefined ? own : await read(key)
  const shown = ownCertificates(
    { ...own, keys: keys.keys, lockedKeys: keys.lockedKeys },
    'client',
    key ?? cert,
  )
  options.cert = shown.map(({ chain }) => chain.map(String).join(''))
  options.key = shown.map(({ key }) => key.export({ format: 'pem', type: 'pkcs8' }))
  const problem = findKeyProblem(options)
  if (problem !== undefined) throw new TlsError(`${cert}: can't be used for TLS (${problem})`)
  return options
}
