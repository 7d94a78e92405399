/** Runs a command line: finds the command, or prints help. */
import { nearest } from '../base/text/nearest-name.js'
import { succeedWhenUnread } from './terminal/closed-pipe.js'
import { readOwnVersion } from './own-version.js'
import { UsageError } from './usage.js'
import { findCommand, overview, commands } from './commands.js'

const asksForHelp = (argument: string): boolean => argument === '--help' || argument === '-h'

/** @returns the exit code */
export async function runCommand(args: readonly string[], write: (text: string) => void): Promise<number> {
  const [first = 'help', ...others] = args
  if (first === '--version' || first === '-V') {
    write(`${readOwnVersion()}\n`)
    return 0
  }
  if (asksForHelp(first) || (first === 'help' && others.length === 0)) {
    write(overview())
    return 0
  }
  const isHelp = first === 'help'
  const named = isHelp ? others : args
  const found = findCommand(named)
  if (found === undefined) throw Object.assign(unknownCommand(named), { help: overview() })
  const { command, rest } = found
  const { syntax, main } = await command.load()
  // Loaded on demand, so that `serve` finds the parser in its bundle.
  const help = async () => (await import('./arguments/syntax.js')).formatHelp(syntax, rest)
  if (isHelp || rest.some(asksForHelp)) {
    write(await help())
    return 0
  }
  if (command.onlyPrints) succeedWhenUnread()
  try {
    return await main(rest)
  } catch (error) {
    if (error instanceof UsageError) error.help = await help()
    throw error
  }
}

function unknownCommand(args: readonly string[]): UsageError {
  const [first = ''] = args
  if (first.startsWith('-')) return new UsageError(`unknown flag ${first}; flags follow the command`)
  const names = commands.map(({ name }) => name)
  const begun = names.find((name) => name.startsWith(`${first} `))
  const meant = begun ?? nearest(first, names)
  return new UsageError(`unknown command ${first}${meant === undefined ? '' : `; did you mean ${meant}?`}`)
}
