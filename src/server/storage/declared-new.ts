/** A file `initialize` declares an empty data directory to be new (ELECTION-22). It counts once. */
import { type Disk, inFolder } from './disk.js'

const name = 'initialize'

/**
 * The places of the file: `dataDir` and `dataLogDir`. Apache's script writes to the first, and its server reads from the
 * second.
 */
interface DataFolders {
  readonly dataDir: string
  readonly dataLogDir: string | null
}

const foldersOf = ({ dataDir, dataLogDir }: DataFolders): string[] =>
  dataLogDir === null ? [dataDir] : [dataDir, dataLogDir]

export const declarationIn = (folder: string): string => inFolder(folder, name)

export function isDeclaredNew(disk: Disk, folders: DataFolders): boolean {
  return foldersOf(folders).some((folder) => disk.list(folder).includes(name))
}

/** Called once the server has data, so that the declaration doesn't count twice. */
export function removeDeclaration(disk: Disk, folders: DataFolders): void {
  for (const folder of foldersOf(folders)) disk.remove(declarationIn(folder))
}
