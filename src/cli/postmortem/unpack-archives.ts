/** Unpacks archives, and folders of archives, into a temporary folder with the system's `tar` or `unzip`. */
import { spawnSync } from 'node:child_process'
import { chmodSync, copyFileSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
import { InputError } from '../../check/model/input-error.js'
import { hasData, isFolder } from './data-folders.js'
import { isConfiguration, isServerLog } from './find-servers.js'
import { partsOf, sharedParts } from './pair-folders.js'

const archive = /\.(tar(\.\w+)?|tgz|txz|tbz2?|zip)$/i

export class Unpacker {
  /** Archives that stay packed, because their folder has unpacked data too. */
  readonly skipped: string[] = []
  private scratch: ScratchFolder | undefined
  /** The beginning of the paths of unpacked files, which reports leave out. */
  private prefix = ''

  get hasUnpacked(): boolean {
    return this.scratch !== undefined
  }

  /** @returns a folder with the content of each path. Throws {@link InputError} */
  folders(paths: readonly string[]): string[] {
    // Archives keep their places relative to each other, which tell the servers apart.
    const common = Math.min(
      ...paths.map((path) => sharedParts(dirname(resolve(path)), dirname(resolve(paths[0]!)))),
    )
    const unpacked = new Set<string>()
    return paths.map((path) => {
      if (!this.isPacked(path, paths)) return path
      this.scratch ??= new ScratchFolder('postmortem')
      const folder = join(
        this.scratch.path,
        ...partsOf(path)
          .slice(common)
          .map((part) => part.replace(':', '')),
      )
      this.prefix = (paths.length === 1 ? folder : this.scratch.path) + sep
      if (unpacked.has(folder)) return folder
      unpacked.add(folder)
      if (isFolder(path)) unpackAll(path, folder)
      else unpack(path, folder)
      // An archive may contain an archive for each server.
      if (!hasData(folder))
        for (const inner of filesIn(folder).filter(isArchive)) unpackInPlace(join(folder, inner))
      return folder
    })
  }

  /** A text with the paths of unpacked files as they are inside their archives. */
  shown(text: string): string {
    return this.scratch === undefined
      ? text
      : text.replaceAll(this.prefix, '').replaceAll(this.scratch.path + sep, '')
  }

  remove(): void {
    this.scratch?.remove()
  }

  private isPacked(path: string, given: readonly string[]): boolean {
    const found = statSync(path, { throwIfNoEntry: false })
    if (found === undefined) throw new InputError(`${path}: there is no such file or directory`)
    if (!found.isDirectory()) {
      if (isArchive(path)) return true
      throw new InputError(
        `${path}: expected a directory, or an archive such as .tar.gz or .zip; a server’s own log needs --log`,
      )
    }
    if (!hasData(path)) return filesIn(path).some(isArchive)
    const beside = filesIn(path, 0)
      .filter(isArchive)
      .map((name) => join(path, name))
    this.skipped.push(...beside.filter((file) => !given.some((each) => resolve(each) === resolve(file))))
    return false
  }
}

const isArchive = (path: string): boolean => archive.test(path)

/** The relative paths of the files in a folder and, up to a depth, in its folders. */
function filesIn(folder: string, depth = 1): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('._') || entry.name === 'lost+found') return []
    if (!entry.isDirectory()) return entry.isFile() ? [entry.name] : []
    return depth === 0
      ? []
      : filesIn(join(folder, entry.name), depth - 1).map((name) => join(entry.name, name))
  })
}

/** Configurations and logs beside the archives are copied, so that they stay beside the data. */
function unpackAll(source: string, folder: string): void {
  for (const name of filesIn(source)) {
    const [from, to] = [join(source, name), join(folder, name)]
    mkdirSync(dirname(to), { recursive: true })
    if (isArchive(name)) unpack(from, to)
    else if (isConfiguration(name) || isServerLog(name)) copyFileSync(from, to)
  }
}

function unpackInPlace(path: string): void {
  const draft = `${path}.unpacked`
  unpack(path, draft)
  rmSync(path)
  renameSync(draft, path)
}

function unpack(path: string, folder: string): void {
  mkdirSync(folder, { recursive: true })
  const isZip = /\.zip$/i.test(path)
  const [program, ...args] = isZip
    ? ['unzip', '-q', resolve(path)]
    : ['tar', '--no-same-owner', '-xf', resolve(path)]
  const { status, stderr, error } = spawnSync(program!, args, {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
    // GNU tar would make a folder read-only before it has unpacked all of its files. Other tars lack the option.
    env: { ...process.env, TAR_OPTIONS: '--delay-directory-restore' },
  })
  makeAccessible(folder)
  const complaints = error === undefined ? stderr.trim().split('\n') : [error.message]
  const complaint = complaints.find((line) => !line.includes('backslashes as path separators'))
  if (status !== 0 && (status !== 1 || complaint !== undefined))
    throw new InputError(
      `${path}: ${program} can't unpack it (${complaint}); unpack it yourself, and pass the directory`,
    )
}

/** Modes from an archive could keep an ordinary user from reading the files, or from deleting them afterwards. */
function makeAccessible(folder: string): void {
  chmodSync(folder, 0o700)
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) makeAccessible(join(folder, entry.name))
    else if (entry.isFile()) chmodSync(join(folder, entry.name), 0o600)
  }
}
