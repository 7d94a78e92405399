/**
 * Digests of the files that a request names, and of their relative imports: a run can only continue from a checkpoint if they
 * are unchanged. Imports are found in the text, so a comment that looks like one counts too.
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Digests } from '../engine/checkpoint-format.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isModelFile } from '../model/model-options.js'
import { decodeText } from '../../base/text/decode-text.js'

const imports = /(?:\bfrom|\bimport)\s*\(?\s*['"](\.{1,2}\/[^'"]+)['"]/g

/** Normalizes separators, because the processes of a distributed run may be on different operating systems. */
const withSlashes = (path: string): string => path.replaceAll(sep, '/')

/** The digests of the files of a variant or a model, by path from the working folder. */
export function digestsOf({ model, variant }: ModelRequest): Digests {
  const sources = readSources([
    ...(isModelFile(model) ? [model] : []),
    ...(variant === undefined ? [] : [variant]),
  ])
  const digests: Record<string, string> = {}
  for (const [name, text] of sources)
    digests[name] = text === null ? 'missing' : createHash('sha256').update(text).digest('hex')
  return { ...digests, 'zoospec itself': ownDigest() }
}

/** The texts of files and of their relative imports, by path from the working folder; null for a missing file. */
export function readSources(files: readonly string[]): ReadonlyMap<string, string | null> {
  const sources = new Map<string, string | null>()
  const waiting = files.map((path) => resolve(path))
  for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
    const name = withSlashes(relative('', path))
    if (sources.has(name)) continue
    const text = statSync(path, { throwIfNoEntry: false })?.isFile() ? decodeText(readFileSync(path)) : null
    sources.set(name, text)
    for (const [, specifier = ''] of text?.matchAll(imports) ?? [])
      waiting.push(sourceOf(resolve(dirname(path), specifier)))
  }
  return sources
}

let own: string | undefined

/** The digest of the spec and the checker: other versions have other states. */
function ownDigest(): string {
  return (own ??= digestOfFolders(['spec', 'src/check', 'src/core/machine']))
}

/** The digests of files that a command line names. */
export function digestOfFiles(paths: readonly string[]): Digests {
  return Object.fromEntries(
    paths.map((path) => [
      withSlashes(relative('', path)),
      createHash('sha256').update(readFileSync(path)).digest('hex'),
    ]),
  )
}

/** The digest of folders of this package. */
export function digestOfFolders(folders: readonly string[]): string {
  const hash = createHash('sha256')
  for (const folder of folders) {
    const root = fileURLToPath(new URL(`../../../${folder}/`, import.meta.url))
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.js'))
      .map(withSlashes)
    for (const name of files.sort()) hash.update(name).update(readFileSync(join(root, name)))
  }
  return hash.digest('hex')
}

/** `./neighbour.js` may be written `neighbour.ts`, as TypeScript has it. */
export function sourceOf(path: string): string {
  const source = path.replace(/js$/, 'ts')
  return !existsSync(path) && existsSync(source) ? source : path
}
