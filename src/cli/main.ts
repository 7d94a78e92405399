#!/usr/bin/env node
/** The `zoospec` program; `commands.ts` lists its commands. */
import './require-node.js'
import { inspect } from 'node:util'
import { InputError } from '../check/model/input-error.js'
import { CompileError } from '../core/machine/structure.js'
import { runCommand } from './run-command.js'
import { exitWhenUnread } from './terminal/closed-pipe.js'
import { allowExit, forbidExit } from './terminal/early-exit.js'
import { UsageError } from './usage.js'

process.stdout.on('error', exitWhenUnread)
process.stderr.on('error', exitWhenUnread)

/** A long help would scroll the error off the screen. */
function shortened(help: string): string {
  const lines = help.split('\n')
  return lines.length <= 20 ? help : `${lines[0]}\n--help shows all arguments\n`
}

/** Errors whose message is enough: unusable files, and system errors, which name their file or address. */
const isAboutInput = (error: unknown): error is Error =>
  error instanceof InputError ||
  error instanceof CompileError ||
  (error instanceof Error && 'syscall' in error)

function report(error: unknown): void {
  if (error instanceof UsageError) process.stderr.write(`${error.message}\n\n${shortened(error.help)}`)
  else process.stderr.write(`${isAboutInput(error) ? error.message : inspect(error)}\n`)
}

// Node's own exit code for an uncaught error is 1, which means "violated". Rejected promises arrive here too.
process.on('uncaughtException', (error) => {
  report(error)
  process.exit(2)
})

forbidExit()
try {
  process.exitCode = await runCommand(process.argv.slice(2), (text) => void process.stdout.write(text))
} catch (error) {
  // After an unexpected error, threads and sockets may be left that would keep the process alive.
  if (!(error instanceof UsageError || isAboutInput(error))) throw error
  report(error)
  process.exitCode = 2
} finally {
  allowExit()
}
