/** Arguments of a command, its help, and the usage error. */
import { nearest } from '../base/text/nearest-name.js'
import { alignColumns } from '../base/text/wrap-lines.js'
import { shippedFile } from './arguments/shipped-file.js'
import { InputError } from '../check/model/input-error.js'

/** A wrong command line: the mistake, and the help of its verb. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  readonly help: string
  constructor(message: string, help: string) {
    super(message)
    this.help = help
  }
}

/** A flag that a verb takes. */
export interface Flag {
  /** The name of its value in the help; undefined for a flag without a value. */
  readonly value?: string
  /** All of its values count, not only the last; {@link valuesOf} returns them. */
  readonly isRepeatable?: boolean
  readonly about: string
}

/** Values by flag name without dashes; `true` for a flag without a value. */
export type Flags = ReadonlyMap<string, string | true>

/** A parsed command line. */
export interface Arguments {
  readonly positional: readonly string[]
  readonly flags: Flags
}

/** Flags that name a file to read. */
const reading = new Set(['case', 'model', 'scenario', 'schedule', 'variant', 'waive'])

/** Parses `--flag value`, `--flag=value` and plain arguments. Throws {@link UsageError}. */
export function parseArguments(
  args: readonly string[],
  flags: Readonly<Record<string, Flag>>,
  maxPositional: number,
  help: string,
): Arguments {
  const positional: string[] = []
  const given = new Map<string, string | true>()
  for (let at = 0; at < args.length; at++) {
    const argument = args[at]!
    if (!argument.startsWith('-') || argument === '-') {
      positional.push(shippedFile(argument))
      continue
    }
    const [written, inline] = splitOnce(argument)
    const name = written.replace(/^-+/, '')
    const flag = Object.hasOwn(flags, name) ? flags[name] : undefined
    if (flag === undefined) {
      const meant = nearest(name, Object.keys(flags))
      throw new UsageError(`unknown flag ${written}${meant ? `; did you mean --${meant}?` : ''}`, help)
    }
    if (flag.value === undefined) {
      if (inline !== undefined) throw new UsageError(`--${name} takes no value`, help)
      given.set(name, true)
      continue
    }
    const value = inline ?? args[++at]
    if (value === undefined || (inline === undefined && value.startsWith('--'))) {
      throw new UsageError(`--${name} needs a value: ${flag.value}`, help)
    }
    const earlier = flag.isRepeatable === true ? valuesOf(given, name) : []
    given.set(name, [...earlier, reading.has(name) ? shippedFile(value) : value].join(separator))
  }
  if (positional.length > maxPositional) {
    throw new UsageError(`unexpected argument "${positional[maxPositional]!}"`, help)
  }
  return { positional, flags: given }
}

/** No argument can contain it. */
const separator = '\0'

export function valuesOf(flags: Flags, name: string): readonly string[] {
  const given = flags.get(name)
  return typeof given === 'string' ? given.split(separator) : []
}

function splitOnce(argument: string): [string, string | undefined] {
  const at = argument.indexOf('=')
  return at === -1 ? [argument, undefined] : [argument.slice(0, at), argument.slice(at + 1)]
}

/** The help of a verb: its syntax, its purpose, its flags. */
export function formatHelp(usage: string, about: string, flags: Readonly<Record<string, Flag>>): string {
  const rows = Object.entries({ ...flags, help: { about: 'show this help' } as Flag }).map(
    ([name, { value, about }]) => [`  --${name}${value === undefined ? '' : ` ${value}`}`, about],
  )
  return `usage: zoospec ${usage}\n\n${about}\n\n${alignColumns(rows).join('\n')}\n`
}

/** Throws an {@link InputError} on Windows. @param what the verb or flag that starts commands */
export function requireShell(what: string): void {
  if (process.platform === 'win32')
    throw new InputError(`${what} needs sh and process groups, which Windows lacks; run it in WSL`)
}
