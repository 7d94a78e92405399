/**
 * Module hooks (`node:module`) for files outside of the package: they strip types, and resolve `zoospec` and `xstate` to this
 * package if the file has none of its own. For the check of an upgrade, they also make a file record its blocks.
 */
import { existsSync, readFileSync } from 'node:fs'
import type { LoadFnOutput, RegisterHooksOptions, ResolveFnOutput } from 'node:module'
import { fileURLToPath } from 'node:url'
import { markBlocks } from '../coverage/mark-blocks.js'
import { recordingQuery } from './recorded-blocks.js'
import { stripTypes } from './strip-types.js'
import { decodeText } from '../../base/text/decode-text.js'

/** The package's folder, as a URL with a slash at its end. */
const root = new URL('../../../../', import.meta.url).href
const ours = /^(zoospec|xstate)(\/|$)/

interface Context {
  readonly parentURL?: string | undefined
}

export const sourceHooks: RegisterHooksOptions = {
  resolve(specifier, context, next) {
    const built = builtOf(specifier, context.parentURL)
    if (built !== undefined) return next(built, context)
    try {
      return withRecording(next(specifier, context), specifier, context)
    } catch (error) {
      const instead = otherwise(error, specifier, context.parentURL)
      return withRecording(next(instead.specifier, { ...context, ...instead.context }), specifier, context)
    }
  },
  load(url, context, next) {
    return withMarkedBlocks(url, stripped(url) ?? next(url, context))
  },
}

/** Whether an import names another file of the same author, and neither a package nor a file of this one. */
export const isAuthorsFile = (specifier: string, url: string): boolean =>
  /^(\.{0,2}\/|file:).*\.m?[jt]s$/.test(specifier) &&
  !['spec/', 'src/', 'dist/'].some((directory) => url.startsWith(root + directory))

/** A file that records its blocks imports recording copies of its author's other files, but never of this package's. */
function withRecording(
  resolved: ResolveFnOutput,
  specifier: string,
  { parentURL }: Context,
): ResolveFnOutput {
  return isAuthorsFile(specifier, resolved.url) && parentURL?.endsWith(recordingQuery)
    ? { ...resolved, url: resolved.url + recordingQuery }
    : resolved
}

function withMarkedBlocks(url: string, loaded: LoadFnOutput): LoadFnOutput {
  if (!url.endsWith(recordingQuery) || loaded.format !== 'module') return loaded
  const path = fileURLToPath(url)
  const source = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source)
  try {
    return {
      ...loaded,
      source: markBlocks(source, path, new URL('recorded-blocks.js', import.meta.url).href),
    }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    // Node can know syntax that the parser doesn't. The file then records nothing, and `own-code.ts` reports that.
    return loaded
  }
}

/** The alternative for a module that was not found. Throws the error again if there is none. */
function otherwise(
  error: unknown,
  specifier: string,
  parent: string | undefined,
): { readonly specifier: string; readonly context: Context } {
  if ((error as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw error
  if (ours.test(specifier)) return { specifier, context: { parentURL: `${root}package.json` } }
  const source = sourceOf(specifier, parent)
  if (source === undefined) throw error
  return { specifier: source, context: {} }
}

/** A TypeScript file as JavaScript; undefined for others. */
function stripped(url: string) {
  if (!/^file:.*\.m?ts$/.test(url.replace(recordingQuery, ''))) return undefined
  const path = fileURLToPath(url)
  const source = stripTypes(decodeText(readFileSync(path)), path)
  return { format: 'module' as const, source, shortCircuit: true }
}

/** Imports of this package's sources resolve to the built files. */
function builtOf(specifier: string, parent: string | undefined): string | undefined {
  if (parent === undefined || !/^\.{1,2}\//.test(specifier)) return undefined
  if (!parent.startsWith(`${root}spec/`) && !parent.startsWith(`${root}src/`)) return undefined
  const built = new URL(`dist/${new URL(specifier, parent).href.slice(root.length)}`, root)
  return existsSync(built) ? built.href : undefined
}

/** `./neighbour.js` may be written `neighbour.ts`, as TypeScript has it. */
function sourceOf(specifier: string, parent: string | undefined): string | undefined {
  if (parent === undefined || !/^\.{1,2}\/.*\.m?js$/.test(specifier)) return undefined
  const source = new URL(specifier.replace(/js$/, 'ts'), parent)
  return source.protocol === 'file:' && existsSync(source) ? source.href : undefined
}
