/** Validates the options of the client's API calls at run time, so that a misspelled name or a wrong type throws instead of being ignored. */
import { closest } from '../base/text/nearest-name.js'
import type { Call } from './client-types.js'
import { ZooKeeperError } from './zookeeper-error.js'

/** An option's values: `is` accepts them, and `text` completes "it is ...". */
export interface OptionKind {
  readonly text: string
  is(value: unknown): boolean
}

/** The options of a call, by name. */
export type Options = Readonly<Record<string, OptionKind>> & { readonly [isOpen]?: true }

const isOpen = Symbol('isOpen')

/**
 * Makes a set of options open: unknown fields, and arguments that are no object, pass. Only near misses of a name are refused.
 */
export const amongOthers = (known: Options): Options => ({ ...known, [isOpen]: true })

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

/** Its entries are checked with the request. */
const acl: OptionKind = { text: 'a list', is: () => true }

export const callOptions: Options = { signal }
export const retryOptions: Options = { idempotent: flag, signal }
export const waitOptions = amongOthers(callOptions)
export const watchOptions = amongOthers({ recursive: flag, signal })
export const versionedOptions: Options = { version, signal }
export const deletionOptions: Options = { version, recursive: flag, signal }
const modes = { ephemeral: flag, sequential: flag, container: flag, ttl, acl }
export const creationOptions: Options = { ...modes, parents: flag, signal }
/** A create in a `multi` has no `parents`: each parent needs its own part. Its `signal` is accepted, but has no effect. */
export const partCreationOptions: Options = { ...modes, signal }
/** Callbacks get null for "no error", and the name of a process's signal in a field `signal`. */
const endingOptions = amongOthers({
  signal: { ...signal, is: (value) => signal.is(value) || value === null || typeof value === 'string' },
})

/** The options of `release` and `leave`, which programs also use as callbacks and as handlers of signals. */
export function endingCall(operation: string, path: string | undefined, argument: unknown): Call {
  const options = (argument ?? {}) as Call
  checkOptions(operation, path, options, endingOptions)
  return options.signal instanceof AbortSignal ? { signal: options.signal } : {}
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
    return known[isOpen] && options !== null ? undefined : `options are an object, such as { ${names[0]!} }`
  for (const [name, value] of Object.entries(options)) {
    const kind = Object.hasOwn(known, name) ? known[name] : undefined
    if (kind === undefined) {
      if (known[isOpen] && !names.some((each) => !(each in options) && isMisspelling(name, each))) continue
      return `there is no option ${name}; there are ${names.join(', ')}`
    }
    if (value !== undefined && !kind.is(value)) return `${name} is ${kind.text}, not ${shown(value)}`
  }
  return undefined
}

/** Short names allow an edit distance of 1 only: 2 would make `path` a misspelling of `auth`. */
const isMisspelling = (name: string, option: string): boolean =>
  closest(name.replaceAll(/[-_]/g, ''), [option], option.length < 8 ? 1 : 2) !== undefined

/** Formats a value for an error message. An object's content is left out, because it may have secrets. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'an object'
  return typeof value === 'function' ? 'a function' : String(value)
}
