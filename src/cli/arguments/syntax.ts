/** The declaration of a command's command line. The parser, the help and the completion all read it. */
import { type Constraint, findConflict } from '../../base/text/flag-constraints.js'
import { nearest } from '../../base/text/nearest-name.js'
import { columnWidths, wrapWords } from '../../base/text/wrap-lines.js'
import { UsageError } from '../usage.js'
import { type Flag, toggle } from './flag.js'
import { shippedFile } from './input-file.js'

/** Flags by their names without dashes, in the order of the help. */
export type FlagTable = Readonly<Record<string, Flag>>

export interface Syntax<Table = FlagTable, Name = string, Min = 0 | 1 | 2> {
  /** The first line of the help, after `zoospec`. */
  readonly usage: string
  readonly about: string
  /** The number of plain arguments, and the message for too few. By default there are none. */
  readonly positional?:
    | { readonly max: number; readonly min?: never }
    | { readonly max: number; readonly min: Min; readonly missing: string }
  /** Advice for a plain argument that the command doesn't take. */
  readonly adviseOn?: (argument: string) => string | undefined
  readonly flags: Table
  /** The end of the help, which depends on the arguments beside `--help`. */
  readonly moreHelp?: (args: readonly string[]) => string
  /** The first one that is violated is reported. */
  readonly constraints?: readonly Constraint<Name>[]
}

/** The flags of a command line as text, in its order; `true` for a flag without a value. */
export type RawFlags = ReadonlyMap<string, string | true>

/** The value of each flag of a table. */
export type Values<Table extends FlagTable> = {
  readonly [Name in keyof Table]: ReturnType<Table[Name]['read']>
} & { readonly given: RawFlags }

export interface Arguments<Table extends FlagTable, Min extends 0 | 1 | 2 = 0> {
  readonly positional: readonly [...{ 0: []; 1: [string]; 2: [string, string] }[Min], ...string[]]
  readonly flags: Values<Table>
}

/** Infers the types of the values, and lets the compiler check the names in constraints. */
export const defineSyntax = <Table extends FlagTable, Min extends 0 | 1 | 2 = 0>(
  syntax: Syntax<Table, keyof NoInfer<Table> & string, Min>,
): Syntax<Table, string, Min> => syntax

/** Throws a {@link UsageError}: first for unknown or missing arguments, then for constraints, then for values. */
export function parseArguments<Table extends FlagTable, Min extends 0 | 1 | 2>(
  { positional: count = { max: 0 }, adviseOn, flags, constraints = [] }: Syntax<Table, string, Min>,
  args: readonly string[],
): Arguments<Table, Min> {
  const { positional, given } = splitArguments(flags, args)
  const extra = positional[count.max]
  if (extra !== undefined) {
    const advice = adviseOn?.(extra)
    throw new UsageError(`unexpected argument "${extra}"${advice ? `; ${advice}` : ''}`)
  }
  if ('missing' in count && positional.length < count.min) throw new UsageError(count.missing)
  for (const [name, { missing }] of Object.entries(flags))
    if (missing !== undefined && !given.has(name)) throw new UsageError(missing)
  const conflict = findConflict(constraints, [...given.keys()])
  if (conflict !== undefined) throw new UsageError(conflict)
  const values = Object.entries(flags).map(([name, flag]) => [
    name,
    given.has(name) ? flag.read(String(given.get(name)), `--${name}`) : flag.default,
  ])
  return { positional, flags: { ...Object.fromEntries(values), given } } as Arguments<Table, Min>
}

export const allFlags = ({ flags }: Syntax): FlagTable => ({ ...flags, help: toggle('show this help') })

const helpWidth = 120

export function formatHelp(syntax: Syntax, args: readonly string[] = []): string {
  const rows = Object.entries(allFlags(syntax)).flatMap(([name, flag]) => {
    const { label, about, isUnlisted, heading } = flag
    return isUnlisted
      ? []
      : { cells: [`  --${name}${label === undefined ? '' : ` ${label}`}`, about], heading }
  })
  const indent = columnWidths(rows.map(({ cells }) => cells))[0]! + 2
  const lines = rows.map(({ cells: [usage = '', about = ''], heading }, at) => {
    const line = usage.padEnd(indent) + wrapWords(about, helpWidth - indent).join(`\n${' '.repeat(indent)}`)
    return heading === undefined ? line : `${at === 0 ? '' : '\n'}${heading}:\n${line}`
  })
  const more = syntax.moreHelp ? `\n${syntax.moreHelp(args)}\n` : ''
  return `usage: zoospec ${syntax.usage}\n\n${syntax.about}\n\n${lines.join('\n')}\n${more}`
}

/** Separates `--flag value` and `--flag=value` from plain arguments. */
function splitArguments(
  flags: FlagTable,
  args: readonly string[],
): { positional: readonly string[]; given: RawFlags } {
  const positional: string[] = []
  const given = new Map<string, string | true>()
  for (let at = 0; at < args.length; at++) {
    const argument = args[at]!
    if (!argument.startsWith('-') || argument === '-') {
      positional.push(shippedFile(argument))
      continue
    }
    const [, dashes, name = '', inline] = /^(-+)([^=]*)(?:=(.*))?$/s.exec(argument)!
    if (!Object.hasOwn(flags, name)) {
      const meant = nearest(name, Object.keys(flags))
      throw new UsageError(`unknown flag ${dashes}${name}${meant ? `; did you mean --${meant}?` : ''}`)
    }
    const { label, isInput, combine } = flags[name]!
    if (label === undefined) {
      if (inline !== undefined) throw new UsageError(`--${name} takes no value`)
      given.set(name, true)
      continue
    }
    const value = inline ?? args[++at]
    if (value === undefined || (inline === undefined && value.startsWith('--')))
      throw new UsageError(`--${name} needs a value: ${label}`)
    const text = isInput ? shippedFile(value) : value
    given.set(name, combine && given.has(name) ? combine(String(given.get(name)), text, `--${name}`) : text)
  }
  return { positional, given }
}
