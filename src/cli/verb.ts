/** A verb of the command. */
import type { Syntax } from './arguments/syntax.js'

/** The exports of a verb's module. */
export interface VerbModule {
  readonly syntax: Syntax
  /** Runs the verb with the arguments after its name, and returns the exit code. */
  readonly main: (args: readonly string[]) => Promise<number>
}

export interface Verb {
  /** One or more words. */
  readonly name: string
  readonly about: string
  /** It has no verdict, so it may end with 0 as soon as its reader has left. */
  readonly onlyPrints?: true
  readonly load: () => Promise<VerbModule>
}
