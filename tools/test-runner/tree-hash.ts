/** Identifies the code under test by its content, which a rebase or a reworded message keeps. */
import { spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { digestSources } from '../build/source-digests.js'
import { root } from '../checkout.js'

/** Undefined if git fails, and in an archive, also one that was unpacked inside another repository. */
function git(...args: string[]): string | undefined {
  if (!existsSync(join(root, '.git'))) return undefined
  const { status, stdout } = spawnSync('git', ['--git-dir=.git', ...args], { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.trimEnd() : undefined
}

/** The hash of the last commit's tree. Without git, a digest of the sources. */
export const hashTree = (): string =>
  git('rev-parse', 'HEAD^{tree}') ??
  hash(
    'sha1',
    Object.entries(digestSources(root, {}))
      .map(([path, [, content]]) => path + content)
      .join(),
  )

/** The lines of `git status` for the files that {@link hashTree} doesn't cover. */
export const listUncommitted = (): string => git('--no-optional-locks', 'status', '--porcelain') ?? ''
