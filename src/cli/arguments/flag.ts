/** The flag types of the command-line parser. Each has its help text, and parses its argument into a typed value. */
import { unexpected, UsageError } from '../usage.js'
import { checkWritable, checkWritableFolder } from './output-files.js'

/** Throws a `UsageError` for a text that is no such value. @param name the flag with its dashes */
type Reader<Value> = (text: string, name: string) => Value

export interface Flag<Value = unknown> {
  /** The name of its value in the help, such as `FILE`; absent for a flag without a value. */
  readonly label?: string
  readonly about: string
  readonly read: Reader<Value>
  /** The value if the flag is not given. */
  readonly default?: Value
  /** The message if a required flag is not given. */
  readonly missing?: string
  /** Combines a text with the flag's earlier one. By default the last text counts. */
  readonly combine?: (earlier: string, text: string, name: string) => string
  /** Whether it may name a file of the package, such as `docs/bugs/zookeeper-4643.txt`. */
  readonly isInput?: true
  /** Whether the help's table leaves it to the command's `moreHelp`. */
  readonly isUnlisted?: true
  /** The title of the group of flags that begins with this one in the help. */
  readonly heading?: string
}

export const toggle = (about: string): Flag<boolean> => ({ about, read: () => true, default: false })

export function custom<Value>(label: string, about: string, read: Reader<Value>): Flag<Value | undefined> {
  return { label, about, read }
}

export const text = (label: string, about: string) => custom(label, about, (given) => given)
export const inputFile = (label: string, about: string) => ({ ...text(label, about), isInput: true as const })
export const outputFile = (about: string) => custom('FILE', about, checkWritable)
export const outputFolder = (about: string) => custom('DIR', about, checkWritableFolder)

export function required<Value>(flag: Flag<Value | undefined>, missing: string): Flag<Value> {
  return { ...(flag as Flag<Value>), missing }
}

export const under = <Value>(heading: string, flag: Flag<Value>): Flag<Value> => ({ ...flag, heading })

/** The file that a verdict is about. If the last of two counted, the run would pass without checking the first. */
export function checkedFile(label: string, about: string) {
  const combine = (earlier: string, given: string, name: string) => {
    if (earlier === given) return given
    throw new UsageError(
      `${name} is given twice, as "${earlier}" and "${given}"; expected one, and a run for each`,
    )
  }
  return { ...inputFile(label, about), combine }
}

/** A flag with a list that commas separate. Repeated, its lists add up. */
export const adding = <Value>(flag: Flag<Value>): Flag<Value> => ({
  ...flag,
  combine: (earlier, given) => `${earlier},${given}`,
})

export function repeated(label: string, about: string): Flag<readonly string[]> {
  // No argument can contain this character.
  const combine = (earlier: string, given: string) => `${earlier}\0${given}`
  return { label, about, combine, read: (given) => given.split('\0'), default: [] }
}

export function choice<const Name extends string, Default extends Name | undefined = undefined>(
  label: string,
  about: string,
  names: readonly Name[],
  options: { readonly default?: Default; readonly expected?: string } = {},
): Flag<Name | NoInfer<Default>> {
  const { expected = names.join(names.length === 2 ? ' or ' : ', ') } = options
  const read = (given: string, name: string) =>
    names.find((each) => each === given) ?? unexpected(name, given, expected)
  return withDefault<Name | Default>({ label, about, read }, options.default)
}

interface Range {
  /** Default 1. */
  readonly min?: number
  readonly max?: number | undefined
}

/** A whole number. The help has its range in place of `{range}`. */
export function whole<Default extends number | undefined = undefined>(
  label: string,
  about: string,
  options: Range & { readonly default?: Default } = {},
): Flag<number | NoInfer<Default>> {
  const read = (given: string, name: string) => readWhole(given, name, options)
  const flag = { label, about: about.replace('{range}', `${options.min ?? 1} to ${options.max}`), read }
  return withDefault<number | Default>(flag, options.default)
}

export function readWhole(given: string, name: string, { min = 1, max }: Range): number {
  const value = Number(given)
  if (/^\d+$/.test(given) && value >= min && value <= (max ?? Number.MAX_SAFE_INTEGER)) return value
  return unexpected(
    name,
    given,
    `a whole number ${max === undefined ? `from ${min}` : `of ${min} to ${max}`}`,
  )
}

/** The help has the default in place of `{default}`, or else at the end of the line. */
function withDefault<Value>(flag: Flag<Value>, value: Value | undefined): Flag<Value> {
  if (value === undefined) return flag
  const about = flag.about.includes('{default}') ? flag.about : `${flag.about} (default {default})`
  return { ...flag, about: about.replace('{default}', String(value)), default: value }
}
