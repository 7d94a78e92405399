/** Builds the SASL mechanisms between servers from `zoo.cfg` and the JAAS file, for `peer-security.ts` (AUTHENTICATION-66, AUTHENTICATION-68). */
import { DigestMd5Client, DigestMd5Server, quorumService } from '../../../base/sasl/digest-md5.js'
import { SaslError, type SaslMechanism, NamedExchange } from '../../../base/sasl/exchange.js'
import { GssapiClient, GssapiServer } from '../../../base/sasl/gssapi.js'
import type { JaasLogin } from '../../../base/sasl/jaas.js'
import { ConfigError } from '../../config/config-error.js'
import type { ServerConfig } from '../../config/config.js'
import type { AuthenticationOptions } from '../../ensemble/authentication/authenticated-network.js'
import { nodeDigestTools } from '../../../base/io/digest-tools.js'
import { loginFrom } from '../jaas-file.js'
import { GssLibrary } from '../../../base/io/kerberos/gss-library.js'
import { acceptingContexts, initiatingContext } from '../../../base/io/kerberos/kerberos-context.js'

type PeerMechanisms = Pick<AuthenticationOptions, 'prove' | 'demand'>

/** Throws {@link ConfigError}. @param hosts those of the ensemble's servers, as the configuration has them */
export async function peerMechanisms(
  config: ServerConfig,
  hosts: () => readonly string[],
): Promise<PeerMechanisms> {
  const { learnerRequireSasl, learnerLoginContext, serverLoginContext } = config
  if (config.jaasFile === null)
    throw new ConfigError(
      'quorum.auth.enableSasl is true, but java.security.auth.login.config is missing; expected the path of a JAAS file',
    )
  const demand = await createServerMechanism(config, serverLoginContext, hosts)
  if (!learnerRequireSasl) return { prove: undefined, demand }
  return { prove: await createClientMechanism(config, learnerLoginContext), demand }
}

async function createServerMechanism(
  config: ServerConfig,
  section: string,
  hosts: () => readonly string[],
): Promise<SaslMechanism> {
  const { users, place, kerberos } = loginOf(config, section)
  if (kerberos !== undefined) {
    const { principal, keytab } = kerberos
    const library = await loadLibrary(place, config)
    try {
      const contexts = acceptingContexts(library, principal, keytab)
      return () => new NamedExchange(new GssapiServer(contexts()), (client) => ofEnsemble(client, hosts()))
    } catch (error) {
      if (!(error instanceof SaslError)) throw error
      throw new ConfigError(`${place}: the key of ${principal} in ${keytab} can't be used (${error.message})`)
    }
  }
  if (users.size === 0)
    throw new ConfigError(`${place}: ${section} has no users; expected user_NAME="PASSWORD"`)
  return () => new DigestMd5Server(nodeDigestTools, quorumService, (user) => users.get(user))
}

async function createClientMechanism(
  config: ServerConfig,
  section: string,
): Promise<NonNullable<PeerMechanisms['prove']>> {
  const { own, place, kerberos } = loginOf(config, section)
  if (kerberos !== undefined) {
    const library = await loadLibrary(place, config)
    const principals = principalsOf(config.quorumServicePrincipal, kerberos.principal)
    return (names) => new GssapiClient(initiatingContext(library, principals(names), kerberos))
  }
  if (own === undefined)
    throw new ConfigError(`${place}: ${section} has no name; expected username="NAME" password="PASSWORD"`)
  return () => new DigestMd5Client(nodeDigestTools, quorumService, own.username, own.password)
}

/** AUTHENTICATION-68: expands `_HOST` to each host name of a peer. @param own this server's principal, for the default realm */
export function principalsOf(servicePrincipal: string, own: string): (names: readonly string[]) => string[] {
  const [, realm] = own.split('@')
  const whole =
    servicePrincipal.includes('@') || realm === undefined ? servicePrincipal : `${servicePrincipal}@${realm}`
  const pattern = /\/_HOST(?=@|$)/
  if (!pattern.test(whole)) return () => [whole]
  return (names) => [...new Set(names.map((name) => whole.replace(pattern, () => `/${name.toLowerCase()}`)))]
}

function loginOf(config: ServerConfig, section: string): JaasLogin {
  const login = loginFrom(config.jaasFile!, section, config)
  if (login === undefined) throw new ConfigError(`${config.jaasFile}: the section ${section} is missing`)
  return login
}

async function loadLibrary(place: string, { javaProperties }: ServerConfig): Promise<GssLibrary> {
  try {
    return await GssLibrary.load(javaProperties)
  } catch (error) {
    if (!(error instanceof SaslError)) throw error
    throw new ConfigError(`${place}: ${error.message}`)
  }
}

/** AUTHENTICATION-68: a principal `NAME/HOST@REALM` of one of the ensemble's hosts. */
export function ofEnsemble(principal: string, hosts: readonly string[]): string {
  const [, host] = /^[^/@]+\/([^/@]+)@[^/@]+$/.exec(principal) ?? []
  if (host !== undefined && hosts.some((known) => known.toLowerCase() === host.toLowerCase()))
    return principal
  throw new SaslError(
    `${principal} is no server of this ensemble; expected NAME/HOST@REALM with the host ${hosts.join(' or ')}`,
  )
}
