/** The linter's errors for some files, in a checkout that has nothing else. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { runNode } from '../../support/cli.js'
import { newFolder, removeFolder } from '../../support/folders.js'

interface Diagnostic {
  readonly filename: string
  readonly severity: string
  readonly code: string
  readonly message: string
  readonly help?: string
}

/** @returns the errors of each file, by its path */
export function reports(files: ReadonlyMap<string, string>): (path: string) => string[] {
  const checkout = newFolder()
  try {
    for (const path of ['.oxlintrc.json', 'tsconfig.json', 'package.json', 'tools/lint'])
      cpSync(path, join(checkout, path), { recursive: true })
    symlinkSync(resolve('node_modules'), join(checkout, 'node_modules'), 'junction')
    for (const [path, text] of files) {
      mkdirSync(dirname(join(checkout, path)), { recursive: true })
      writeFileSync(join(checkout, path), text)
    }
    const command = [resolve('node_modules/oxlint/bin/oxlint'), '--format', 'json']
    const { stdout } = runNode(command, { cwd: checkout })
    const { diagnostics } = JSON.parse(stdout) as { diagnostics: readonly Diagnostic[] }
    return (path) =>
      diagnostics
        .filter(({ filename, severity }) => filename.replaceAll('\\', '/') === path && severity === 'error')
        .map(({ code, message, help = '' }) => `${code}: ${message} ${help}`)
  } finally {
    removeFolder(checkout)
  }
}
