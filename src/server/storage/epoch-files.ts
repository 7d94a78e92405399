/**
 * Apache's files `acceptedEpoch` and `currentEpoch` (BROADCAST-12): the latest epoch that the server promised to follow, and
 * the latest that it was synchronized in.
 */
import { assert } from '../../core/assert.js'
import { epochOf, formatHex, lastEpoch } from '../../core/tree/zxid.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { type Disk, inFolder } from './disk.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import type { FsyncWatch } from './fsync-watch.js'
import { prepareFile, removeDraft, replaceFile } from './replace-file.js'
import { decodeText } from '../../base/text/decode-text.js'

const names = { accepted: 'acceptedEpoch', current: 'currentEpoch' } as const

export class EpochFiles {
  accepted = 0
  current = 0

  constructor(
    private readonly disk: Disk,
    /** The folder of the snapshots. */
    private readonly folder: string,
    private readonly fsyncs?: FsyncWatch,
  ) {}

  /**
   * Reads both. Missing files default to the last zxid's epoch, and a `currentEpoch` before it is raised (BROADCAST-14).
   * @throws StorageError if a file has no epoch, or if they contradict each other (BROADCAST-79)
   */
  load(last: Zxid): void {
    const ofLog = Math.max(0, epochOf(last)) // ELECTION-22: the last zxid may be -1
    for (const name of Object.values(names)) removeDraft(this.disk, this.folder, name)
    this.current = Math.max(this.read('current') ?? ofLog, ofLog)
    this.accepted = this.read('accepted') ?? this.current
    if (this.accepted >= this.current) return
    throw new StorageError(
      inFolder(this.folder, names.accepted),
      `epoch ${this.accepted} is earlier than currentEpoch ${this.current} (last zxid ${formatHex(last)})`,
      'Restore all files of the directory from one backup, or run zoospec postmortem on the directories of all servers, which prints the repair',
    )
  }

  /** BROADCAST-14: writes the epochs that `load` has inferred. Otherwise a truncated log would lower them. */
  async saveMissing(): Promise<void> {
    for (const which of ['accepted', 'current'] as const)
      if (this[which] > 0 && this.read(which) === undefined) await this.write(which, this[which])
  }

  /** Durable once it resolves. */
  async writeAccepted(epoch: number): Promise<void> {
    assert(epoch >= this.accepted, 'BROADCAST-79', 'the accepted epoch never goes back')
    await this.write('accepted', epoch)
    this.accepted = epoch
  }

  /** Durable once it resolves. */
  async writeCurrent(epoch: number): Promise<void> {
    assert(epoch <= this.accepted, 'BROADCAST-79', 'an epoch is accepted before it is current')
    await this.write('current', epoch)
    this.current = epoch
  }

  /**
   * Writes `currentEpoch.tmp`, and returns a function that renames it. After a crash in between, both Apache's server and `load`
   * adopt the new epoch only if the data has reached it.
   */
  async prepareCurrent(epoch: number): Promise<() => Promise<void>> {
    const finish = await prepareFile(this.disk, this.folder, names.current, String(epoch))
    return async () => {
      await finish()
      this.current = epoch
    }
  }

  /** Whether the folder has one of the files: a member of an ensemble writes them. */
  get areThere(): boolean {
    const found = this.disk.list(this.folder)
    return Object.values(names).some((name) => found.includes(name))
  }

  /** The epochs as the files have them, without any check. A missing file counts as 0. */
  get found(): { readonly accepted: number; readonly current: number } {
    return { accepted: this.read('accepted') ?? 0, current: this.read('current') ?? 0 }
  }

  private read(which: keyof typeof names): number | undefined {
    const path = inFolder(this.folder, names[which])
    if (!this.disk.list(this.folder).includes(names[which])) return undefined
    const text = decodeText(this.disk.read(path))
    const epoch = /^\s*\d{1,10}\s*$/.test(text) ? Number(text) : NaN
    if (epoch <= lastEpoch) return epoch
    throw new StorageError(
      path,
      `expected an epoch from 0 to ${lastEpoch}, found ${JSON.stringify(text.slice(0, 40))}`,
      'Restore it from a backup, or run zoospec postmortem on the directories of all servers, which prints the repair',
    )
  }

  private async write(which: keyof typeof names, epoch: number): Promise<void> {
    this.fsyncs?.begin()
    try {
      await replaceFile(this.disk, this.folder, names[which], String(epoch))
    } catch (error) {
      throw new StorageError(
        inFolder(this.folder, names[which]),
        `can't write the epoch (${reasonOf(error)})`,
        adviceFor(error),
      )
    } finally {
      this.fsyncs?.finish()
    }
  }
}
