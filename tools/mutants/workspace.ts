/** The folder for testing mutants: a copy of the build in which one file at a time is changed, and links to everything else. */
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { isTemporary } from '../checkout.js'
import { applyMutant, builtFile, type Mutant } from './mutant.js'

/** A folder in which the tests run like in the checkout. */
export interface Workspace {
  readonly folder: string
  /** The build contains the mutant until `work` ends. */
  withMutant<Result>(mutant: Mutant, work: () => Promise<Result>): Promise<Result>
  remove(): Promise<void>
}

export async function makeWorkspace(checkout: string): Promise<Workspace> {
  const folder = await mkdtemp(join(tmpdir(), 'zoospec-mutant-'))
  // The server's bundle has the code without the change. Reading source maps would slow down each start.
  const filter = (path: string): boolean =>
    !/\.(mjs|map|d\.ts)$/.test(path) && !isTemporary(relative(checkout, path))
  await cp(join(checkout, 'dist'), join(folder, 'dist'), { recursive: true, filter })
  for (const name of ['node_modules', 'spec', 'test', 'src', 'docs', 'README.md']) {
    await symlink(join(checkout, name), join(folder, name))
  }
  for (const name of ['package.json', 'ava.config.js']) await cp(join(checkout, name), join(folder, name))
  // ava looks for its configuration next to the nearest repository, so this keeps it in the folder.
  await mkdir(join(folder, '.git'))
  return {
    folder,
    async withMutant(mutant, work) {
      const file = join(folder, builtFile(mutant))
      const original = await readFile(file, 'utf8')
      await writeFile(file, applyMutant(mutant, original))
      try {
        return await work()
      } finally {
        await writeFile(file, original)
      }
    },
    remove: () => rm(folder, { recursive: true, force: true }),
  }
}
