/** Serves a user's variant or recipe as ES modules for `zoospec explore`: strips the types, and rewrites the imports for a browser. */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, resolve } from 'node:path'
import { stripTypes } from '../../check/io/strip-types.js'
import { decodeText } from '../../base/text/decode-text.js'

/** This package's own modules, by the names that it exports. */
const { resolve: exportedFile } = createRequire(import.meta.url)

/** Returns a module's source by its URL, or null. Only the user's file and its imports are served. */
export function variantModules(
  file: string,
  exported: 'variant' | 'recipe' = 'variant',
): (path: string) => string | null {
  const addresses = new Map<string, string>()
  const addressOf = (path: string): string => {
    const known = addresses.get(path)
    if (known !== undefined) return known
    const address = `modules/${addresses.size}/${basename(path).replace(/\.\w+$/, '')}.js`
    addresses.set(path, address)
    return address
  }
  const first = addressOf(resolve(file))
  return (asked) => {
    if (asked === 'modules/own.js')
      return `export { ${exported} } from '/${first}'\nexport const file = ${JSON.stringify(file)}\n`
    const [path] = [...addresses].find(([, address]) => address === asked) ?? []
    if (path === undefined) return null
    try {
      const text = decodeText(readFileSync(path))
      return withImports(/ts$/.test(path) ? stripTypes(text, path) : text, (name) => {
        if (name === 'xstate') return '/xstate.js'
        const file = importedFile(name, path)
        if (file === null) throw new Error(`${path} imports ${name}, which a page can't have`)
        return `/${addressOf(file)}`
      })
    } catch (error) {
      // A browser says only that a module can't be had, not why.
      return `throw new Error(${JSON.stringify((error as Error).message)})\n`
    }
  }
}

/** An operator's procedure as a module. */
export const procedureModule =
  (file: string) =>
  (asked: string): string | null =>
    asked === 'modules/own.js'
      ? `export const procedure = ${JSON.stringify(decodeText(readFileSync(file)))}\nexport const file = ${JSON.stringify(file)}\n`
      : null

function importedFile(name: string, by: string): string | null {
  if (name.startsWith('zoospec/')) return exportedFile(name.replace(/\.js$/, ''))
  if (!name.startsWith('.')) return null
  const path = resolve(dirname(by), name)
  // What is written `./other.js` may be `other.ts`.
  return [path, path.replace(/js$/, 'ts')].find((each) => existsSync(each)) ?? null
}

/** `import ... from`, `export ... from` and `import` alone, where a line begins: not what a comment or a text says. */
const imported = /^(\s*(?:import|export)\b[\w\s{},*$]*\bfrom\s*|\s*import\s*)(['"])([^'"]+)\2/gm

function withImports(text: string, addressOf: (name: string) => string): string {
  return text.replaceAll(
    imported,
    (_, start: string, quote: string, name: string) => `${start}${quote}${addressOf(name)}${quote}`,
  )
}
