/** Reads a flag with a value. */
import type { Flags } from '../usage.js'

/** Undefined without the flag. */
export function textFlag(flags: Flags, name: string): string | undefined {
  const value = flags.get(name)
  return typeof value === 'string' ? value : undefined
}
