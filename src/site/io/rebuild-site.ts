/** The site takes longer to build than all the rest. So `npm run build` skips it, and `zoospec explore` rebuilds it when it is stale. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Does nothing in an installed package, whose site is always current.
 * @returns false if the build has failed; its errors are on standard error
 */
export function rebuildStaleSite(checkout: string): boolean {
  const tasks = join(checkout, 'tools/run.js')
  if (!existsSync(tasks) || isCurrent(checkout)) return true
  process.stderr.write('Building the site, because its sources have changed…\n')
  return spawnSync(process.execPath, [tasks, 'build:site'], { stdio: ['ignore', 2, 2] }).status === 0
}

/** The build lists its finished steps in `dist/.built`, and clears the list when a source has changed. */
function isCurrent(checkout: string): boolean {
  const record = join(checkout, 'dist/.built')
  return (
    existsSync(join(checkout, 'dist/site')) &&
    existsSync(record) &&
    readFileSync(record, 'utf8').split('\n').includes('site')
  )
}
