/** Imports a built module with a mutant in it, without the copy of the build that whole test suites need. */
import { randomUUID } from 'node:crypto'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'esbuild'
import { root } from '../checkout.js'
import { applyMutant, builtFile, type Mutant } from './mutant.js'

/**
 * Writes the module, its imports and the mutants into one file, which the caller removes.
 * @param module the built file, from the checkout's root
 */
export async function bundleMutated(module: string, ...mutants: readonly Mutant[]): Promise<string> {
  // The file is in the build's folder, because packages are found from there. Its name is unique, because Node caches imports by name.
  const outfile = join(root, 'dist', `mutant-${randomUUID()}.mjs`)
  await build({
    absWorkingDir: root,
    entryPoints: [module],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    logLevel: 'error',
    plugins: [mistakesOf(mutants)],
  })
  return outfile
}

export async function importMutated(module: string, ...mutants: readonly Mutant[]): Promise<unknown> {
  const file = await bundleMutated(module, ...mutants)
  try {
    return await import(pathToFileURL(file).href)
  } finally {
    await rm(file)
  }
}

function mistakesOf(mutants: readonly Mutant[]): Plugin {
  return {
    name: 'mutants',
    setup({ onLoad }) {
      onLoad({ filter: /\.js$/ }, async ({ path }) => {
        const text = await readFile(path, 'utf8')
        // Modules find their files from where they were compiled.
        const place = JSON.stringify(pathToFileURL(path).href)
        return {
          contents: mutants
            .filter((each) => path === join(root, builtFile(each)))
            .reduce((patched, each) => applyMutant(each, patched), text)
            .replaceAll('import.meta.url', place),
        }
      })
    },
  }
}
