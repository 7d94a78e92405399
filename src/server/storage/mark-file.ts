/**
 * HISTORY-12, HISTORY-41: the file `committed`, which has a server's last committed change. Writes don't wait for it, and it
 * isn't synced as it advances, because an older mark only protects less.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { decodeText } from '../../base/text/decode-text.js'
import { shellWord } from '../../base/text/shell-word.js'
import type { Mark } from '../../core/history/history.js'
import { formatHex } from '../../core/tree/zxid.js'
import { flushed, fsynced, inBackground } from './background-disk.js'
import { type Disk, inFolder } from './disk.js'
import { StorageError } from './errors.js'
import { describeMovingAway, type Folders } from './folders.js'
import { namesIn } from './named-folder.js'

export const markName = 'committed'
/** A quiet server saves each change at once, and a busy one saves its mark only this often in a second. */
const savesPerSecond = 5

export class MarkFile {
  mark: Mark | undefined
  private saved: Mark | undefined
  private saving: Promise<void> | undefined
  private secondBegan = -Infinity
  private saves = 0
  private isAbandoned = false
  private readonly path: string

  /** Reads the file. After a power loss it can be empty or torn, and then it has no mark. */
  constructor(
    private readonly disk: Disk,
    private readonly folders: Folders,
  ) {
    this.path = inFolder(folders.snapshots, markName)
    const text = namesIn(disk, folders.snapshots)?.includes(markName) ? decodeText(disk.read(this.path)) : ''
    const found = /^([\da-f]{1,16}) ([\da-f]{1,16}) ([\da-f]{1,16})\r?\n$/.exec(text)
    const [origin, term, zxid] = found?.slice(1).map((digits) => BigInt(`0x${digits}`)) ?? []
    this.mark = this.saved = zxid === undefined ? undefined : { origin: origin!, term: term!, zxid }
  }

  /** HISTORY-21: throws a {@link StorageError} unless the snapshots and logs, which end at `last`, reach the mark. */
  requireReached(last: Zxid): void {
    if (this.mark === undefined || last >= this.mark.zxid) return
    throw new StorageError(
      this.folders.logs,
      `the snapshots and logs end at zxid ${formatHex(last)}, but this server has committed the newer change ${formatHex(this.mark.zxid)}, so files are missing (HISTORY-21)`,
      'Mount the disk with the logs, or set dataLogDir to their directory. ' +
        `If they are lost, and the other members of an ensemble have the data, ${describeMovingAway(this.folders)}, and the leader sends it. ` +
        `To accept the loss and start with the older data, run \`rm ${shellWord(this.path)}\``,
    )
  }

  /** Begins to save a new mark, unless it was saved too often. @param now milliseconds of a monotonic clock */
  saveSoon(now: number): void {
    if (now - this.secondBegan >= 1000) [this.secondBegan, this.saves] = [now, 0]
    if (this.saving !== undefined || this.saves >= savesPerSecond) return
    this.saves++
    void this.write(flushed)
  }

  get isSaved(): boolean {
    return this.mark === this.saved
  }

  /** For a start or a stop. Resolves when the file has the mark, or can't be written. */
  async saveDurably(): Promise<void> {
    while (this.saving !== undefined) await this.saving
    if (!this.isSaved) await this.write(fsynced)
  }

  /** The server is killed, so it begins no further write. */
  abandon(): void {
    this.isAbandoned = true
  }

  private write(finish: typeof flushed): Promise<void> {
    const { mark } = this
    const written = this.isAbandoned ? Promise.resolve() : this.replace(mark, finish)
    return (this.saving = written
      .then(() => void (this.saved = mark))
      // The older mark stays. If the disk is full or broken, the log's writer reports that.
      .catch(() => {})
      .finally(() => (this.saving = undefined)))
  }

  private async replace(mark: Mark | undefined, finish: typeof flushed): Promise<void> {
    const background = inBackground(this.disk)
    if (mark === undefined) return background.remove(this.path)
    const draft = background.create(`${this.path}.tmp`)
    try {
      draft.append(Buffer.from(`${[mark.origin, mark.term, mark.zxid].map(toHex).join(' ')}\n`))
      await finish(draft)
    } finally {
      await draft.close()
    }
    await background.rename(`${this.path}.tmp`, this.path)
  }
}

const toHex = (value: bigint): string => value.toString(16)
