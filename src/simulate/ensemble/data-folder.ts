/** What a simulated operator does in a server's data directory. */
import { ConfigError } from '../../server/config/config-error.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { listFiles, readListFile, type StoredLists } from '../../server/ensemble/stored-lists.js'
import { declarationIn } from '../../server/storage/declared-new.js'
import type { SimulatedDisk } from '../simulated-disk.js'
import { logDir } from './draw-settings.js'

const dataDir = '/data'
const versionDir = `${dataDir}/version-2`

const has = (disk: SimulatedDisk, name: string): boolean => [...disk.paths].includes(`${dataDir}/${name}`)

/** The active list that the next start will find, and a newer pending one. */
export function readStored(disk: SimulatedDisk): readonly EnsembleConfig[] {
  return [listFiles.active, listFiles.pending]
    .filter((name) => has(disk, name))
    .map((name) => readListFile(disk, dataDir, name)!.list)
}

export const isChosen = (disk: SimulatedDisk): boolean => has(disk, listFiles.chosen)

/** The fault `disableReconfig` avoids such a start, so that its runs stay within the proof. */
export function startsAsStatic(lists: StoredLists): boolean {
  try {
    return lists.decide().row === 'static'
  } catch (error) {
    if (error instanceof ConfigError) return false
    throw error
  }
}

/** RECONFIGURATION-53 */
export const chooseList = (disk: SimulatedDisk): void => touch(disk, `${dataDir}/${listFiles.chosen}`)

/** ELECTION-22 */
export const declareNew = (disk: SimulatedDisk): void => touch(disk, declarationIn(dataDir))

/** Before an ensemble's first start. @param onlyIfDemanded leaves out the servers whose settings let them start undeclared */
export function declareAllNew(members: readonly NewMember[], onlyIfDemanded = false): void {
  for (const { disk, options } of members)
    if (!onlyIfDemanded || options.config.dbAutocreate === false) declareNew(disk)
}

interface NewMember {
  readonly disk: SimulatedDisk
  readonly options: { readonly config: { readonly dbAutocreate?: boolean } }
}

function touch(disk: SimulatedDisk, path: string): void {
  disk.makeFolder(dataDir)
  disk.create(path).close()
  disk.fsyncFolder(dataDir)
}

/** Replaces a stopped server's whole data directory, or only `version-2`. Logs from a `dataLogDir` join the snapshots. */
export function copyData(from: SimulatedDisk, to: SimulatedDisk, files: 'folder' | 'version-2'): void {
  const folder = files === 'folder' ? dataDir : versionDir
  to.makeFolder(versionDir)
  to.remove(folder)
  for (const source of from.paths) {
    const path = source.startsWith(`${logDir}/version-2/`) ? dataDir + source.slice(logDir.length) : source
    if (!path.startsWith(`${folder}/`)) continue
    to.create(path).append(from.read(source))
    to.fsyncFile(path)
  }
  to.fsyncFolder(versionDir)
  to.fsyncFolder(dataDir)
}
