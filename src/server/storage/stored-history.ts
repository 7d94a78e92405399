/**
 * What a server remembers of its history: the terms of its data, its last committed change, and the lists of its last leaders.
 *
 * A synchronization changes the data before it is complete, and a crash can interrupt it. So the leader's terms are stored as
 * "offered" when its epoch is accepted, and they describe the data from the moment that it reaches a later epoch. That write
 * runs beside the one of `acceptedEpoch`, so an election waits for no further fsync.
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Clock } from '../../base/platform/clock.js'
import {
  beginTerm,
  contains,
  drawTermId,
  type History,
  type Mark,
  markAt,
  restoredTerms,
  type Term,
  unnamedHistory,
} from '../../core/history/history.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { epochOf } from '../../core/tree/zxid.js'
import { type Disk, inFolder } from './disk.js'
import { EpochFiles } from './epoch-files.js'
import { adviceFor, reasonOf, StorageError } from './errors.js'
import type { Folders } from './folders.js'
import { type EpochTerms, formatHistoryFile, type HistoryFile, parseHistoryFile } from './history-file.js'
import { MarkFile, markName } from './mark-file.js'
import { namesIn } from './named-folder.js'
import { replaceFile } from './replace-file.js'

const name = 'history'
/** HISTORY-41: the files that describe a server's data. A tool that rewrites that data removes them. */
export const historyFileNames: readonly string[] = [name, markName]

const empty: HistoryFile = {
  own: { epoch: 0, terms: [] },
  offered: undefined,
  lists: [],
  isStandalone: false,
}

export class StoredHistory {
  private state: HistoryFile
  /** What a restart would find once `saving` has resolved. */
  private saved: HistoryFile
  private saving = Promise.resolve()
  private readonly committed: MarkFile
  /** The zxid for which the mark was computed last. */
  private marked: Zxid = 0n
  private readonly path: string

  /** Reads the files. Create it before the data is read, because a running server keeps advancing its mark. */
  constructor(
    private readonly disk: Disk,
    private readonly folders: Folders,
  ) {
    this.path = inFolder(folders.snapshots, name)
    this.committed = new MarkFile(disk, folders)
    const isThere = namesIn(disk, folders.snapshots)?.includes(name) === true
    this.state = this.saved = isThere ? parseHistoryFile(disk.read(this.path), this.path) : empty
  }

  get mark(): Mark | undefined {
    return this.committed.mark
  }

  get offeredTerms(): readonly Term[] {
    return this.state.offered!.terms
  }

  get lists(): readonly string[] {
    return this.state.lists
  }

  get isStandalone(): boolean {
    return this.state.isStandalone
  }

  /** The history of this server's data, which ends at a zxid. */
  upTo(last: Zxid): History {
    return { terms: this.state.own.terms, last: last > 0n ? last : 0n }
  }

  /** HISTORY-22: whether this server may elect or follow a server with this history. */
  accepts(history: History): boolean {
    return this.mark === undefined || contains(history, this.mark, this.isStandalone)
  }

  /** HISTORY-21: compares the files with the data of a start, and throws a {@link StorageError} if some is missing. */
  open({ lastProcessedZxid: last, lastChangeZxid }: DataTree, isEmpty: boolean): void {
    this.committed.requireReached(last)
    const { accepted, current } = new EpochFiles(this.disk, this.folders.snapshots).found
    const epoch = Math.max(current, epochOf(last))
    const own = describeData(this.state, epoch, last)
    if (isEmpty) this.state = empty
    else if (own !== undefined) this.state = { ...this.state, own }
    else {
      // HISTORY-13: a server that names no terms has written this data, or has continued it.
      const isStandalone = last > 0n && epoch === 0 && accepted === 0
      this.state = { ...empty, own: { epoch, terms: unnamedHistory.terms }, isStandalone }
    }
    if (own === undefined) this.committed.mark = undefined
    this.dropMarkUnlessReached(last)
    // A standalone server commits all that it has logged, so its mark doesn't depend on the last save.
    if (this.isStandalone && this.state.offered === undefined) this.advanceMark(lastChangeZxid, last)
  }

  /** The data was read again, perhaps after a synchronization that didn't end. */
  reloaded(last: Zxid): void {
    const own = describeData(this.state, epochOf(last), last)
    if (own !== undefined) this.state = { ...this.state, own }
  }

  /** HISTORY-10: a standalone server begins a run. Durable once it resolves. */
  beginRun(last: Zxid, random: number): Promise<void> {
    const terms = runAfter(this.upTo(last), random)
    this.state = { ...empty, own: { ...this.state.own, terms }, isStandalone: true }
    return this.saveWithMark()
  }

  /** HISTORY-11: stores the terms of a leader, before this server's data changes. */
  offer(offered: EpochTerms): Promise<void> {
    this.state = { ...this.state, offered }
    return this.save()
  }

  /** The data, which ends at a zxid, is now that of the leader whose terms were offered. Call `save` afterwards. */
  adopt(last: Zxid): void {
    this.state = { ...this.state, own: this.state.offered! }
    this.dropMarkUnlessReached(last)
  }

  /**
   * HISTORY-15: a restore begins a history. Call this before the backup replaces the data, and `restored` afterwards.
   * @param random given if a standalone server continues to run on the restored data
   */
  offerRestored(zxid: Zxid, random?: number): Promise<void> {
    const history = { terms: restoredTerms(zxid), last: zxid }
    const terms = random === undefined ? history.terms : runAfter(history, random)
    return this.offer({ epoch: epochOf(zxid), terms })
  }

  restored(): Promise<void> {
    this.state = { ...this.state, own: this.state.offered!, offered: undefined }
    this.committed.mark = undefined
    this.marked = 0n
    return this.saveWithMark()
  }

  /** HISTORY-30: replaces the remembered lists. Call `save` afterwards. */
  remember(lists: readonly string[], isStandalone = this.isStandalone): void {
    this.state = { ...this.state, lists, isStandalone }
  }

  /**
   * HISTORY-12: advances the mark to a committed change.
   * @param last the zxid that a restart would reach, which the mark never passes
   */
  advanceMark(change: Zxid, last: Zxid): void {
    const zxid = change < last ? change : last
    if (zxid === this.marked || zxid <= 0n) return
    this.marked = zxid
    const mark = markAt(this.upTo(last), zxid)
    if (mark.zxid > (this.mark?.zxid ?? 0n)) this.committed.mark = mark
  }

  /** Begins to save a mark that has changed, unless it was saved too often. */
  saveMarkSoon(clock: Clock): void {
    if (!this.committed.isSaved) this.committed.saveSoon(clock.elapsed())
  }

  /** Resolves when a restart would find the present terms and lists. Rejects with a {@link StorageError}. */
  save(): Promise<void> {
    const { state } = this
    if (restartFinds(state, this.saved)) return this.saving
    this.saved = state
    return (this.saving = this.saving.then(() => this.write(state)))
  }

  async saveWithMark(): Promise<void> {
    await Promise.all([this.save(), this.committed.saveDurably()])
  }

  /** Saves the last mark of a server that stops. A failed write of the terms was reported to its caller. */
  async close(): Promise<void> {
    await Promise.allSettled([this.saving, this.committed.saveDurably()])
  }

  abandon(): void {
    this.committed.abandon()
  }

  /** A leader that names no terms is trusted, and a restore is wanted, so both can take the marked change away. */
  private dropMarkUnlessReached(last: Zxid): void {
    this.marked = 0n
    if (!this.accepts(this.upTo(last))) this.committed.mark = undefined
  }

  private async write(state: HistoryFile): Promise<void> {
    try {
      await replaceFile(this.disk, this.folders.snapshots, name, formatHistoryFile(state))
    } catch (error) {
      throw new StorageError(this.path, `can't write it (${reasonOf(error)})`, adviceFor(error))
    }
  }
}

const runAfter = (history: History, random: number): readonly Term[] =>
  beginTerm(history, drawTermId(random), history.last + 1n)

/** The terms of data that has reached an epoch. Returns undefined if the file is older than the data. */
function describeData({ own, offered }: HistoryFile, epoch: number, last: Zxid): EpochTerms | undefined {
  if (epoch <= own.epoch && (own.terms.length > 0 || last <= 0n)) return own
  if (offered === undefined || epoch > offered.epoch) return undefined
  return { epoch, terms: offered.terms.filter(({ first }) => epochOf(first) <= epoch) }
}

/** Whether a saved state needs no write. Offered terms become the server's own as soon as `currentEpoch` has their epoch. */
function restartFinds(state: HistoryFile, saved: HistoryFile): boolean {
  const isAdopted = state.own === saved.offered && state.own.epoch > saved.own.epoch
  return formatHistoryFile(state) === formatHistoryFile(isAdopted ? { ...saved, own: state.own } : saved)
}
