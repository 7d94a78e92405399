/** Removes outputs of moved or deleted sources from `dist/`: otherwise old tests would still run. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join, normalize } from 'node:path'

const compiled = /\.(js|js\.map|d\.ts)$/

/** @returns the files that it removed, from the checkout's root */
export function removeStaleOutput(checkout: string): readonly string[] {
  const oldNames = JSON.parse(readFileSync(join(checkout, 'tools/build/old-names.json'), 'utf8')) as object
  const stubs = Object.keys(oldNames).flatMap((name) => [`${name}.js`, `${name}.d.ts`].map(normalize))
  const stale = ['spec', 'src', 'tools', 'test', 'docs/examples']
    .filter((folder) => existsSync(join(checkout, 'dist', folder)))
    .flatMap((folder) =>
      readdirSync(join(checkout, 'dist', folder), { recursive: true, encoding: 'utf8' }).map((file) =>
        join(folder, file),
      ),
    )
    .filter((file) => compiled.test(file) && !existsSync(join(checkout, file.replace(compiled, '.ts'))))
    .filter((file) => !stubs.includes(file))
    .map((file) => join('dist', file))
  for (const file of stale) rmSync(join(checkout, file))
  return stale
}
