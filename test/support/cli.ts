/** Runs the built command line, or a few lines of JavaScript, in a process of its own. */
import { execFile, type ExecFileOptions, spawnSync, type SpawnSyncOptions } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'

export const cliPath = join(import.meta.dirname, '../../src/cli/main.js')

/** Runs Node to its end, and returns its exit code and its output as text. */
export const runNode = (args: readonly string[], options: SpawnSyncOptions = {}) =>
  spawnSync(process.execPath, args, { ...options, encoding: 'utf8' })

export const runCli = (args: readonly string[], options: SpawnSyncOptions = {}) =>
  runNode([cliPath, ...args], options)

/** The standard output of an ES module. This process keeps running meanwhile, so the module can use its servers. */
export async function printedBy(source: string, options: ExecFileOptions = {}): Promise<string> {
  const args = ['--input-type=module', '-e', source]
  return (await promisify(execFile)(process.execPath, args, { ...options, encoding: 'utf8' })).stdout
}
