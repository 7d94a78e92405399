/** RECONFIGURATION-52 for `zoospec configuration`: takes the decision of a member's start, and changes no file. */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { type Logger, silent } from '../../base/platform/logger.js'
import type { ServerConfig } from '../../server/config/config.js'
import { ConfigError } from '../../server/config/config-error.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { Environment } from '../../server/config/environment/environment.js'
import { findLoggedList } from '../../server/ensemble/logged-list.js'
import { listsOnDisk } from '../../server/io/disk/configuration-files.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { previewRecovery } from '../../server/io/disk/preview-recovery.js'
import { readSid } from '../../server/io/member.js'
import { DryRunDisk } from '../../server/storage/dry-run-disk.js'
import { EpochFiles } from '../../server/storage/epoch-files.js'
import { foldersOf } from '../../server/storage/folders.js'
import { findGivenSid } from '../serve/container-files.js'
import type { StartSettings } from '../serve/start-settings.js'
import { withFileValues } from '../serve/variable-files.js'

/**
 * Throws ConfigError or StorageError if the member wouldn't start.
 * @returns its sid; undefined if this machine has neither its number nor its data
 */
export function checkMembers(
  { config, membersFile, file, defaultSid }: StartSettings,
  ensemble: EnsembleConfig,
  environment: Environment,
  logger: Logger,
): bigint | undefined {
  const dataDir = resolve(config.dataDir)
  const hasMyid = existsSync(join(dataDir, 'myid'))
  const hasData = existsSync(foldersOf(dataDir, null).snapshots)
  let sid = hasMyid ? undefined : findGivenSid(withFileValues(environment), ensemble, defaultSid)
  try {
    sid ??= readSid(dataDir, ensemble, membersFile, file)
  } catch (error) {
    // People check a file before they set up its machine.
    if (hasMyid || hasData || !(error instanceof ConfigError)) throw error
    logger.warn({}, `${error.message}; so this server's line and data are not checked`)
    return undefined
  }
  if (!existsSync(dataDir)) return sid
  const lists = listsOnDisk(sid, ensemble, file, config, logger)
  if (hasData) lists.preview(...readHistory(config))
  else lists.preview(undefined)
  return sid
}

function readHistory(config: ServerConfig): [logged: EnsembleConfig | undefined, currentEpoch: number] {
  const folders = foldersOf(resolve(config.dataDir), config.dataLogDir && resolve(config.dataLogDir))
  const { tree } = previewRecovery(folders, config)
  const epochs = new EpochFiles(new DryRunDisk(new FileDisk()), folders.snapshots)
  epochs.load(tree.lastProcessedZxid)
  return [findLoggedList(tree, silent), epochs.current]
}
