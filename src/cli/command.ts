/** A command of the program, such as `zoospec check`. */
import type { Syntax } from './arguments/syntax.js'

/** The exports of a command's module. */
export interface CommandModule {
  readonly syntax: Syntax
  /** Runs the command with the arguments after its name, and returns the exit code. */
  readonly main: (args: readonly string[]) => Promise<number>
}

export interface Command {
  /** One or more words. */
  readonly name: string
  readonly about: string
  /** It has no verdict, so it may end with 0 as soon as its reader has left. */
  readonly onlyPrints?: true
  readonly load: () => Promise<CommandModule>
}
