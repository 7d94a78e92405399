/** Finds the servers in folders: their snapshots and logs, ids, configurations and own logs. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import type { ServerFiles } from '../../postmortem/files/server-files.js'
import { inOrder } from '../../postmortem/server-names.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { versionFolder } from '../../server/storage/names.js'
import { DataSearch, hasData, isCopy, isFolder, textOf } from './data-folders.js'
import { logsInUse, ownerIn, pairFolders, partsOf, sharedParts } from './pair-folders.js'

export interface FoundServer extends ServerFiles {
  /** The server's text logs that were found beside its data. */
  readonly logFiles: readonly string[]
}

const disk = new FileDisk()

export const isConfiguration = (file: string): boolean =>
  /^zoo.*\.cfg(\.dynamic(\.[\da-f]+)?)?$/.test(basename(file))

export const isServerLog = (file: string): boolean => /\.(log|out)([.-][\w.-]+)?$/.test(basename(file))

/** Throws {@link InputError}. @param search collects the operators' copies that were skipped */
export function findServers(folders: readonly string[], search = new DataSearch()): FoundServer[] {
  const found = folders.flatMap((folder) => {
    const below = search.below(join(folder, '.'))
    // The search reports each folder once, so an empty result may only mean that an earlier argument covered it.
    if (below.length > 0 || hasData(folder)) return below
    throw new InputError(
      `${folder}: no files snapshot.ZXID or log.ZXID in or below this directory; expected a server’s dataDir, or a directory with one for each server`,
    )
  })
  const servers = pairFolders(found)
  const homes = servers.map((server) => homeOf(server.snapshots, servers, folders))
  const ids = servers.map(({ sid }) => sid)
  // A server is named by its myid if that is unique, and otherwise by its folder.
  const names = ids.map((id, at) =>
    id !== undefined && ids.indexOf(id) === ids.lastIndexOf(id)
      ? id
      : nameOf(servers.length === 1 ? [dirname(resolve(servers[0]!.snapshots))] : homes, at),
  )
  const all = servers.map((server, at): FoundServer => {
    const beside = [...filesBelow(homes[at]!, 3), ...filesOfSameOwner(homes[at]!, homes, folders)]
    const texts = beside.filter(isConfiguration).sort().reverse().map(textOf)
    return {
      ...server,
      ...logsInUse(server, texts.join('\n')),
      name: names[at]!,
      disk,
      configuration: configurationOf(texts),
      logFiles: beside.filter(isServerLog),
    }
  })
  return inOrder(names).map((name) => all.find((server) => server.name === name)!)
}

const isWithin = (path: string, folder: string): boolean =>
  sharedParts(path, folder) === partsOf(folder).length

/** A server's files outside its home, recognized by name: `zoo1.log` and the content of `zoo1_logs`, beside `zoo1_data`. */
function filesOfSameOwner(home: string, homes: readonly string[], given: readonly string[]): string[] {
  const [parent, owner] = [dirname(home), ownerIn(basename(home))]
  const isShared = homes.some((other) => other !== home && ownerIn(basename(other)) === owner)
  if (owner === '' || isShared || parent === home) return []
  if (!given.some((folder) => isWithin(parent, folder))) return []
  return readdirSync(parent)
    .filter((name) => name !== basename(home) && ownerIn(name) === owner)
    .map((name) => join(parent, name))
    .filter((path) => !homes.some((other) => isWithin(other, path)))
    .flatMap((path) => (isFolder(path) ? filesBelow(path, 3) : [path]))
}

/**
 * A server's "home": the highest folder with no other server. It leaves the given folders only for its `dataDir` or `zoo.cfg`.
 */
function homeOf(
  snapshots: string,
  servers: readonly { snapshots: string }[],
  given: readonly string[],
): string {
  let home = snapshots
  for (;;) {
    const parent = dirname(home)
    const isAlone = servers.every(
      (other) => other.snapshots === snapshots || !isWithin(other.snapshots, parent),
    )
    const isOwn =
      given.some((folder) => isWithin(parent, folder)) ||
      basename(home) === versionFolder ||
      existsSync(join(parent, 'zoo.cfg'))
    if (parent === home || !isAlone || !isOwn) return home
    home = parent
  }
}

/** The part of its folder's path that tells it from the others. */
function nameOf(homes: readonly string[], at: number): string {
  const common = Math.min(
    ...homes.map((home) => sharedParts(home, homes[at]!)),
    partsOf(homes[at]!).length - 1,
  )
  const name = relative(partsOf(homes[at]!).slice(0, common).join(sep) || sep, resolve(homes[at]!))
  const shorter = name.replace(/^server[-_. ]?(?=\d+$)/, '')
  return homes.some((home) => basename(home) === shorter && home !== homes[at]) ? name : shorter
}

function filesBelow(folder: string, depth: number): string[] {
  const entries = readdirSync(folder, { withFileTypes: true })
  const names = entries.map(({ name }) => name)
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isFile()) return [path]
    return entry.isDirectory() &&
      depth > 0 &&
      !entry.name.startsWith(versionFolder) &&
      entry.name !== 'lost+found' &&
      !isCopy(folder, entry.name, names)
      ? filesBelow(path, depth - 1)
      : []
  })
}

/** The text of the newest file that lists members. If that is a dynamic file, zoo.cfg is appended for the other settings. */
function configurationOf(texts: readonly (string | undefined)[]): string | undefined {
  const members = texts.find((text) => /^\s*server\./m.test(text ?? ''))
  const keys = texts.find((text) => /^\s*dynamicConfigFile/m.test(text ?? ''))
  return members === undefined || keys === undefined ? (members ?? texts[0]) : `${members}\n${keys}`
}
