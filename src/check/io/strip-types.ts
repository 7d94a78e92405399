/** Strips types from TypeScript by replacing them with blanks, so lines and columns stay. JavaScript is returned unchanged. */
import { createRequire } from 'node:module'
import type { transformSync } from '@swc/wasm-typescript'

/** Loaded when needed: it takes 0.1 s, and most runs have no variant. */
const stripper = (): { readonly transformSync: typeof transformSync } =>
  createRequire(import.meta.url)('@swc/wasm-typescript') as { readonly transformSync: typeof transformSync }

/** A syntax error, with file, line and column. */
export class SourceError extends Error {
  override readonly name = 'SourceError'
}

/** The error that the stripper throws. */
interface Complaint {
  readonly message: string
  readonly snippet?: string
  readonly startLine?: number
  readonly startColumn?: number
}

/** Throws a {@link SourceError} that names file and line. */
export function stripTypes(text: string, path: string): string {
  try {
    return stripper().transformSync(text, { mode: 'strip-only', filename: path }).code
  } catch (thrown) {
    const { message, snippet, startLine, startColumn } = thrown as Complaint
    const at = startLine === undefined ? '' : `:${startLine}:${(startColumn ?? 0) + 1}`
    throw new SourceError(`${path}${at}: ${message}${snippet === undefined ? '' : `\n${snippet.trimEnd()}`}`)
  }
}
