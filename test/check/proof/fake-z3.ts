/** A program named z3 that answers every script with the same shell commands. */
import { chmodSync } from 'node:fs'
import { dirname } from 'node:path'
import type { ExecutionContext } from 'ava'
import { temporaryFile } from '../../support/folders.js'

/** The options of a process that finds it. */
export function withFakeZ3(t: ExecutionContext, commands: string): { readonly env: NodeJS.ProcessEnv } {
  const file = temporaryFile(t, 'z3', `#!/bin/sh\n[ "$1" = --version ] && echo 4.0.0 && exit\n${commands}\n`)
  chmodSync(file, 0o755)
  return { env: { ...process.env, PATH: dirname(file) } }
}
