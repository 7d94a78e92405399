/** Sets a key of a `zoo.cfg`, and decides what an invalid value means. */
import { ConfigError } from './config-error.js'
import type { ServerConfig } from './config.js'
import { harmlessMeaning } from './harmless-value.js'
import type { OfferedKey } from './keys.js'
import { isExact, mustBeValid, restrictsAccess } from './strict-keys.js'

/**
 * Sets a key. With an invalid value it warns, and uses what Apache makes of it or the default. Throws {@link ConfigError} if the
 * value must be valid.
 */
export function takeValue(
  config: ServerConfig,
  key: OfferedKey,
  value: string,
  place: string,
): readonly string[] {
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

export function complaint({ key, expects, missedLimit }: OfferedKey, value: string, place: string): string {
  return `${place}: ${key} is "${value}"; expected ${missedLimit?.(value) ?? expects}`
}
