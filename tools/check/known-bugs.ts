/** The known bugs: every file of `spec/variants` that exports a variant. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { sourceFolder } from '../checkout.js'

/** Their ids, which are the names of their files. */
export function knownBugs(): readonly string[] {
  return readdirSync(sourceFolder)
    .filter((file) => readFileSync(join(sourceFolder, file), 'utf8').includes('\nexport const variant ='))
    .map((file) => basename(file, '.ts'))
    .sort()
}
