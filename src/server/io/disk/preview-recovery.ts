/** Reads a data directory as a start would, and changes no file. Its server may be running. */
import { existsSync } from 'node:fs'
import { silent } from '../../../base/platform/logger.js'
import type { ServerConfig } from '../../config/config.js'
import { DryRunDisk } from '../../storage/dry-run-disk.js'
import { type Folders, makeFolders } from '../../storage/folders.js'
import { requireLogFolder } from '../../storage/log-folder.js'
import { recover, type RecoveryResult } from '../../storage/recovery.js'
import { StoredHistory } from '../../storage/stored-history.js'
import { treeOptions } from '../../tree-options.js'
import { FileDisk } from './file-disk.js'
import { nodeCompression as compression } from './node-compression.js'

/** Throws a StorageError if a start would. */
export function previewRecovery(folders: Folders, config: ServerConfig): RecoveryResult {
  const disk = new DryRunDisk(new FileDisk())
  requireLogFolder(disk, folders)
  if (config.dataDirAutocreate && !existsSync(folders.logs)) disk.makeFolder(folders.logs)
  makeFolders(disk, folders, false)
  const history = new StoredHistory(disk, folders)
  const result = recover({
    disk,
    compression,
    folders,
    tree: treeOptions(config, compression, silent),
    trustEmpty: config.snapshotTrustEmpty,
    // Its warnings would report repairs that didn't happen.
    logger: silent,
  })
  history.open(result.tree, result.isFresh)
  return result
}
