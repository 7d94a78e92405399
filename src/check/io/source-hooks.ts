/**
 * Module hooks (`node:module`) for files outside of the package: they strip types, and resolve `zoospec` and `xstate` to this
 * package if the file has none of its own. Newer releases of Node call them synchronously (`hooksAtOnce`), older ones in
 * another thread.
 */
import { existsSync, readFileSync } from 'node:fs'
import type { LoadHook, ResolveHook } from 'node:module'
import { fileURLToPath } from 'node:url'
import { stripTypes } from './strip-types.js'
import { decodeText } from '../../base/text/decode-text.js'

/** The package's folder, as a URL with a slash at its end. */
const root = new URL('../../../../', import.meta.url).href
const ours = /^(zoospec|xstate)(\/|$)/

export const resolve: ResolveHook = async (specifier, context, next) => {
  const built = builtOf(specifier, context.parentURL)
  if (built !== undefined) return next(built, context)
  try {
    return await next(specifier, context)
  } catch (error) {
    const instead = otherwise(error, specifier, context.parentURL)
    return next(instead.specifier, { ...context, ...instead.context })
  }
}

export const load: LoadHook = async (url, context, next) => stripped(url) ?? next(url, context)

interface Context {
  readonly parentURL?: string | undefined
}
type NextHook<Result> = (specifier: string, context: Context) => Result

/** The same for `registerHooks`, which is synchronous. */
export const hooksAtOnce = {
  resolve<Result>(specifier: string, context: Context, next: NextHook<Result>): Result {
    const built = builtOf(specifier, context.parentURL)
    if (built !== undefined) return next(built, context)
    try {
      return next(specifier, context)
    } catch (error) {
      const instead = otherwise(error, specifier, context.parentURL)
      return next(instead.specifier, { ...context, ...instead.context })
    }
  },
  load<Result>(url: string, context: Context, next: NextHook<Result>): Result {
    return (stripped(url) as Result | undefined) ?? next(url, context)
  },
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
  if (!/^file:.*\.m?ts$/.test(url)) return undefined
  const path = fileURLToPath(url)
  const source = stripTypes(decodeText(readFileSync(path), path), path)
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
