/** Reads the files of a checkout that can name a rule. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import type { SourceFile } from './find-places.js'
import { decodeText } from '../../src/base/text/decode-text.js'

/** Every hand-written text file of `spec/`, `src/`, `tools/`, `test/` and `docs/`. */
export function readCheckout(checkout: string): SourceFile[] {
  return ['spec', 'src', 'tools', 'test', 'docs'].flatMap((folder) =>
    readdirSync(join(checkout, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && /\.(ts|md|txt|py)$/.test(entry.name))
      .filter((entry) => entry.name !== 'editions.txt') // it also names clauses that no longer exist
      .map((entry) => join(entry.parentPath, entry.name))
      .map((file) => ({
        file,
        path: file
          .slice(checkout.length + 1)
          .split(sep)
          .join('/'),
      }))
      .map(({ file, path }) => ({ path, text: decodeText(readFileSync(file)) })),
  )
}
