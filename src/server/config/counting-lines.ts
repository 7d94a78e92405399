/** Resolves duplicate keys for `read-config.ts` with Apache's precedence: the last line of `zoo.cfg` wins, and overrides Java's system properties. */
import { ConfigError } from './config-error.js'
import type { Property } from './properties.js'
import { grantsAccess } from './strict-keys.js'

/** A line, and its place for messages. */
export interface PlacedLine extends Property {
  readonly place: string
}

const prefix = 'zookeeper.'

/** A key without the prefix of Apache's system properties. */
export function bareKey(key: string): string {
  const name = key.trim()
  return name.startsWith(prefix) ? name.slice(prefix.length) : name
}

/** A name without capitals and punctuation, so that `tickTime` matches `TICK_TIME`. */
export const lettersOf = (name: string): string => name.replace(/[^a-z\d]/gi, '').toLowerCase()

/** The effective line of each key, and warnings for overridden lines of `zoo.cfg`. @param options Java's `-D` options */
export function countingLines(
  options: readonly PlacedLine[],
  zooCfg: readonly PlacedLine[],
): { readonly lines: readonly PlacedLine[]; readonly warnings: readonly string[] } {
  const warnings: string[] = []
  // Apache ignores `zookeeper.X` in `zoo.cfg`. Here such a line has the lowest precedence, and never grants permissions.
  const prefixed = zooCfg.filter(({ key }) => key.trim().startsWith(prefix))
  const isIgnored = ({ key }: PlacedLine) => grantsAccess(bareKey(key))
  for (const { key, place } of prefixed.filter(isIgnored))
    warnings.push(`${place}: ${key} is ignored, as in Apache ZooKeeper: the key is ${bareKey(key)}`)
  const others = zooCfg.filter((line) => !prefixed.includes(line))
  const last = new Map<string, PlacedLine>()
  for (const line of [...prefixed.filter((line) => !isIgnored(line)), ...options, ...others])
    last.set(bareKey(line.key), line)
  for (const line of zooCfg) {
    const counting = last.get(bareKey(line.key))
    if (counting === undefined || counting === line || (isIgnored(line) && prefixed.includes(line))) continue
    if (counting.value.trim() !== line.value.trim())
      warnings.push(`${line.place}: ${line.key} has no effect: ${counting.place} sets it again`)
  }
  return { lines: [...options, ...zooCfg].filter((line) => last.get(bareKey(line.key)) === line), warnings }
}

/**
 * Warnings for members with several lines, of which the last one counts. Throws {@link ConfigError} if all lines are for one
 * number: each server of the ensemble would start alone.
 */
export function notesOnRepeatedMembers(lines: readonly Property[], file: string): readonly string[] {
  const last = new Map<string, Property>()
  const notes: string[] = []
  for (const line of lines) {
    const [, number] = /^server\.0*(\d+)$/.exec(line.key.trim()) ?? []
    if (number === undefined) continue
    const other = last.get(number)
    if (other !== undefined && other.value.trim() !== line.value.trim())
      notes.push(
        `${file}:${other.line}: ${other.key.trim()} has no effect: ${file}:${line.line} sets it again`,
      )
    last.set(number, line)
  }
  const [only] = last.values()
  if (notes.length > 0 && last.size === 1)
    throw new ConfigError(
      `${file}:${only!.line}: ${only!.key.trim()} is in several lines, with different addresses; expected a number of its own for each server`,
    )
  return notes
}
