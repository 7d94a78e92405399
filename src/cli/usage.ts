/** Errors of a command line. */
import { InputError } from '../check/model/input-error.js'

/** A wrong command line. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
  /** Printed after the message; `runCommand` adds it. */
  help = ''
}

/** Refuses the value of an argument. @param name as its user has written it: `--servers` */
export function unexpected(name: string, text: string, expected: string): never {
  throw new UsageError(`${name} is "${text}"; expected ${expected}`)
}

/** Throws an {@link InputError} on Windows. @param what the command or flag that starts commands */
export function requireShell(what: string): void {
  if (process.platform === 'win32')
    throw new InputError(`${what} needs sh and process groups, which Windows lacks; run it in WSL`)
}
