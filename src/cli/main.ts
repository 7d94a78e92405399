#!/usr/bin/env node
/** The `zoospec` command; `verbs.ts` lists its verbs. */
import { InputError } from '../check/model/input-error.js'
import { runCommand } from './run-command.js'
import { UsageError } from './usage.js'
import { EncodingError } from '../base/text/decode-text.js'

/** `zoospec ... | head` ends without an error. */
function leaveWhenUnread(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error
  process.exit(0)
}
process.stdout.on('error', leaveWhenUnread)
process.stderr.on('error', leaveWhenUnread)

/** A long help would scroll the error off the screen. */
function shortened(help: string): string {
  const lines = help.split('\n')
  return lines.length <= 20 ? help : `${lines[0]}\n--help shows all arguments\n`
}

/** Errors whose message is enough: unusable files, and system errors, which name their file or address. */
const isAboutInput = (error: unknown): error is Error =>
  error instanceof InputError ||
  error instanceof EncodingError ||
  (error instanceof Error && 'syscall' in error)

try {
  process.exitCode = await runCommand(process.argv.slice(2), (text) => void process.stdout.write(text))
} catch (error) {
  if (error instanceof UsageError) process.stderr.write(`${error.message}\n\n${shortened(error.help)}`)
  else if (isAboutInput(error)) process.stderr.write(`${error.message}\n`)
  else throw error
  process.exitCode = 2
}
