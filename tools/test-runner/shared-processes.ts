/**
 * Starting a process and loading its code take longer than most test files, so several files run in one. Files that only compute
 * stay among themselves, because they would make the others exceed their timeouts.
 */
import { writeFileSync } from 'node:fs'
// These paths become specifiers of modules, which have slashes on Windows too.
import { join, relative } from 'node:path/posix'
import { compiledPath, type TestFile } from './test-files.js'

const filesPerProcess = { quick: 24, long: 8, night: 1 }

/** What ava starts a process for. */
export interface TestProcess {
  readonly module: string
  readonly computes: boolean
}

export const ownProcess = ({ path, computes }: TestFile): TestProcess => ({
  module: compiledPath(path),
  computes,
})

/** Divides a list evenly. Neighbours stay together, because they load the same modules. */
export function evenParts<Item>(items: readonly Item[], maxItems: number): readonly (readonly Item[])[] {
  const parts = Math.ceil(items.length / maxItems)
  const start = (part: number) => Math.round((part * items.length) / parts)
  return Array.from({ length: parts }, (_, part) => items.slice(start(part), start(part + 1)))
}

/** Writes a module into the folder for each shared process. The files belong to one set. */
export function shareProcesses(files: readonly TestFile[], folder: string): readonly TestProcess[] {
  const set = files[0]?.set ?? 'quick'
  const load = (path: string, query = ''): string =>
    `import '${relative(folder, compiledPath(path))}${query}'\n`
  const shared = [true, false].flatMap((computes) => {
    const paths = files.filter((file) => !file.isAlone && file.computes === computes).map(({ path }) => path)
    return evenParts(paths, filesPerProcess[set]).map((part, at) => {
      const module = join(folder, `${computes ? 'computing' : 'communicating'}-${set}-${at + 1}.js`)
      const imports = part.map((path) => load('test/support/begin-file.ts', `?${path}`) + load(path))
      writeFileSync(module, load('test/support/take-turns.ts') + imports.join(''))
      return { module, computes }
    })
  })
  return [...shared, ...files.filter(({ isAlone }) => isAlone).map(ownProcess)]
}
