/** Lines of a `zoo.cfg` with a key that zoospec doesn't offer: ignored, mistyped, or a server of the ensemble. */
import { closest } from '../../base/text/nearest-name.js'
import { ConfigError } from './config-error.js'
import { bareKey } from './counting-lines.js'
import { isHarmless, refusalOf, refusedKeys } from './refused-keys.js'
import { memberKeys, offeredKeys } from './config.js'
import { knownKey, knownKeys } from './known-keys.js'
import { mustBeNamed } from './strict-keys.js'

/** `zk1:2888:3888`, or such an address without its host, which is then in the key. */
const memberAddress = /^["']?([^\s=]*:)?\d{3,5}:\d{3,5}(?!\d)/
const memberKey = /^["']?servers?(["']|[._-]?\d.*|\..*)?$/i

/**
 * The warnings for a line. Throws {@link ConfigError} for a restriction that can't be enforced, a mistyped key that must be
 * right, and a server that would be missing in the ensemble.
 */
export function notesOn(written: string, value: string, place: string): readonly string[] {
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
  if (meant !== undefined && mustBeNamed(meant) && !restrictsNothing(meant, value))
    throw new ConfigError(`${place}: ${written} is not a key; did you mean ${meant}?`)
  const isOfClients = meant !== undefined && knownKey(meant) !== undefined
  if ((memberKey.test(key) && !isOfClients) || memberAddress.test(value))
    throw new ConfigError(
      `${place}: "${written}=${value}" looks like a server of an ensemble, which would be missing there; expected server.N=HOST:PORT:PORT`,
    )
  return meant === undefined
    ? [`${place}: ${written} is an unknown key, and ignored`]
    : [`${place}: ${written} is an unknown key, and ignored; did you mean ${meant}?`]
}

/** Whether a line would have no effect with its right key, either. */
function restrictsNothing(name: string, value: string): boolean {
  const key = [...offeredKeys, ...memberKeys].find((offered) => offered.key === name)
  if (key !== undefined) return isHarmless(key, value)
  return refusedKeys.some((refused) => refused.key === name) && refusalOf(name, value) === undefined
}

const families = knownKeys.filter(({ prefix }) => prefix).map(({ key }) => key)
const names: readonly string[] = [
  ...[...offeredKeys, ...memberKeys, ...refusedKeys].map(({ key }) => key),
  ...knownKeys.filter(({ prefix }) => !prefix).map(({ key }) => key),
  'dynamicConfigFile',
]

/**
 * Detects mistyped keys in a `zoo.cfg`. Apache takes them for system properties, and starts without the setting.
 * The key that a mistyped one probably means, if any.
 */
function meantKey(name: string): string | undefined {
  const [number = ''] = /\d+$/.exec(name) ?? []
  const ofMembers = number === '' ? [] : ['server', 'group', 'weight'].map((kind) => `${kind}.${number}`)
  const family = families.find((start) => name.toLowerCase().startsWith(start.toLowerCase()))
  if (family !== undefined) return family + name.slice(family.length)
  return closest(name, [...names, ...ofMembers], slipsIn(name))
}

/** Of a short name one letter makes another word. */
const slipsIn = ({ length }: { length: number }): number => (length < 5 ? 0 : length < 8 ? 1 : 2)
