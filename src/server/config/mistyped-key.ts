/** Detects mistyped keys in a `zoo.cfg`. Apache takes them for system properties, and starts without the setting. */
import { closest } from '../../base/text/nearest-name.js'
import { memberKeys, offeredKeys } from './keys.js'
import { knownKeys } from './known-keys.js'
import { refusedKeys } from './refused-keys.js'

const families = knownKeys.filter(({ prefix }) => prefix).map(({ key }) => key)
const names: readonly string[] = [
  ...[...offeredKeys, ...memberKeys, ...refusedKeys].map(({ key }) => key),
  ...knownKeys.filter(({ prefix }) => !prefix).map(({ key }) => key),
  'dynamicConfigFile',
]

/** The key that a mistyped one probably means, if any. */
export function meantKey(name: string): string | undefined {
  const [number = ''] = /\d+$/.exec(name) ?? []
  const ofMembers = number === '' ? [] : ['server', 'group', 'weight'].map((kind) => `${kind}.${number}`)
  const family = families.find((start) => name.toLowerCase().startsWith(start.toLowerCase()))
  if (family !== undefined) return family + name.slice(family.length)
  return closest(name, [...names, ...ofMembers], slipsIn(name))
}

/** Of a short name one letter makes another word. */
const slipsIn = ({ length }: { length: number }): number => (length < 5 ? 0 : length < 8 ? 1 : 2)
