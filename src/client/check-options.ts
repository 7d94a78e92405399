/** Validates the options of the client's API calls at run time, so that a misspelled name or a wrong type throws instead of being ignored. */
import { closest } from '../base/text/nearest-name.js'
import type { Acl, Call } from './client-types.js'
import { ZooKeeperError } from './zookeeper-error.js'

/** An option's values: `is` accepts them, and `text` completes "it is ...". */
export interface OptionKind {
  readonly text: string
  is(value: unknown): boolean
  /** For a list, the kind of each entry. */
  readonly entries?: OptionKind
}

/** The options of a call, by name. */
export type Options = Readonly<Record<string, OptionKind>>

/** A TTL has 40 bits. */
const highestTtl = 0xff_ffff_ffff

/** The text "false" would count as true, so no text is a flag. */
export const flag: OptionKind = {
  text: 'true or false',
  is: (value) => typeof value === 'boolean' || value === null || value === 0 || value === 1,
}

export const signal: OptionKind = {
  text: 'an AbortSignal, such as AbortSignal.timeout(5000)',
  is: (value) => value instanceof AbortSignal,
}

export const version: OptionKind = {
  text: 'a whole number such as stat.version, or -1 for any version',
  is: (value) => Number.isInteger(value) && (value as number) >= -1 && (value as number) <= 0x7fff_ffff,
}

const ttl: OptionKind = {
  text: `a whole number of milliseconds from 1 to ${highestTtl}`,
  is: (value) => Number.isInteger(value) && (value as number) >= 1 && (value as number) <= highestTtl,
}

const isAclEntry = (entry: Partial<Acl> | null): boolean =>
  Number.isInteger(entry?.perms) &&
  typeof entry?.id?.scheme === 'string' &&
  entry.id.scheme !== '' &&
  entry.id.id !== undefined

/** @param example an entry */
export const listOf = (example: string, is: OptionKind['is']): OptionKind => ({
  text: `a list, such as [${example}]`,
  is: (value) => Array.isArray(value) && value.every(is),
  entries: { text: `an object such as ${example}`, is },
})

export const acl = listOf("{ perms: 31, id: { scheme: 'auth', id: '' } }", (entry) =>
  isAclEntry(entry as Partial<Acl> | null),
)

export const callOptions: Options = { signal }
export const retryOptions: Options = { idempotent: flag, signal }
export const watchOptions: Options = { recursive: flag, signal }
export const versionedOptions: Options = { version, signal }
export const deletionOptions: Options = { version, recursive: flag, signal }
/** A create in a `multi` has no `parents`: each parent needs its own part. */
export const partCreationOptions: Options = { ephemeral: flag, sequential: flag, container: flag, ttl, acl }
export const creationOptions: Options = { ...partCreationOptions, parents: flag, signal }

/**
 * The options of `release` and `leave`. Programs also use these as callbacks, which get any value, and a refusal would keep the
 * resource held. So only a misplaced or misspelled signal is refused.
 */
export function endingCall(operation: string, path: string | undefined, argument: unknown): Call {
  const options = Object(argument) as Call
  if (options.signal instanceof AbortSignal) return { signal: options.signal }
  const isMisspelled = Object.keys(options).some((name) => name !== 'signal' && closest(name, ['signal'], 2))
  if (isMisspelled || options instanceof AbortSignal || typeof options.signal === 'number')
    checkOptions(operation, path, options, callOptions)
  return {}
}

/** @throws ZooKeeperError that names the option, or says that options are an object */
export function checkOptions(
  operation: string,
  path: string | undefined,
  options: object,
  known: Options,
): void {
  const problem = optionProblem(options, known)
  if (problem !== undefined) throw new ZooKeeperError('BadArguments', operation, { path, hint: problem })
}

/** What is wrong with options, for people; undefined if nothing is. An option that is undefined has its default. */
export function optionProblem(options: unknown, known: Options): string | undefined {
  const names = Object.keys(known)
  if (options instanceof AbortSignal) return 'options are an object, such as { signal }'
  if (typeof options !== 'object' || options === null)
    return `options are an object, such as { ${names[0]!} }`
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined) continue
    const kind = Object.hasOwn(known, name) ? known[name] : undefined
    if (kind === undefined) return `there is no option ${name}; there are ${names.join(', ')}`
    if (kind.is(value)) continue
    const { entries } = kind
    if (entries === undefined || !Array.isArray(value)) return `${name} is ${kind.text}, not ${shown(value)}`
    const at = value.findIndex((entry) => !entries.is(entry))
    return `${name}[${at}] is ${entries.text}, not ${shownEntry(value[at])}`
  }
  return undefined
}

/** Formats a value for an error message. An object's content is left out, because it may have secrets. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object'
  return typeof value === 'function' ? 'a function' : String(value)
}

/** An entry may be a password, so this shows only the names and types of its fields. */
function shownEntry(entry: unknown): string {
  if (typeof entry === 'string') return 'a text'
  if (shown(entry) !== 'an object') return shown(entry)
  const fields = Object.entries(entry as object).map(([name, value]) => `${name}: ${typeof value}`)
  return `{ ${fields.join(', ')} }`
}
