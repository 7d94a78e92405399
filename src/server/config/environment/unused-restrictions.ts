/** Variables that restrict access, and don't count in this set-up. The operator may rely on them, so they are obeyed or refused. */
import { demandedSchemes } from '../check-access.js'
import { offeredKeys } from '../config.js'
import { ConfigError } from '../config-error.js'
import { bareKey } from '../counting-lines.js'
import { type ReadConfig, setKey } from '../read-config.js'
import { isHarmless, refusalOf, refusedKeys } from '../refused-keys.js'
import { restrictsAccess } from '../strict-keys.js'
import { type Environment, isOn } from './container-variables.js'
import { forbidsAnonymous, linesOfVariables } from './environment.js'
import { linesOfKafkaOptions, propertiesOfKafkaOptions } from './java-options.js'
import { rejectJavaSecurity } from './java-security.js'
import type { ReadOptionFile } from './split-options.js'

/** Bitnami's switches, each with the key that does the same. */
const switches = {
  ZOO_ENABLE_QUORUM_AUTH: 'quorum.auth.enableSasl',
  ZOO_TLS_CLIENT_ENABLE: 'secureClientPort',
  ZOO_TLS_QUORUM_ENABLE: 'sslQuorum',
}

/** A JAAS file alone keeps no client out. */
const jaasKey = 'java.security.auth.login.config'

/** For settings that don't come from an image's variables. Throws {@link ConfigError}. @param source where they come from */
export function rejectUnusedVariables(environment: Environment, read: ReadConfig, source: string): void {
  const refuse = (from: string, key: string): never => {
    rejectUnsupported(from, key)
    throw new ConfigError(
      `${from} restricts access, but the settings come from ${source}; expected ${key} in a zoo.cfg, or no such variable`,
    )
  }
  for (const { text, from } of linesOfVariables(environment)) {
    const [, key = '', value = ''] = /^([^=:]*)[=:]?(.*)$/s.exec(text)!
    if (!isUnmet(key, value, read)) continue
    // Compose files often have this beside a mounted file, and it needs no other key.
    if (key === 'admin.enableServer') setKey(read.config, key, value, from)
    else refuse(from, bareKey(key))
  }
  for (const [from, key] of Object.entries(switches))
    if (isOn(environment[from] ?? '') && !read.places.has(key)) refuse(from, key)
  if (demandedSchemes(read.config) !== undefined) return
  if (isOn(environment['ZOO_ENABLE_AUTH'] ?? ''))
    refuse('ZOO_ENABLE_AUTH', 'sessionRequireClientSASLAuth=true')
  if (forbidsAnonymous(environment)) refuse('ALLOW_ANONYMOUS_LOGIN', 'enforce.auth.enabled=true')
}

/** For Kafka's variables where they may be a broker's. Throws {@link ConfigError}. @returns warnings */
export function rejectUnusedKafkaOptions(
  environment: Environment,
  read: ReadConfig,
  readFile: ReadOptionFile,
): readonly string[] {
  const why = "Kafka's variables count only beside a file NAME.properties, since they may be a broker's"
  const lines = linesOfKafkaOptions(environment, readFile)
  for (const { key, value, place } of lines)
    if (key !== jaasKey && isUnmet(key, value, read)) {
      rejectUnsupported(place, bareKey(key))
      throw new ConfigError(
        `${place}: ${key} restricts access, but ${why}; expected that option in SERVER_JVMFLAGS, or no such variable`,
      )
    }
  rejectJavaSecurity(propertiesOfKafkaOptions(environment, readFile), read, "Kafka's variables")
  return [...new Set(lines.map(({ place }) => `${place} is ignored: ${why}`))]
}

/** The advice to move a key elsewhere would only lead to a second refusal if zoospec doesn't support that key. */
function rejectUnsupported(from: string, key: string): void {
  const refused = refusedKeys.find((each) => each.key === key)
  if (refused === undefined) return
  throw new ConfigError(
    `${from} sets ${key}, which zoospec can't obey: ${refused.why}; remove that setting if you can do without it`,
  )
}

/** Whether a line restricts access, and the settings lack its key. Where they have it, theirs counts, as for Apache. */
function isUnmet(given: string, value: string, { places }: ReadConfig): boolean {
  const key = bareKey(given)
  if (!restrictsAccess(key) || places.has(key)) return false
  if (refusedKeys.some((refused) => refused.key === key)) return refusalOf(key, value) !== undefined
  const offered = offeredKeys.find((each) => each.key === key)
  return offered === undefined || !isHarmless(offered, value)
}
