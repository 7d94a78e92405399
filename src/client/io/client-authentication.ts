/** The SASL mechanisms of clients. */
import type { Authentication } from '../client-host.js'
import { clientService, DigestMd5Client } from '../../base/sasl/digest-md5.js'
import { GssapiClient } from '../../base/sasl/gssapi.js'
import { nodeDigestTools } from '../../base/io/digest-tools.js'
import { GssLibrary } from '../../base/io/kerberos/gss-library.js'
import { initiatingContext } from '../../base/io/kerberos/kerberos-context.js'

/** A user of the servers' JAAS file. */
export interface SaslPassword {
  readonly username: string
  readonly password: string
}

/** The user whose Kerberos ticket this process has, by `kinit` or `KRB5_CLIENT_KTNAME`. */
export interface SaslKerberos {
  /** The principal of the servers; `HOST` stands for the host that the client connects to. `zookeeper/HOST` is usual. */
  readonly serverPrincipal: string
}

/** The credentials for SASL: a password, or a Kerberos ticket. */
export type SaslOptions = SaslPassword | SaslKerberos

/**
 * Rejects with a TypeError for options that no mechanism has, and with a {@link SaslError} if Kerberos is asked for and not installed.
 */
export async function authenticationBy(options: SaslOptions): Promise<Authentication> {
  const { username, password, serverPrincipal, ...others } = options as Partial<SaslPassword & SaslKerberos>
  const [unknown] = Object.keys(others)
  if (unknown !== undefined)
    throw new TypeError(`sasl has no option ${unknown}; it is { username, password } or { serverPrincipal }`)
  if (typeof username === 'string' && typeof password === 'string' && serverPrincipal === undefined)
    return () => new DigestMd5Client(nodeDigestTools, clientService, username, password)
  if (!serverPrincipal || typeof serverPrincipal !== 'string' || (username ?? password) !== undefined)
    throw new TypeError('sasl is { username, password } or { serverPrincipal }, with texts')
  const library = await GssLibrary.load()
  return (server) => {
    const host = server.replace(/:\d+$/, '').replace(/^\[|\]$/g, '')
    return new GssapiClient(initiatingContext(library, [serverPrincipal.replace('HOST', host)]))
  }
}
