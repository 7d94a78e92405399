/** Where clients connect: by the keys of `zoo.cfg`, or by the server's own line. */
import { type ServerConfig, offeredKeys } from './config.js'
import { ConfigError } from './config-error.js'
import { type ClientAddress, isEverywhere, type Member } from './members.js'

/** A server's line, and its place for messages. */
type OwnLine = { readonly name: string; readonly place: string } & Pick<Member, 'client' | 'secureClient'>

/**
 * Takes the client ports and addresses from a member's line. Throws {@link ConfigError} if a key contradicts it.
 * @param places where each key was read
 */
export function takeClientAddress(
  config: ServerConfig,
  line: OwnLine,
  places: ReadonlyMap<string, string>,
): void {
  takeOne(config, line, places, 'clientPort', line.client)
  takeOne(config, line, places, 'secureClientPort', line.secureClient)
  dropUnnamedPort(config, places, line)
}

/** Disables the default plain-text port if only a TLS port is configured. */
export function dropUnnamedPort(
  config: ServerConfig,
  places: ReadonlyMap<string, string>,
  line?: OwnLine,
): void {
  const isNamed = places.has('clientPort') || line?.client !== undefined
  if (config.secureClientPort !== null && !isNamed) config.clientPort = null
}

function takeOne(
  config: ServerConfig,
  { name, place }: OwnLine,
  places: ReadonlyMap<string, string>,
  key: 'clientPort' | 'secureClientPort',
  client: ClientAddress | undefined,
): void {
  if (client === undefined) return
  const named = places.get(key)
  if (named !== undefined && config[key] !== client.port)
    throw new ConfigError(
      `${place}: ${name} has client port ${client.port}, and ${named} has ${config[key]}; expected the same, or only one of them`,
    )
  config[key] = client.port
  if (client.host !== undefined && !places.has(`${key}Address`))
    config[`${key}Address`] = isEverywhere(client.host) ? null : client.host
}

/** Throws {@link ConfigError} for an address without a port. @returns warnings for keys without an effect, which it resets */
export function checkTls(config: ServerConfig, places: ReadonlyMap<string, string>): readonly string[] {
  const { clientPortUnification, secureClientPort, tls } = config
  if (secureClientPort !== null) return []
  if (clientPortUnification) {
    if (tls.keyStore.location !== null) return []
    config.clientPortUnification = false
    const place = places.get('client.portUnification') ?? 'client.portUnification'
    return [`${place}: clientPort accepts only plain text, because ssl.keyStore.location is missing`]
  }
  const address = places.get('secureClientPortAddress')
  if (address !== undefined)
    throw new ConfigError(
      `${address}: secureClientPortAddress is set, but not secureClientPort; expected secureClientPort=2281`,
    )
  // Between servers, the clients' trust store tells which certificates may be those of clients (TLS-66).
  const hasEffect = (key: string) =>
    /^ssl\.(server\.)?trustStore\./.test(key) && (config.sslQuorum || config.portUnification)
  const unused = offeredKeys.find(({ key }) => key.startsWith('ssl.') && places.has(key) && !hasEffect(key))
  if (unused === undefined) return []
  const { key } = unused
  return [`${places.get(key)}: ${key} has no effect without secureClientPort or client.portUnification`]
}
