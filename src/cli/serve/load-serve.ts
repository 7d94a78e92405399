/** Loads `zoospec serve` from its single-file bundle, or from its modules if the bundle is stale. */
import { statSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { CommandModule } from '../command.js'

/** All modules in one file. */
export const bundle = fileURLToPath(new URL('./serve.mjs', import.meta.url))
/** The compiler rewrites this file at each change. Published packages lack it, so their bundle is always current. */
const compiled = fileURLToPath(new URL('../../../.tsbuildinfo', import.meta.url))

export async function loadServe(): Promise<CommandModule> {
  // Coverage is measured for each module, so a coverage run avoids the bundle.
  const isUsable = process.env['NODE_V8_COVERAGE'] === undefined && isCurrent(bundle)
  const module = isUsable ? './serve.mjs' : './serve-command.js'
  return (await import(module)) as CommandModule
}

/** Whether the build has written a file since the modules were last compiled. */
export const isCurrent = (file: string): boolean => isNewer(file, compiled)

/** Whether a file exists and was changed after another one, or without it. */
export function isNewer(file: string, other: string): boolean {
  const [changed = 0, otherChanged = 0] = [file, other].map(
    (each) => statSync(each, { throwIfNoEntry: false })?.mtimeMs,
  )
  return changed > otherChanged
}
