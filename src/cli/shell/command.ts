/** The commands of the shell: how they are declared, and how a line is parsed. The syntax is that of Apache's `zkCli.sh`. */
import { nearest } from '../../base/text/nearest-name.js'

export interface Command {
  /** Such as `set [-s] [-v VERSION] PATH DATA`. The parser, the help and the completion all read it. */
  readonly usage: string
  readonly about: string
  run(given: Given): void | Promise<void>
}

export interface Given {
  /** The arguments that aren't flags. The usage guarantees their number. */
  readonly words: readonly [string, string, ...string[]]
  /** The value of each flag by its name, or an empty string if it has none. */
  readonly flags: ReadonlyMap<string, string>
  /** Aborts on Ctrl-C. */
  readonly signal: AbortSignal
}

/**
 * `refused`: a server has refused the command. `failed`: it couldn't be carried out, or nobody knows. `fatal`: the shell doesn't
 * understand it, or can't reach the server that it names, so later lines of a script could do what their author never meant.
 */
export type Failure = 'refused' | 'failed' | 'fatal'

export class CommandError extends Error {
  override readonly name = 'CommandError'

  constructor(
    message: string,
    readonly failure: Failure = 'fatal',
  ) {
    super(message)
  }
}

export const nameOf = ({ usage }: Pick<Command, 'usage'>): string => usage.split(' ')[0]!

/** Whether a line is empty or a comment. */
export const isBlank = (line: string): boolean => /^[ \t-\r]*(#|$)/.test(line)

/**
 * Splits a line at ASCII spaces, since other spaces can be part of a name. As in `zkCli.sh`, a word may be quoted with `"` or `'`,
 * and backslashes have no special meaning.
 */
export function splitWords(line: string): string[] {
  return Array.from(
    line.matchAll(/"([^"]*)"|'([^']*)'|[^ \t-\r]+/g),
    ([word, doubleQuoted, singleQuoted]) => {
      const quoted = doubleQuoted ?? singleQuoted
      if (quoted === undefined && /^["']/.test(word))
        throw new CommandError(`the closing ${word[0]} is missing`)
      return quoted ?? word
    },
  )
}

export function findCommand(commands: readonly Command[], name: string): Command {
  const found = commands.find((command) => nameOf(command) === name)
  if (found !== undefined) return found
  const meant = nearest(name, commands.map(nameOf))
  const hint = meant === undefined ? 'help lists the commands' : `did you mean ${meant}?`
  throw new CommandError(`unknown command ${name.slice(0, 100)}; ${hint}`)
}

/**
 * Flags may stand anywhere, and letters may be combined, as in `-es` and `-v3`. After `--`, a word that starts with a dash is an
 * ordinary argument.
 */
export function parseCommand({ usage }: Command, args: readonly string[]): Omit<Given, 'signal'> {
  const refuse = (problem: string) => new CommandError(`${problem}; usage: ${usage}`)
  const flagPattern = / \[-(\w+)( \w+)?\]/g
  const needsValue = new Map(Array.from(usage.matchAll(flagPattern), ([, name, value]) => [name, !!value]))
  const expected = usage.replaceAll(flagPattern, '').split(' ').slice(1)
  const words: string[] = []
  const flags = new Map<string, string>()
  for (let at = 0, areFlagsOver = false; at < args.length; at++) {
    const word = args[at]!
    if (areFlagsOver || !/^-[a-z-]/i.test(word)) words.push(word)
    else if (word === '--') areFlagsOver = true
    else
      for (let rest = word.slice(1); rest !== '';) {
        const name = needsValue.has(rest) ? rest : rest[0]!
        if (!needsValue.has(name)) throw refuse(`unknown flag ${word}`)
        if (flags.has(name)) throw refuse(`-${name} is given twice`)
        rest = rest.slice(name.length)
        const value = needsValue.get(name) ? rest || args[++at] : ''
        if (value === undefined) throw refuse(`-${name} needs a value`)
        flags.set(name, value)
        if (value !== '') break
      }
  }
  const missing = expected[words.length]
  if (missing !== undefined && !missing.startsWith('[')) throw refuse(`${missing} is missing`)
  if (words.length > expected.length && !usage.endsWith('...'))
    throw refuse(`unexpected argument "${words[expected.length]}"`)
  return { words: words as [string, string], flags }
}

/** The one of some flags that is given, if any. */
export function chooseFlag<Name extends string>({ flags }: Given, names: readonly Name[]): Name | undefined {
  const [first, second] = names.filter((name) => flags.has(name))
  if (second !== undefined) throw new CommandError(`-${first} can't be combined with -${second}`)
  return first
}

export function parseInteger(name: string, text: string, min: number, max: number): number {
  const value = Number(text)
  if (/^-?\d+$/.test(text) && value >= min && value <= max) return value
  throw new CommandError(`${name} must be an integer from ${min} to ${max}, found "${text}"`)
}
