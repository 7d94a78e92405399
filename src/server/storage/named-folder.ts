/** Finds a server's files below a folder that an operator names: `dataDir`, its `version-2`, or a folder that keeps earlier files. */
import { type Disk, inFolder } from './disk.js'
import { isForbidden, StorageError } from './errors.js'
import { type FileKind, sorted, versionFolder } from './names.js'

const kinds: readonly FileKind[] = ['snapshot', 'log']

/** The folder with files of some kinds: `version-2` in the named one, or the named one itself. Undefined if neither has any. */
export function folderWith(
  disk: Disk,
  path: string,
  wanted: readonly FileKind[] = kinds,
): string | undefined {
  const below = inFolder(path, versionFolder)
  // A stray file beside `version-2` is not the server's, and a `version-2` in another one is not either.
  const places = isVersionFolder(path) ? [path, below] : [below, path]
  return places.find((folder) => wanted.some((kind) => sorted(kind, namesIn(disk, folder) ?? []).length > 0))
}

export const isVersionFolder = (path: string): boolean => parentOf(path) !== undefined

/** The `dataDir` of a folder `version-2`; undefined for another folder. */
export function parentOf(path: string): string | undefined {
  const { parent, name } = splitPath(path)
  return name === versionFolder ? parent : undefined
}

/** Splits off a path's last name, at a slash or at Windows' backslash. `prefix` is all that stands before the name. */
export function splitPath(path: string): { parent: string; prefix: string; name: string } {
  const [, prefix = '', name = ''] = /^(.*[/\\])?([^/\\]+)[/\\]*$/.exec(path) ?? []
  // A root keeps its separator: `C:` alone is the drive's current folder.
  const parent = prefix.replace(/(?<!^|^[a-z]:)[/\\]+$/i, '')
  return { parent: parent === '' ? '.' : parent, prefix, name }
}

/** Undefined if there is no such folder. Throws for one that this user may not read, which would look empty. */
export function namesIn(disk: Disk, folder: string): readonly string[] | undefined {
  try {
    return disk.list(folder)
  } catch (error) {
    if (isForbidden(error)) throw error
    return undefined
  }
}

/** The folders below one that have a server's files: one of them may be meant. */
export function serversBelow(disk: Disk, path: string): readonly string[] {
  const names = namesIn(disk, path) ?? []
  const folders = names.filter((name) => name !== versionFolder).map((name) => inFolder(path, name))
  return folders.filter((folder) => {
    try {
      return folderWith(disk, folder) !== undefined
    } catch {
      // A folder such as lost+found is no candidate.
      return false
    }
  })
}

/** Whether a server has started with this `dataDir` or `dataLogDir`. */
export function hasData(disk: Disk, dataDir: string): boolean {
  const names = namesIn(disk, inFolder(dataDir, versionFolder)) ?? []
  return names.some((name) => !/\.(lock|tmp)$/.test(name))
}

/**
 * Rejects a new server's `dataDir` that has files of a server itself: it would begin with an empty tree, in a new folder `version-2` beside
 * them. Throws a {@link StorageError}.
 */
export function refuseVersionFolder(disk: Disk, dataDir: string): void {
  if (hasData(disk, dataDir)) return
  const names = namesIn(disk, dataDir) ?? []
  const logs = sorted('log', names)
  const snapshots = sorted('snapshot', names)
  const parent = parentOf(dataDir)
  // A snapshot alone can be a backup that somebody keeps there.
  const [found] = parent === undefined && logs.length === 0 ? [] : [...snapshots, ...logs]
  if (found === undefined) return
  throw new StorageError(
    dataDir,
    `has the files of a server (${found.name}), but a server reads those in the directory version-2 below its dataDir or dataLogDir`,
    parent === undefined ? 'Move them there' : `Did you mean ${parent}?`,
  )
}
