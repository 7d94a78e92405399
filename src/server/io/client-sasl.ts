/** The SASL mechanism for clients, as the JAAS file configures it. */
import type { Logger } from '../../base/platform/logger.js'
import { clientService, DigestMd5Server } from '../../base/sasl/digest-md5.js'
import { SaslError, type SaslMechanism, NamedExchange } from '../../base/sasl/exchange.js'
import { GssapiServer } from '../../base/sasl/gssapi.js'
import type { JaasKey } from '../../base/sasl/jaas.js'
import { ignoresRealm, nameOf } from '../../base/sasl/principal-name.js'
import { demandedSchemes } from '../config/check-access.js'
import { ConfigError } from '../config/config-error.js'
import type { ServerConfig } from '../config/config.js'
import { nodeDigestTools } from '../../base/io/digest-tools.js'
import { loginFrom } from './jaas-file.js'
import { GssLibrary } from '../../base/io/kerberos/gss-library.js'
import { acceptingContexts } from '../../base/io/kerberos/kerberos-context.js'

/** Undefined if the file has no section for clients. Throws {@link ConfigError} where it is wrong, or SASL is required. */
export async function clientSasl(config: ServerConfig, logger: Logger): Promise<SaslMechanism | undefined> {
  const { jaasFile, saslSection, saslSuperPassword } = config
  if (jaasFile === null) return undefined
  const login = loginFrom(jaasFile, saslSection, config)
  if (login === undefined) {
    const missing = `${jaasFile}: the section ${saslSection} is missing`
    if (demandedSchemes(config)?.includes('sasl') === true)
      throw new ConfigError(`${missing}, but clients must authenticate by SASL`)
    // The file may be for connections between servers only.
    if (!config.quorumSasl) logger.warn({}, `${missing}: clients can't authenticate by SASL`)
    return undefined
  }
  const { place, users, kerberos } = login
  if (kerberos !== undefined)
    try {
      return await byKerberos(kerberos, place, config, logger)
    } catch (error) {
      if (!(error instanceof ConfigError) || !kerberos.isOptional) throw error
      logger.warn({}, `${error.message}: clients authenticate by password`)
    }
  if (users.size === 0) {
    const missing = `${place}: ${saslSection} has no users; expected user_NAME="PASSWORD"`
    if (demandedSchemes(config)?.join() === 'sasl') throw new ConfigError(missing)
    logger.warn({}, missing)
  }
  const passwordOf = (user: string): string | undefined =>
    user === 'super' && users.has(user) ? (saslSuperPassword ?? users.get(user)) : users.get(user)
  const named = (user: string): string => nameOf(user, undefined, config)
  return () => new NamedExchange(new DigestMd5Server(nodeDigestTools, clientService, passwordOf), named)
}

async function byKerberos(
  { principal, keytab }: JaasKey,
  place: string,
  config: ServerConfig,
  logger: Logger,
): Promise<SaslMechanism> {
  try {
    const library = await GssLibrary.load(config.javaProperties)
    const contexts = acceptingContexts(library, principal, keytab)
    const realm = library.defaultRealm()
    for (const warning of warningsOfNames(realm, config)) logger.warn({}, warning)
    return () => new NamedExchange(new GssapiServer(contexts()), (client) => nameOf(client, realm, config))
  } catch (error) {
    if (!(error instanceof SaslError)) throw error
    throw new ConfigError(`${place}: the key of ${principal} in ${keytab} can't be used (${error.message})`)
  }
}

/** What `kerberos.removeRealmFromPrincipal` does that its name doesn't say (AUTHENTICATION-32). */
export function warningsOfNames(
  realm: string | undefined,
  { removeRealmFromPrincipal, authToLocal }: Pick<ServerConfig, 'removeRealmFromPrincipal' | 'authToLocal'>,
): readonly string[] {
  if (!removeRealmFromPrincipal) return []
  if (ignoresRealm(authToLocal))
    return [
      `kerberos.removeRealmFromPrincipal=true: security.auth_to_local=${authToLocal} has a rule for every realm, so that users of the same name in several realms are one user; to tell them apart, name the realm: RULE:[1:$1@$0](.*@EXAMPLE.COM)s/@.*//`,
    ]
  if (realm !== undefined || !authToLocal.includes('DEFAULT')) return []
  return [
    'kerberos.removeRealmFromPrincipal=true has no effect on the rule DEFAULT: krb5.conf has no default_realm; expected one in [libdefaults]',
  ]
}
