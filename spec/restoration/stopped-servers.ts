/** Offline restore: chooses a backup's zxid in a stopped server's data directory. Each is restored alone, yet all need the same zxid. */

/** A restore rounds the epoch up to a multiple of this, so that servers whose epochs differ a little choose the same one. */
export const epochStride = 100_000

/** Epochs are positive numbers of 32 bits, and a leader needs one after the restoration's. */
const lastUsable = 0x7fff_ffff - 1

/** A zxid as its epoch and its counter. */
export interface RestoredZxid {
  readonly epoch: number
  readonly counter: number
}

export interface StoppedFolder {
  /** `acceptedEpoch`; without the file, the epoch of the last zxid. */
  readonly acceptedEpoch: number
  /** The last zxid of its snapshots and logs; 0, 0 in a new folder. */
  readonly last: RestoredZxid
}

export interface StoredBackup {
  /** The epoch of its last transaction. */
  readonly epoch: number
  /** The counter of the restored zxid. It is computed from the backup's content, so all servers get the same. */
  readonly counter: number
}

/** `refused`: only an operator can name an epoch for all folders. */
export type ChosenZxid =
  | { readonly kind: 'zxid'; readonly zxid: RestoredZxid; readonly rule: string }
  | { readonly kind: 'refused'; readonly rule: string }

/** @param named the zxid that the operator names for all folders */
export function restoredZxid(folder: StoppedFolder, backup: StoredBackup, named?: RestoredZxid): ChosenZxid {
  const { counter } = backup
  const latest = Math.max(folder.acceptedEpoch, folder.last.epoch, backup.epoch)
  const isRetry = (epoch: number) =>
    epoch === latest && epoch > backup.epoch && isUnserved(folder, { epoch, counter })
  if (named !== undefined) {
    if (named.counter !== counter) return { kind: 'refused', rule: 'RESTORATION-43' }
    const isLater = named.epoch > latest && named.epoch <= lastUsable
    return isLater || isRetry(named.epoch)
      ? { kind: 'zxid', zxid: named, rule: 'RESTORATION-42' }
      : { kind: 'refused', rule: 'RESTORATION-41' }
  }
  if (latest > 0 && latest % epochStride === 0 && isRetry(latest))
    return { kind: 'zxid', zxid: { epoch: latest, counter }, rule: 'RESTORATION-44' }
  // Epochs 7 and 9 both give 100,000. The upper half of a stride is refused: another folder may be past the multiple.
  const epoch = (Math.floor(latest / epochStride) + 1) * epochStride
  return latest % epochStride < epochStride / 2 && epoch <= lastUsable
    ? { kind: 'zxid', zxid: { epoch, counter }, rule: 'RESTORATION-41' }
    : { kind: 'refused', rule: 'RESTORATION-42' }
}

/** RESTORATION-44: an earlier attempt has accepted the epoch, and perhaps restored the backup. Nothing else is of that epoch. */
function isUnserved({ last }: StoppedFolder, { epoch, counter }: RestoredZxid): boolean {
  return last.epoch < epoch || (last.epoch === epoch && last.counter === counter)
}
