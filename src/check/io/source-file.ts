/** Loads a TypeScript or JavaScript file by its path, on the main thread or a worker. Errors name file and line. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { basename, dirname, extname, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { didYouMean, InputError } from '../model/input-error.js'
import { recordingQuery } from './recorded-blocks.js'
import { sourceHooks } from './source-hooks.js'
import { SourceError, stripTypes } from './strip-types.js'
import { watchGlobals } from './watch-globals.js'
import { decodeText } from '../../base/text/decode-text.js'

const extensions = ['.ts', '.mts', '.js', '.mjs']

// Once for each thread: threads don't share module state.
let registered = false

/** The exports of a file, or of a copy that records its blocks. Throws an {@link InputError}. */
export async function importFile(
  path: string,
  what: string,
  { recordsBlocks = false } = {},
): Promise<Readonly<Record<string, unknown>>> {
  const file = resolve(path)
  const shown = relative('', file).startsWith('..') ? file : path
  checkReadable(file, shown, what)
  try {
    stripTypes(decodeText(readFileSync(file)), shown)
  } catch (error) {
    if (error instanceof SourceError) throw new InputError(error.message, { cause: error })
    throw error
  }
  if (!registered) {
    registerHooks(sourceHooks)
    watchGlobals()
    registered = true
  }
  try {
    return (await import(pathToFileURL(file).href + (recordsBlocks ? recordingQuery : ''))) as Record<
      string,
      unknown
    >
  } catch (error) {
    throw new InputError(`${shown}${lineIn(error, file)}: ${messageOf(error)}`, { cause: error })
  }
}

function checkReadable(file: string, shown: string, what: string): void {
  if (!existsSync(file)) {
    const folder = dirname(file)
    const there = existsSync(folder)
      ? readdirSync(folder).filter((name) => extensions.includes(extname(name)))
      : []
    const where = existsSync(folder) ? '' : `, nor a folder ${folder}`
    throw new InputError(`${shown}: no such file${where}${didYouMean(basename(file), there)}`)
  }
  if (!statSync(file).isFile()) throw new InputError(`${shown}: expected a file, found a folder`)
  if (!extensions.includes(extname(file)))
    throw new InputError(`${shown}: expected a ${what} in a file that ends in ${extensions.join(', ')}`)
}

/** The line and column at which an error was thrown, as `:12:3`. */
function lineIn(error: unknown, file: string): string {
  const stack = error instanceof Error ? (error.stack ?? '') : ''
  // Node names a module by its real path, unless it runs with --preserve-symlinks.
  for (const name of [realpathSync(file), file].flatMap((path) => [pathToFileURL(path).href, path])) {
    const at = stack.indexOf(`${name}:`)
    const found = at === -1 ? null : /^:\d+(:\d+)?/.exec(stack.slice(at + name.length))
    if (found !== null) return found[0]
  }
  return ''
}

function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return `throws ${String(error)}`
  const { code } = error as NodeJS.ErrnoException
  if (code === 'ERR_MODULE_NOT_FOUND') return error.message.split('\n')[0] ?? ''
  return error.name === 'Error' || error.name === 'SourceError'
    ? error.message
    : `${error.name}: ${error.message}`
}
