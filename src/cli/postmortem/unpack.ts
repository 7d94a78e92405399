/** Unpacks an archive into a temporary folder, with the system's `tar` or `unzip`. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { InputError } from '../../check/model/input-error.js'

const archive = /\.(tar(\.\w+)?|tgz|txz|tbz2?|zip)$/i

/** @returns the folder with its content; a folder itself. Throws {@link InputError} */
export function unpacked(path: string, scratch: () => string): string {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) throw new InputError(`${path}: there is no such file or folder`)
  if (found.isDirectory()) return path
  if (!archive.test(path))
    throw new InputError(
      `${path}: expected a folder, or an archive such as .tar.gz or .zip; a server’s own log needs --log`,
    )
  const folder = join(scratch(), basename(path))
  mkdirSync(folder)
  const [program, ...args] = /\.zip$/i.test(path)
    ? ['unzip', '-q', resolve(path)]
    : ['tar', '--no-same-owner', '-xf', resolve(path)]
  const { status, stderr, error } = spawnSync(program!, args, {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  if (status === 0) return folder
  throw new InputError(
    `${path}: ${program} can't unpack it (${error?.message ?? stderr.trim().split('\n')[0]}); unpack it yourself, and name the folder`,
  )
}
