/** Finds the variants in a directory. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, parse } from 'node:path'
import { decodeText } from '../../base/text/decode-text.js'
import { OptionError } from '../plan/check-options.js'

const exportsVariant = /\bexport\s+(?:const|let|var)\s+variant\b|\bexport\s*\{[^}]*\bvariant\b/
const exportsOtherName = /\bexport\s+(?:default|const\s+\w+\s*=)\s*defineVariant\(/

/**
 * The files of a directory that export a variant, sorted by name. Any other path stands for itself.
 * Throws an {@link OptionError} if the directory has none.
 */
export function listVariants(folder: string): readonly string[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [folder]
  const sources = readdirSync(folder)
    .filter((name) => /(?<!\.d)\.[mc]?[jt]s$/.test(name))
    .sort()
    .map((name) => join(folder, name))
    .map((file) => ({ file, text: decodeText(readFileSync(file)) }))
  const isImported = (file: string) => sources.some(({ text }) => text.includes(`./${parse(file).name}.`))
  // Loading refuses a variant under another name, unless it is only a part of another variant.
  const files = sources
    .filter(
      ({ file, text }) => exportsVariant.test(text) || (exportsOtherName.test(text) && !isImported(file)),
    )
    .map(({ file }) => file)
  if (files.length > 0) return files
  throw new OptionError(`--variant: no file in ${folder} exports a variant`)
}
