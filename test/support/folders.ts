/** Temporary folders and files. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'

/** Creates a folder that the caller removes with {@link removeFolder}. */
export const newFolder = (): string => mkdtempSync(join(tmpdir(), 'zoospec-test-'))

export const removeFolder = (folder: string): void => rmSync(folder, { recursive: true, force: true })

/** Creates a folder with these files. Teardowns run in reverse order, so a server that starts later stops before its folder is removed. */
export function temporaryFolder(t: ExecutionContext, files: Readonly<Record<string, string>> = {}): string {
  const folder = newFolder()
  t.teardown(() => removeFolder(folder))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return folder
}

/** Writes a file into a folder of its own, and returns its path. */
export const temporaryFile = (t: ExecutionContext, name: string, text: string): string =>
  join(temporaryFolder(t, { [name]: text }), name)
