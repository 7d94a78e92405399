/** The parts of `dist/` beside the modules. Each is built only if it is needed, and a source has changed since. */
import { spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../checkout.js'
import { BuildError, compiler } from './compile-changed.js'
import type { Digests } from './source-digests.js'

export const allSteps = ['types', 'index', 'site', 'admin', 'bundles', 'completion'] as const
export type BuildStep = (typeof allSteps)[number]

/** The steps after an edit. `zoospec explore` and `zoospec completion` make up for the other two when they are called. */
export const usualSteps = allSteps.filter((step) => step !== 'site' && step !== 'completion')

interface Recipe {
  /** Node's arguments. */
  readonly command: readonly string[]
  /** A file of `dist/` that the step writes. */
  readonly output: string
  readonly after?: BuildStep
}

const recipes: Readonly<Record<BuildStep, Recipe>> = {
  // Checking takes longer than writing the declarations, so the tasks `build` and `types` do it. Each further checker would repeat work.
  types: {
    command: [compiler, '-p', 'tools/build/tsconfig.declarations.json', '--noCheck', '--checkers', '1'],
    output: '.tsbuildinfo',
  },
  index: { command: ['dist/tools/build/write-spec-index.js'], output: 'spec-index.json' },
  site: { command: ['dist/tools/build/write-site.js'], output: 'site/index.html', after: 'index' },
  admin: { command: ['dist/tools/build/write-admin-page.js'], output: 'admin/index.html' },
  // `zoospec serve` ignores a bundle that is older than the compiler's last run.
  bundles: {
    command: ['dist/tools/build/bundle-server.js'],
    output: 'src/cli/serve/serve.mjs',
    after: 'types',
  },
  completion: {
    command: ['dist/tools/build/write-completion.js'],
    output: 'src/cli/completion.bash',
    after: 'types',
  },
}

/** The digest of all sources, then the steps that were built from them. `src/site/io/rebuild-site.ts` reads it too. */
const record = join(root, 'dist/.built')

/** @param sources the result of `compileChanged` */
export function buildSteps(needed: readonly BuildStep[], sources: Digests): void {
  const digest = hash(
    'sha1',
    Object.entries(sources)
      .map(([path, [, content]]) => path + content)
      .join(),
  )
  const [recorded, ...steps] = existsSync(record) ? readFileSync(record, 'utf8').split('\n') : []
  const built = new Set(recorded === digest ? steps : [])
  const save = (): void => writeFileSync(record, [digest, ...built].join('\n'))
  const wanted = new Set(needed.flatMap((step) => [step, recipes[step].after]))
  for (const step of allSteps.filter((each) => wanted.has(each))) {
    const { command, output } = recipes[step]
    if (built.has(step) && existsSync(join(root, 'dist', output))) continue
    built.delete(step)
    save()
    // Standard output may carry TAP, or the JSON of `npm pack`.
    const { status } = spawnSync(process.execPath, command, { cwd: root, stdio: ['ignore', 2, 2] })
    if (status !== 0) throw new BuildError(`The build failed at its step "${step}".`)
    built.add(step)
    save()
  }
}
