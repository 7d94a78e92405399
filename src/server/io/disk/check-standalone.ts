/**
 * RECONFIGURATION-52f, RECONFIGURATION-56: keeps a standalone server from writing to the data of an ensemble's member. It would reuse the ensemble's
 * zxids for other writes, so it could never return with its data (HISTORY-22).
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Logger } from '../../../base/platform/logger.js'
import { decodeText } from '../../../base/text/decode-text.js'
import { ConfigError } from '../../config/config-error.js'
import { isFromReconfig, verifierOf } from '../../config/ensemble-config.js'
import type { ReadConfig } from '../../config/read-config.js'
import { parseOwner } from '../../ensemble/list-file.js'
import { describeOverride, refuseLists } from '../../ensemble/list-refusal.js'
import { listFiles, readListFile } from '../../ensemble/stored-lists.js'
import { EpochFiles } from '../../storage/epoch-files.js'
import { foldersOf } from '../../storage/folders.js'
import { namesIn } from '../../storage/named-folder.js'
import { FileDisk } from './file-disk.js'

const disk = new FileDisk()

/**
 * Throws ConfigError if the data has belonged to an ensemble, unless an operator has chosen this start.
 * @param alone the only line `server.N` of the settings, if they have one
 * @param listedIn the place of the settings, for messages
 */
export function checkStandalone(
  dataDir: string,
  alone: ReadConfig['alone'],
  listedIn: string,
  logger: Logger,
): void {
  const { snapshots } = foldersOf(resolve(dataDir), null)
  const files = [listFiles.active, listFiles.pending].flatMap((name) => {
    const path = resolve(dataDir, name)
    return existsSync(path) ? [{ ...readListFile(disk, dataDir, name)!, path }] : []
  })
  const hasEpochs = namesIn(disk, snapshots) !== undefined && new EpochFiles(disk, snapshots).areThere
  if (!hasEpochs && files.length === 0) return
  // The only line of `zoo.cfg` may be another server's, so it doesn't tell which server this is.
  const sid = files[0] && (readMyid(dataDir) ?? parseOwner(files[0].owner))
  const shared = files.findLast(({ list }) => [...verifierOf(list).voters].some((voter) => voter !== sid))
  const isSoleVoter = alone !== undefined && files.length > 0 && shared === undefined
  const overrideFile = resolve(dataDir, listFiles.chosen)
  if (isSoleVoter || existsSync(overrideFile))
    return logger.warn(
      {},
      `${resolve(dataDir)} belongs to a member of an ensemble, but this server runs standalone: that ensemble won't get its writes`,
    )
  if (shared !== undefined && files.some(({ list }) => isFromReconfig(list)))
    throw refuseLists({
      sid,
      listed: alone,
      listedIn,
      found: shared.list,
      foundIn: shared.path,
      overrideFile,
    })
  throw new ConfigError(
    `${listedIn} lists ${alone === undefined ? 'no server' : 'only one server'}, but ${resolve(dataDir)} has the data of an ensemble's member. ` +
      `To rejoin that ensemble, restore its lines server.N. To leave it for good and run standalone, ${describeOverride(overrideFile)}. ` +
      'Risk: once this server has run standalone, its data differs from the ensemble’s, so it may only return empty.',
  )
}

/** A standalone server needs no `myid`, so a missing or invalid one is no error here. */
function readMyid(dataDir: string): bigint | undefined {
  const file = resolve(dataDir, 'myid')
  const text = existsSync(file) ? decodeText(disk.read(file)).trim() : ''
  return /^\d+$/.test(text) ? BigInt(text) : undefined
}
