/** Turns an edit of a source file into a mutant of the build. */
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'
import { builtFile, type Mutant } from '../../../tools/mutants/mutant.js'

/** Replaces the whole module by its edited and compiled source. */
export function compileEdit(file: string, find: string | RegExp, replace: string): Mutant {
  const { code } = transformSync(readFileSync(file, 'utf8').replace(find, replace), { loader: 'ts' })
  const mutant = { id: file, file, rules: [], offset: 0, find: '', replace: code }
  return { ...mutant, find: readFileSync(builtFile(mutant), 'utf8') }
}
