/**
 * Parses a `zoo.cfg` into a {@link ServerConfig}. Warns about ignored keys, and rejects invalid values and unsupported
 * restrictions with their place.
 */
import { closest } from '../../base/text/nearest-name.js'
import { checkAccess, checkAdmin, checkPeerSecurity } from './check-access.js'
import { checkTls, dropUnnamedPort, takeClientAddress } from './client-addresses.js'
import { ConfigError } from './config-error.js'
import {
  type ServerConfig,
  defaultConfig,
  sessionTimeouts,
  memberKeys,
  type OfferedKey,
  offeredKeys,
} from './config.js'
import {
  bareKey,
  countingLines,
  lettersOf,
  notesOnRepeatedMembers,
  type PlacedLine,
} from './counting-lines.js'
import { dynamicFileOf, readDynamicFile, versionInName } from './dynamic-config.js'
import type { EnsembleConfig } from './ensemble-config.js'
import { knownKey, knownKeys } from './known-keys.js'
import { parseProperties } from './properties.js'
import { isOfMembers, listOf, type MemberLine, readMembers } from './read-members.js'
import { harmlessMeaning, refusalOf, refusedKeys } from './refused-keys.js'
import { isSecret } from './secrets.js'
import { ensembleProvider } from './settings/server-settings.js'
import { isExact, mustBeValid, restrictsAccess } from './strict-keys.js'

export { ConfigError } from './config-error.js'

/** The result of parsing: the settings, and warnings with their place. */
export interface ReadConfig {
  readonly config: ServerConfig
  /** The server's ensemble; undefined for a standalone server. */
  readonly ensemble: EnsembleConfig | undefined
  /** The list of a standalone server that has a line `server.N`. */
  readonly alone?: EnsembleConfig
  /** The file with the servers' lines. */
  readonly membersFile: string
  readonly warnings: readonly string[]
  /** Where each key was read, without the prefix `zookeeper.`: file and line. */
  readonly places: ReadonlyMap<string, string>
}

/**
 * The keys that zoospec implements. `knownKeys` are those that it ignores, and `refusedKeys` restrictions that it can't enforce.
 */
const offered = new Map([...offeredKeys, ...memberKeys].map((key) => [key.key, key]))
/** Keys whose names end as the operator likes: `superUser.2` is `superUser.*`. */
const openEnded = [...offered.values()].filter(({ key }) => key.endsWith('*'))

function offeredKey(name: string, value: string): OfferedKey | undefined {
  const found = offered.get(name) ?? openEnded.find(({ key }) => name.startsWith(key.slice(0, -1)))
  return found?.onlyValue === undefined || found.onlyValue === value.trim() ? found : undefined
}

/**
 * Parses a `zoo.cfg`. Throws {@link ConfigError}.
 * @param file its name in errors
 * @param readOther reads the file that `dynamicConfigFile` names
 * @param options settings from Java's options, which the file overrides
 */
export function readConfig(
  text: string,
  file: string,
  readOther?: (file: string) => string,
  options: readonly PlacedLine[] = [],
): ReadConfig {
  const config = defaultConfig()
  // As in Apache, a file without an address listens on all addresses.
  config.clientPortAddress = config.secureClientPortAddress = null
  const warnings: string[] = []
  const places = new Map<string, string>()
  const properties = parseProperties(text)
  const placed = properties.map((property) => ({ ...property, place: `${file}:${property.line}` }))
  const counting = countingLines(
    options,
    placed.filter((property) => !isOfMembers(property)),
  )
  for (const { key, value, place } of counting.lines) {
    const name = bareKey(key)
    const found = offeredKey(name, value)
    if (name === 'dataDir' || name === 'dataLogDir') checkPath(name, value.trim(), place)
    try {
      if (found === undefined) warnings.push(...notesOn(key, value.trim(), place))
      else warnings.push(...takeValue(config, found, value.trim(), place))
    } catch (error) {
      const reason = idleReason(name, counting.lines)
      if (reason === undefined) throw error
      warnings.push(`${place}: ${key} is ignored: ${reason}`)
    }
    places.set(name, place)
  }
  warnings.push(...counting.warnings)
  for (const { key, place } of placed.filter(isOfMembers)) places.set(key.trim(), place)
  const other = readOther && dynamicFileOf(properties, file)
  const members =
    other === undefined ? properties.filter(isOfMembers) : readDynamicFile(readOther!(other), other)
  warnings.push(...notesOnRepeatedMembers(members, other ?? file))
  const named = readMembers(members, other ?? file, warnings, {
    standaloneEnabled: config.standaloneEnabled,
    ...(other === undefined ? {} : { version: versionInName(other) }),
  })
  if (other !== undefined && named.ensemble === undefined && named.alone === undefined)
    warnings.push(
      `${other}: this dynamicConfigFile lists no server, so the server runs standalone; if it is a member of an ensemble, stop it and restore the lines server.N`,
    )
  const listed = [...(named.ensemble?.members.values() ?? [])]
  if (named.alone !== undefined) takeMember(config, named.alone, places, other ?? file, warnings)
  else if (listed.every(({ client }) => client === undefined)) dropUnnamedPort(config, places)
  checkTogether(config, file, warnings)
  warnings.push(...checkAccess(config, places, file))
  if (named.ensemble === undefined) warnings.push(...checkTls(config, places))
  checkAdmin(config, places)
  checkPeerSecurity(config, places)
  if (named.ensemble !== undefined) checkLimits(config, file)
  const alone = named.alone && { alone: listOf(named.alone) }
  return { config, ensemble: named.ensemble, ...alone, membersFile: other ?? file, warnings, places }
}

/** Sets one key from a flag or a program, as if it were in a file. Throws {@link ConfigError}. */
export function setKey(config: ServerConfig, key: string, value: string, origin: string): void {
  const found = offeredKey(bareKey(key), value)
  if (found === undefined) {
    const [note] = notesOn(key, value, origin)
    if (note === undefined) return
    throw new ConfigError(note)
  }
  if (!found.set(config, value.trim())) throw new ConfigError(complaint(found, value.trim(), origin))
}

function checkPath(key: string, value: string, place: string): void {
  const instead = misreadPath(value)
  if (instead !== undefined) throw new ConfigError(`${place}: ${key} is "${value}"; expected ${instead}`)
}

/** A single participant is a standalone server. */
function takeMember(
  config: ServerConfig,
  { property, member }: MemberLine,
  places: ReadonlyMap<string, string>,
  file: string,
  warnings: string[],
): void {
  const place = `${file}:${property.line}`
  warnings.push(`${place}: ${property.key} is the only member: the server is standalone`)
  takeClientAddress(config, { name: property.key, place, ...member }, places)
}

/** Members of an ensemble need timeouts. */
function checkLimits(config: ServerConfig, file: string): void {
  for (const key of ['initLimit', 'syncLimit'] as const) {
    if (config[key] > 0) continue
    throw new ConfigError(
      `${file}: ${key} is ${config[key]}; expected 1 tick or more for a member of an ensemble: ${key === 'initLimit' ? 'initLimit=10' : 'syncLimit=5'} is usual`,
    )
  }
}

/** Checks combinations of keys, and corrects values as Apache does. */
function checkTogether(config: ServerConfig, file: string, warnings: string[]): void {
  const { min, max } = sessionTimeouts(config)
  if (min > max) {
    throw new ConfigError(
      `${file}: minSessionTimeout is ${min} and maxSessionTimeout ${max}; expected a minimum up to the maximum`,
    )
  }
  if (config.ensembleNames.length > 0 && !config.hasEnsembleScheme)
    warnings.push(`${file}: ensembleAuthName is ignored without authProvider.NAME=${ensembleProvider}`)
  if (config.snapRetainCount < 3) {
    warnings.push(`${file}: autopurge.snapRetainCount is ${config.snapRetainCount}; 3 is used`)
    config.snapRetainCount = 3
  }
  if (config.snapCount < 2) {
    warnings.push(`${file}: snapCount is ${config.snapCount}; 2 is used`)
    config.snapCount = 2
  }
  if (config.commitLogCount < 500) {
    warnings.push(`${file}: commitLogCount is ${config.commitLogCount}; 500 is used`)
    config.commitLogCount = 500
  }
  if (config.snapshotSizeFactor > 1) {
    warnings.push(`${file}: snapshotSizeFactor is ${config.snapshotSizeFactor}; 0.33 is used`)
    config.snapshotSizeFactor = 0.33
  }
}

/** Why a Prometheus key has no effect, so that an error in it is only a warning; undefined if it may have one. */
function idleReason(name: string, lines: readonly PlacedLine[]): string | undefined {
  if (!name.startsWith('metricsProvider.')) return undefined
  const valueOf = (wanted: string) => lines.find(({ key }) => bareKey(key) === wanted)?.value.trim()
  if (!/\.PrometheusMetricsProvider$/.test(valueOf('metricsProvider.className') ?? ''))
    return 'metricsProvider.className is not that of Prometheus'
  const isOfTls = name === 'metricsProvider.httpsPort'
  return isOfTls && valueOf('metricsProvider.httpPort') !== undefined
    ? 'the Prometheus endpoint does not support TLS, and listens on metricsProvider.httpPort'
    : undefined
}

/**
 * Detects a path that names another folder than intended, where Apache would start without the data.
 * @returns the correction, to follow "expected "; undefined for a correct path
 */
function misreadPath(path: string): string | undefined {
  if (/\s#/.test(path)) return 'the path alone, and the comment on its own line'
  if (/^(["']).*\1$/.test(path)) return 'the path without quotes, which would become part of it'
  // `C:\data` is parsed as `C:data`.
  if (/^[a-z]:(?![\\/])/i.test(path)) return '\\\\ or / instead of each \\'
  return undefined
}

// Sets a key of a `zoo.cfg`, and decides what an invalid value means.

/**
 * Sets a key. With an invalid value it warns, and uses what Apache makes of it or the default. Throws {@link ConfigError} if the
 * value must be valid.
 */
function takeValue(config: ServerConfig, key: OfferedKey, value: string, place: string): readonly string[] {
  const changed = { ...config }
  if (isExact(key.key, value) && key.set(changed, value)) {
    Object.assign(config, changed)
    return []
  }
  const problem = complaint(key, value, place)
  const otherwise = restrictsAccess(key.key) ? harmlessMeaning(key, value) : key.otherwise
  if (otherwise === undefined && mustBeValid(key.key)) throw new ConfigError(problem)
  if (otherwise === undefined || otherwise === '') return [`${problem}. The line is ignored`]
  key.set(config, otherwise)
  return [`${problem}. It counts as ${otherwise}`]
}

function complaint({ key, expects, missedLimit }: OfferedKey, value: string, place: string): string {
  const found = isSecret(key) && value !== '' ? 'invalid' : `"${value}"`
  return `${place}: ${key} is ${found}; expected ${missedLimit?.(value) ?? expects}`
}

/** `zk1:2888:3888`, or such an address without its host, which is then in the key. */
const memberAddress = /^["']?([^\s=]*:)?\d{3,5}:\d{3,5}(?!\d)/
const memberKey = /^["']?servers?(["']|[._-]?\d.*|\..*)?$/i

/**
 * The warnings for a line whose key zoospec doesn't offer. Throws {@link ConfigError} for a restriction that can't be enforced,
 * a near miss of a key that has an effect, an unknown key of TLS, and a server that would be missing in the ensemble.
 */
function notesOn(written: string, value: string, place: string): readonly string[] {
  const key = bareKey(written)
  if (refusedKeys.some((refused) => refused.key === key)) {
    const refusal = refusalOf(key, value)
    if (refusal === undefined) return []
    throw new ConfigError(`${place}: ${refusal}`)
  }
  const known = knownKey(key)
  if (known?.met?.test(value) === true) return []
  if (known !== undefined) return [`${place}: ${written} is ignored: ${known.why}`]
  const meant = meantKey(key)
  const hint = meant === undefined ? '' : `; did you mean ${meant}?`
  if (meant !== undefined && (knownKey(meant) === undefined || offeredKey(meant, value) !== undefined))
    throw new ConfigError(`${place}: ${written} is not a key${hint} Correct the line, or remove it`)
  // Apache's releases add keys that keep clients out.
  if (/^ssl\./i.test(key))
    throw new ConfigError(
      `${place}: ${written} is an unknown key of TLS, which may restrict access; expected a key that zoospec configuration lists, or no such line`,
    )
  if ((memberKey.test(key) && meant === undefined) || memberAddress.test(value))
    throw new ConfigError(
      `${place}: "${written}=${value}" looks like a server of an ensemble, which would be missing there; expected server.N=HOST:PORT:PORT`,
    )
  return [`${place}: ${written} is an unknown key, and ignored${hint}`]
}

const families = knownKeys.filter(({ prefix }) => prefix).map(({ key }) => key)
const names: readonly string[] = [
  ...[...offeredKeys, ...memberKeys, ...refusedKeys].map(({ key }) => key),
  ...knownKeys.filter(({ prefix }) => !prefix).map(({ key }) => key),
  'dynamicConfigFile',
]

/**
 * The key that a mistyped one probably means, if any. Apache takes a typo for a system property, and starts without the setting.
 * Capitals and punctuation don't count as slips, so `DATA_LOG_DIR` means `dataLogDir`.
 */
function meantKey(name: string): string | undefined {
  const [, first = '', rest = ''] = /^([^.]*)\.(.*)$/.exec(name) ?? []
  if (closest(lettersOf(first), ['zookeeper'], 2) !== undefined) return meantKey(rest)
  const [number = ''] = /\d+$/.exec(name) ?? []
  const ofMembers = number === '' ? [] : ['server', 'group', 'weight'].map((kind) => `${kind}.${number}`)
  const family = families.find((start) => name.toLowerCase().startsWith(start.toLowerCase()))
  if (family !== undefined) return family + name.slice(family.length)
  const candidates = [...names, ...ofMembers]
  const letters = closest(lettersOf(name), candidates.map(lettersOf), slipsIn(name))
  return candidates.find((candidate) => lettersOf(candidate) === letters)
}

/** Short names allow no typo, because one letter makes another word. */
const slipsIn = ({ length }: { length: number }): number => (length < 5 ? 0 : length < 8 ? 1 : 2)
