/** Resolves a path argument of `zoospec log` or `zoospec snapshot` to files: the named one, or those of a data directory. */
import { statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import type { Disk } from '../../server/storage/disk.js'
import { folderWith } from '../../server/storage/named-folder.js'
import { type FileKind, sorted, versionFolder, zxidOf } from '../../server/storage/names.js'

/** Oldest first; none if the folder has no such file. Throws {@link InputError}. */
export function dataFilesAt(disk: Disk, kind: FileKind, path: string): readonly string[] {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) throw new InputError(`${path}: there is no such file or directory`)
  if (!found.isDirectory()) return [path]
  const whole = resolve(path)
  const folder = folderWith(disk, whole, [kind])
  if (folder === undefined) return []
  const shown = folder === whole ? path : join(path, versionFolder)
  return sorted(kind, disk.list(folder)).map(({ name }) => join(shown, name))
}

/** Names the files of a data directory that look like its snapshots or logs, and that {@link dataFilesAt} leaves out. */
export function describeSkipped(disk: Disk, kind: FileKind, path: string): readonly string[] {
  const folder = statSync(path).isDirectory() ? folderWith(disk, resolve(path), [kind]) : undefined
  const names = folder === undefined ? [] : disk.list(folder)
  return names
    .filter((name) => name.startsWith(`${kind}.`) && zxidOf(kind, name) === undefined)
    .map((name) => `${join(folder!, name)}: not verified, because a server ignores a file of this name`)
}
