/** The zxid that a backup gets in the folder of a stopped server: the same in every folder. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import {
  counterOf,
  epochOf,
  formatHex,
  lastEpoch,
  makeZxid,
  restorationStride as stride,
} from '../../core/tree/zxid.js'
import { BackupError } from './backup.js'

/** What a folder has. */
export interface StoppedState {
  readonly acceptedEpoch: number
  readonly last: Zxid
}

export interface StoredBackup {
  /** Its newest zxid. */
  readonly newest: Zxid
  /** Computed from its content (RESTORATION-43). */
  readonly counter: bigint
}

/** @param named the zxid that the operator names for all folders @throws BackupError if there is no such zxid */
export function restoredZxid(folder: StoppedState, backup: StoredBackup, named: Zxid | undefined): Zxid {
  const latest = Math.max(folder.acceptedEpoch, epochOf(folder.last), epochOf(backup.newest))
  const zxidIn = (epoch: number) => makeZxid(epoch, backup.counter)
  // RESTORATION-44
  const isAgain =
    latest > epochOf(backup.newest) && (epochOf(folder.last) < latest || folder.last === zxidIn(latest))
  const next = (Math.floor(latest / stride) + 1) * stride
  // A server in the next half stride may be beyond the next multiple.
  const common = latest % stride < stride / 2 ? next : next + stride
  if (named !== undefined) {
    // RESTORATION-43
    if (counterOf(named) !== backup.counter)
      throw refusal(
        `zxid ${formatHex(named)} is that of another backup. Restore the same file on every server, or leave out the zxid`,
      )
    const epoch = epochOf(named)
    if ((epoch > latest && epoch < lastEpoch) || (epoch === latest && isAgain)) return named
    throw refusal(
      `this server has had epoch ${latest}, and zxid ${formatHex(named)} isn't later. ${onEvery(zxidIn(common))}`,
    )
  }
  if (latest > 0 && latest % stride === 0 && isAgain) return zxidIn(latest)
  if (common >= lastEpoch) throw refusal(`no epoch is left after epoch ${latest}`)
  // RESTORATION-42
  if (common !== next)
    throw refusal(
      `this server has had epoch ${latest}, and others may be beyond epoch ${next}. ${onEvery(zxidIn(common))}`,
    )
  return zxidIn(next) // RESTORATION-41
}

const onEvery = (zxid: Zxid): string =>
  `Restore the backup at one later zxid on every server: --zxid ${formatHex(zxid)}`

const refusal = (why: string): BackupError => new BackupError('unavailable', `nothing is restored: ${why}`)
