/** Rejects a `zoo.cfg` whose access restrictions contradict each other or can't be enforced. */
import { ConfigError } from './config-error.js'
import { acceptsTls, hasAdmin, type ServerConfig } from './config.js'

/** AUTHENTICATION-50: the schemes of which a client must prove one before any other request; undefined for none. */
export function demandedSchemes({
  requiresSasl,
  requiresSaslScheme,
  enforceAuth,
  enforcedSchemes,
}: ServerConfig): readonly string[] | undefined {
  if (requiresSasl || requiresSaslScheme) return ['sasl']
  return enforceAuth ? enforcedSchemes : undefined
}

/** For each scheme, the missing line of `zoo.cfg` without which no client can use it; undefined if none is missing. */
const lacking: Readonly<Record<string, (config: ServerConfig) => string | undefined>> = {
  digest: ({ lacksDigest }) => (lacksDigest ? 'DigestAuthenticationProvider.enabled=true' : undefined),
  ip: () => undefined,
  sasl: ({ jaasFile }) => (jaasFile === null ? 'java.security.auth.login.config=FILE' : undefined),
  x509: (config) => (acceptsTls(config) ? undefined : 'secureClientPort=PORT'),
}

/**
 * AUTHENTICATION-51: rejects authentication that can't be enforced. Throws {@link ConfigError}. `places`: where each key was
 * read; `origin` is for all others. @returns warnings
 */
export function checkAccess(
  config: ServerConfig,
  places: ReadonlyMap<string, string>,
  origin: string,
): readonly string[] {
  const place = (key: string): string => places.get(key) ?? origin
  const { requiresSasl, requiresSaslScheme, enforceAuth, enforcedSchemes } = config
  if (requiresSasl || requiresSaslScheme) {
    const key = requiresSasl ? 'sessionRequireClientSASLAuth' : 'requireClientAuthScheme'
    const missing = lacking['sasl']!(config)
    if (missing !== undefined) {
      const instead = requiresSasl ? '' : '; or remove this line, which Apache ignores'
      throw new ConfigError(
        `${place(key)}: ${key} demands SASL, which is not configured; expected ${missing} too${instead}`,
      )
    }
    if (requiresSasl || (enforceAuth && enforcedSchemes.join() === 'sasl')) return []
    return [
      `${place(key)}: ${key}=sasl: clients that don't authenticate by SASL are refused. Apache ignores this line and serves them; to serve them here, too, remove it. To refuse them on both, set sessionRequireClientSASLAuth=true`,
    ]
  }
  if (!enforceAuth) return []
  if (enforcedSchemes.length === 0)
    throw new ConfigError(
      `${place('enforce.auth.enabled')}: enforce.auth.schemes is missing; expected enforce.auth.schemes=digest`,
    )
  for (const scheme of enforcedSchemes) {
    const start = `${place('enforce.auth.schemes')}: enforce.auth.schemes has "${scheme}"`
    if (!Object.hasOwn(lacking, scheme))
      throw new ConfigError(`${start}; expected ${Object.keys(lacking).join(', ')}`)
    const missing = lacking[scheme]!(config)
    if (missing !== undefined)
      throw new ConfigError(`${start}, by which no client can authenticate; expected ${missing} too`)
  }
  return []
}

/**
 * Rejects a `quorum.auth` key without the keys it depends on. Throws {@link ConfigError}. `places`: where each key was
 * read
 */
export function checkPeerSecurity(
  { quorumSasl, learnerRequireSasl, serverRequireSasl }: ServerConfig,
  places: ReadonlyMap<string, string>,
): void {
  const demand = (isSet: boolean, key: string, isMet: boolean, needed: string): void => {
    if (isSet && !isMet)
      throw new ConfigError(`${places.get(key) ?? key}: ${key} is true; expected ${needed}=true too`)
  }
  const [learner, server] = ['quorum.auth.learnerRequireSasl', 'quorum.auth.serverRequireSasl']
  demand(learnerRequireSasl, learner, quorumSasl, 'quorum.auth.enableSasl')
  demand(serverRequireSasl, server, quorumSasl, 'quorum.auth.enableSasl')
  demand(serverRequireSasl, server, learnerRequireSasl, learner)
}

/** Rejects an admin server that would let clients in without the certificate that they must have. Throws {@link ConfigError}. */
export function checkAdmin(config: ServerConfig, places: ReadonlyMap<string, string>): void {
  if (!hasAdmin(config) || !config.adminNeedClientAuth || config.adminForceHttps) return
  throw new ConfigError(
    `${places.get('admin.needClientAuth')}: clients without HTTPS have no certificate; expected admin.forceHttps=true too`,
  )
}
