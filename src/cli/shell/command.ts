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
  /** The value of each flag by its letter, or an empty string if it has none. */
  readonly flags: ReadonlyMap<string, string>
  /** Aborts on Ctrl-C. */
  readonly signal: AbortSignal
}

/** A command has failed, and the shell continues. The exit code is 1 if a server refused it, and otherwise 2. */
export class CommandError extends Error {
  override readonly name = 'CommandError'

  constructor(
    message: string,
    readonly exitCode: 1 | 2 = 2,
  ) {
    super(message)
  }
}

export const nameOf = ({ usage }: Command): string => usage.split(' ')[0]!

/** Splits a line at spaces. As in `zkCli.sh`, a word may be quoted with `"` or `'`, and backslashes have no special meaning. */
export function splitWords(line: string): string[] {
  return Array.from(line.matchAll(/"([^"]*)"|'([^']*)'|\S+/g), ([word, doubleQuoted, singleQuoted]) => {
    const quoted = doubleQuoted ?? singleQuoted
    if (quoted === undefined && /^["']/.test(word))
      throw new CommandError(`the closing ${word[0]} is missing`)
    return quoted ?? word
  })
}

export function findCommand(commands: readonly Command[], name: string): Command {
  const found = commands.find((command) => nameOf(command) === name)
  if (found !== undefined) return found
  const meant = nearest(name, commands.map(nameOf))
  const hint = meant === undefined ? 'help lists the commands' : `did you mean ${meant}?`
  throw new CommandError(`unknown command ${name}; ${hint}`)
}

/** Flags may stand anywhere and be combined, as in `-es`. After `--`, a word that starts with a dash is an ordinary argument. */
export function parseCommand({ usage }: Command, args: readonly string[]): Omit<Given, 'signal'> {
  const refuse = (problem: string) => new CommandError(`${problem}; usage: ${usage}`)
  const flagPattern = / \[-(\w)( \w+)?\]/g
  const needsValue = new Map(
    Array.from(usage.matchAll(flagPattern), ([, letter, value]) => [letter, !!value]),
  )
  const expected = usage.replaceAll(flagPattern, '').split(' ').slice(1)
  const words: string[] = []
  const flags = new Map<string, string>()
  for (let at = 0, areFlagsOver = false; at < args.length; at++) {
    const word = args[at]!
    if (areFlagsOver || !/^-[a-z-]/i.test(word)) words.push(word)
    else if (word === '--') areFlagsOver = true
    else
      for (const letter of word.slice(1)) {
        if (!needsValue.has(letter)) throw refuse(`unknown flag ${word}`)
        const value = needsValue.get(letter) ? args[++at] : ''
        if (value === undefined) throw refuse(`-${letter} needs a value`)
        flags.set(letter, value)
      }
  }
  const missing = expected[words.length]
  if (missing !== undefined && !missing.startsWith('[')) throw refuse(`${missing} is missing`)
  if (words.length > expected.length && !usage.endsWith('...'))
    throw refuse(`unexpected argument "${words[expected.length]}"`)
  return { words: words as [string, string], flags }
}

export function parseInteger(name: string, text: string, min: number, max: number): number {
  const value = Number(text)
  if (/^-?\d+$/.test(text) && value >= min && value <= max) return value
  throw new CommandError(`${name} must be an integer from ${min} to ${max}, found "${text}"`)
}
