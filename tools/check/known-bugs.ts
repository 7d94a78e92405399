/** The known bugs: every file of `spec/variants` that exports a variant. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { root, sourceFolder } from '../checkout.js'

/** Their ids, which are the names of their files. */
export function knownBugs(): readonly string[] {
  return readdirSync(sourceFolder)
    .filter((file) => readFileSync(join(sourceFolder, file), 'utf8').includes('\nexport const variant ='))
    .map((file) => basename(file, '.ts'))
    .sort()
}

export const statesFile = join(root, 'tools/check/known-bugs-states.json')

/** The number of distinct states that the search for each bug took, by which tests tell the quick searches from the slow ones. */
export const readStateCounts = (): Readonly<Record<string, number>> =>
  JSON.parse(readFileSync(statesFile, 'utf8')) as Record<string, number>
