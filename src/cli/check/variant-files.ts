/** The variants in the folder that `--variant` names. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../../base/text/decode-text.js'
import { type Flags, UsageError } from '../usage.js'

const exportsVariant = /\bexport\s+(?:const|let|var)\s+variant\b|\bexport\s*\{[^}]*\bvariant\b/

/** Sorted by name; files that export no variant are left out. Empty if the flag names no folder. Throws a {@link UsageError}. */
export function variantFiles(flags: Flags, help: string): readonly string[] {
  const folder = flags.get('variant')
  if (typeof folder !== 'string' || statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    return []
  const files = readdirSync(folder)
    .filter((name) => /(?<!\.d)\.[mc]?[jt]s$/.test(name))
    .sort()
    .map((name) => join(folder, name))
    .filter((file) => exportsVariant.test(decodeText(readFileSync(file), file)))
  if (files.length > 0) return files
  throw new UsageError(`--variant: no file in ${folder} exports a variant`, help)
}
