/**
 * A member's data in every role: tree, sessions and committed log in memory; epochs, log and snapshots on disk. Between two
 * roles the memory is reloaded from disk if needed.
 */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import { CommittedLog } from '../../core/broadcast/committed-log.js'
import type { Truncated } from '../../core/broadcast/truncated.js'
import type { DatabaseAfter } from '../../core/broadcast/leaving.js'
import { type OwnHistory, unknownZxid } from '../../core/election/vote.js'
import { AssertionError } from '../../core/assert.js'
import { adviceFor, reasonOf, StorageError } from '../storage/errors.js'
import { EpochFiles } from '../storage/epoch-files.js'
import { installRestored, installSnapshot } from '../storage/snapshot/install-snapshot.js'
import { keepAll, keepLater, reportDropped } from '../storage/log/keep-dropped.js'
import { readLogFrom } from '../storage/log/read-log-from.js'
import { reportUnknownAcls } from '../storage/recovery.js'
import type { SessionEntry } from '../storage/snapshot/snapshot-format.js'
import type { SnapshotMemory } from '../storage/snapshot/snapshot-memory.js'
import { SnapshotIntake, writeSnapshotStream } from '../storage/snapshot/snapshot-stream.js'
import { truncateLog } from '../storage/log/truncate-log.js'
import { DataTree } from '../../core/tree/data-tree.js'
import { lacks, markTree, type TreeMark } from '../../core/tree/tree-mark.js'
import type { Transaction } from '../../core/tree/txn.js'
import { counterOf, lastCounter, makeZxid, assertLater, assertAtMost } from '../../core/tree/zxid.js'
import type { EnsembleConfig } from '../config/ensemble-config.js'
import { DataDirectory, type DataDirectoryOptions } from '../data-directory.js'
import { findLoggedList } from './logged-list.js'

/** Bytes of the log that are sent rather than a snapshot, however small that is. */
const smallLog = 1 << 20

interface MemberDataOptions extends Omit<DataDirectoryOptions, 'onLogged'> {
  /** A transaction is appended to the log after another. */
  readonly onAppend?: ((transaction: Transaction, after: Zxid) => void) | undefined
}

/** The data with which a server looks for a leader. */
export interface OwnData extends Pick<OwnHistory, 'origin' | 'zxid'> {
  readonly epoch: number
}

export class MemberData {
  tree!: DataTree
  /** Timeouts in milliseconds, as of the last role; while clients are served, {@link serveSessions} has them. */
  sessions: Map<SessionId, number> = new Map()
  readonly committedLog: CommittedLog
  readonly epochs: EpochFiles
  /** The role, which learns what is durable. */
  role: { logged(zxid: Zxid): void } | undefined
  readonly directory: DataDirectory
  private entries: (() => readonly SessionEntry[]) | undefined
  private lastLogged: Zxid = 0n
  private durable: Zxid = 0n
  /** The last zxid that a restart would find. */
  private onDisk: Zxid = 0n
  /** The last change that clients were served in this role. A follower's log may reach it only after the role has ended. */
  private served: Zxid = 0n
  /** A summary of the tree that a leader's snapshot replaces. `installSnapshot` uses it to detect and save dropped writes. */
  private replaced: TreeMark | undefined
  private needsSnapshot = false
  /** ELECTION-22: the disk has no data, and no operator has declared this server to be new. */
  private isUndeclared = false
  /** The tree has transactions that are neither in the log nor in a snapshot. */
  private hasGap = false
  /** Durable effects that are under way: the next role waits for them. */
  private readonly effects = new Set<Promise<void>>()

  constructor(private readonly options: MemberDataOptions) {
    const { outside, config } = options
    this.directory = new DataDirectory({
      ...options,
      onLogged: (zxid) => {
        this.durable = this.onDisk = zxid
        this.role?.logged(zxid)
        this.noteCommitted()
        // BROADCAST-58: a snapshot has committed data only, which the tree has while clients are served.
        if (this.entries !== undefined) this.directory.housekeeping.consider(this.directory.log)
      },
    })
    this.committedLog = new CommittedLog(config.commitLogCount, this.directory.limits.committedLog)
    this.epochs = new EpochFiles(outside.disk, this.directory.folders.snapshots, this.directory.fsyncs)
  }

  /** Reads the disk, as a restart would (BROADCAST-13, BROADCAST-14). */
  load(): void {
    this.committedLog.clear()
    this.replaced = undefined
    this.hasGap = false
    const data = this.directory.recover((transaction) => this.committedLog.add(transaction))
    this.use(data.tree, new Map(data.sessions))
    this.needsSnapshot = data.needsSnapshot
    this.isUndeclared = data.isUndeclared
    this.lastLogged = this.onDisk = data.tree.lastProcessedZxid
    this.epochs.load(this.lastLogged)
    // A founder of the ensemble saves a snapshot before it accepts an epoch, so an epoch without one is that of an older ensemble.
    if (this.isUndeclared && (!this.options.config.dbAutocreate || this.epochs.accepted > 0))
      this.markUnknown()
  }

  /** ELECTION-22: this empty server may have lost its data. */
  markUnknown(): void {
    this.lastLogged = this.tree.lastProcessedZxid = unknownZxid
    this.options.logger.info(
      { data: this.options.config.dataDir },
      'the data directory is empty: this server does not vote until a leader has sent it the data',
    )
  }

  /** What this server votes with (BROADCAST-15, ELECTION-22). */
  get ownData(): OwnData {
    const data = { zxid: this.tree.lastProcessedZxid, epoch: this.epochs.current }
    return this.isUndeclared && !this.isUnknown ? { ...data, origin: 'empty' } : data
  }

  /** HISTORY-12: while clients are served, the entire tree is committed. */
  noteCommitted(): void {
    if (this.entries !== undefined) this.served = this.tree.lastChangeZxid
    this.directory.noteCommitted(this.served, this.onDisk)
  }

  /** Saves a snapshot before the first log, so that a restart knows that the log is complete. */
  async saveFirstSnapshot(): Promise<void> {
    // With a snapshot of the empty tree, the next start would accept it as this server's data.
    if (this.isUndeclared) return
    await this.directory.begin(this.needsSnapshot, this.tree, this.sessionEntries())
    this.needsSnapshot = false
  }

  /** Durable once it resolves. An empty server that still presumes its ensemble to be new becomes a founder (ELECTION-22). */
  async acceptEpoch(epoch: number): Promise<void> {
    if (this.ownData.origin === 'empty') {
      this.isUndeclared = false
      const { folders, fsyncs } = this.directory
      fsyncs.begin()
      const saved = this.saveFirstSnapshot().finally(() => fsyncs.finish())
      await this.explained("can't write a snapshot", folders.snapshots, saved)
    }
    await this.epochs.writeAccepted(epoch)
  }

  /** ELECTION-22: whether the tree is empty because the disk may be lost. */
  get isUnknown(): boolean {
    return this.tree.lastProcessedZxid === unknownZxid
  }

  /** The end of the history that is applied. */
  get newest(): { readonly lastZxid: Zxid; readonly recent: readonly Transaction[] } {
    return { lastZxid: this.tree.lastProcessedZxid, recent: this.committedLog.toArray() }
  }

  /** The configuration of the last reconfig that is applied to the tree. */
  get loggedConfiguration(): EnsembleConfig | undefined {
    return findLoggedList(this.tree, this.options.logger)
  }

  /** Appends a transaction to the log; `role` learns when it is durable. @returns its size in bytes */
  append(transaction: Transaction): number {
    this.options.onAppend?.(transaction, this.lastLogged)
    this.lastLogged = transaction.header.zxid
    return this.directory.log.append(transaction)
  }

  /** BROADCAST-52, BROADCAST-47: an ACK promises a proposal that is on disk, or, with counter 0, an epoch that is. */
  assertOnDisk(zxid: Zxid): void {
    const last = counterOf(zxid) === 0n ? makeZxid(this.epochs.current) : this.durable
    assertAtMost(zxid, last, 'BROADCAST-52', 'no ACK precedes its fsync')
  }

  /** SERVICE-26: clients see no write that isn't in this server's log. */
  assertLogged({ header }: Transaction): void {
    assertAtMost(header.zxid, this.lastLogged, 'SERVICE-26', 'a write is logged before it is applied')
  }

  /** Skips the log of an observer, whose memory has the ensemble's data anyway (BROADCAST-56). */
  skipLog({ header }: Transaction): void {
    this.lastLogged = header.zxid
    this.hasGap = true
  }

  /** Saves a snapshot after `skipLog`, before logging resumes. A restart would reject a log with a gap. */
  async closeGap(): Promise<void> {
    if (!this.hasGap) return
    const saved = this.directory.begin(true, this.tree, this.sessionEntries())
    this.busy(saved.catch(() => {}))
    await this.explained("can't write a snapshot", this.directory.folders.snapshots, saved)
    this.hasGap = false
  }

  /** Applies a transaction while no clients are served. */
  apply(transaction: Transaction): void {
    const { header, txn } = transaction
    assertLater(header.zxid, this.tree.lastProcessedZxid, 'SERVICE-20', 'the zxids of the tree rise')
    this.tree.apply(transaction, () => {})
    if (txn.op === 'createSession') this.sessions.set(header.clientId, txn.timeOut)
    if (txn.op === 'closeSession') this.sessions.delete(header.clientId)
  }

  /** While clients are served, snapshots read the sessions from `entries`, the core's session tracker. */
  serveSessions(entries: () => readonly SessionEntry[]): void {
    this.entries = entries
    this.noteCommitted()
    // A restart from the leader's fuzzy snapshot would see the same differences.
    if (this.tree.digest?.endMixture() === true) this.directory.housekeeping.makeSnapshotDue()
    reportUnknownAcls(this.tree, this.options.logger)
  }

  /** Clients are no longer served. */
  endSessions(): void {
    this.noteCommitted()
    if (this.entries !== undefined) this.sessions = new Map(this.entries())
    this.entries = undefined
  }

  /** The tree as a stream for a learner. */
  snapshotChunks(memory?: SnapshotMemory): Generator<Buffer> {
    return writeSnapshotStream(this.tree, this.sessionEntries(), memory)
  }

  /** BROADCAST-34: transactions of the log on disk, if sending them is faster than a snapshot. */
  logFrom(zxid: Zxid, before: Zxid): readonly Transaction[] {
    const { snapshotSizeFactor: share } = this.options.config
    if (share < 0) return []
    const limit = share === 0 ? Infinity : Math.max(smallLog, this.tree.approximateDataSize * share)
    const { folders, limits, fsyncs } = this.directory
    // This read blocks.
    if (fsyncs.stall !== undefined) return []
    try {
      return readLogFrom(this.options.outside.disk, folders, zxid, before, limit, limits.committedLog)
    } catch (error) {
      // A purge has just removed the oldest log.
      if ((error as { readonly code?: string }).code === 'ENOENT') return []
      throw error
    }
  }

  /** BROADCAST-41: truncates the log, and reloads the rest. */
  truncate(zxid: Zxid): Promise<Truncated> {
    return this.explained("can't truncate the log", this.directory.folders.logs, this.cutLog(zxid))
  }

  private async cutLog(zxid: Zxid): Promise<Truncated> {
    const { disk } = this.options.outside
    await this.directory.suspend()
    const transactions = await keepLater({ ...this.directory.place, folders: this.directory.folders }, zxid)
    const isTruncated = truncateLog(disk, this.directory.folders, zxid)
    if (isTruncated) {
      this.load()
      assertAtMost(
        this.tree.lastProcessedZxid,
        zxid,
        'BROADCAST-41',
        'a truncated log ends where its leader says',
      )
      reportDropped(transactions, this.options.logger)
    }
    this.directory.reopen()
    return isTruncated ? { isTruncated, lastZxid: this.tree.lastProcessedZxid } : { isTruncated }
  }

  /** BROADCAST-41: clears the tree in memory. The disk doesn't change. */
  beginEmpty(): void {
    this.replaced ??= markTree(this.tree)
    this.committedLog.clear()
    this.use(new DataTree(this.directory.treeOptions), new Map())
  }

  /**
   * Begins to receive a snapshot, and frees the old tree. If the snapshot is incomplete, the disk still has the old data
   * (BROADCAST-64).
   */
  beginSnapshot(zxid: Zxid): SnapshotIntake {
    this.beginEmpty()
    return new SnapshotIntake(zxid, this.directory.treeOptions, this.directory.limits.packet)
  }

  /** Replaces the tree in memory by the received snapshot. */
  takeSnapshot({ tree, sessions }: SnapshotIntake): void {
    tree.digest?.beginMixture()
    this.committedLog.clear()
    this.use(tree, new Map(sessions))
  }

  /** BROADCAST-45, RESTORATION-22: replaces all data on disk, the log too, by a snapshot of the tree. */
  installSnapshot(): Promise<void> {
    return this.explained(
      "can't store the leader's snapshot",
      this.directory.folders.snapshots,
      this.replaceFiles(),
    )
  }

  private async replaceFiles(): Promise<void> {
    await this.directory.suspend()
    const { folders } = this.directory
    const isLoss = this.replaced !== undefined && lacks(this.tree, this.replaced)
    const transactions = isLoss ? await keepAll({ ...this.directory.place, folders }) : undefined
    await installSnapshot(this.directory.place, folders, this.tree, this.sessionEntries())
    this.replaced = undefined
    this.hasGap = this.needsSnapshot = this.isUndeclared = false
    reportDropped(transactions, this.options.logger)
    this.lastLogged = this.onDisk = this.tree.lastProcessedZxid
    // The role may end before it stores the epoch, and the earlier terms don't describe this data.
    this.directory.history.adopt(this.onDisk)
    this.use(this.tree, this.sessions)
    this.directory.reopen()
  }

  /** SERVICE-76: replaces all data by a restored tree, whose snapshot is written to a draft. */
  async restore(tree: DataTree, draft: string): Promise<void> {
    await this.directory.suspend()
    installRestored(this.options.outside.disk, this.directory.folders, draft)
    this.committedLog.clear()
    this.entries = undefined
    this.lastLogged = this.onDisk = tree.lastProcessedZxid
    this.use(tree, new Map())
    this.directory.reopen()
  }

  /** Advances a resigning leader to the highest zxid of its epoch. That is safe, since it has the epoch's whole history. */
  endEpoch(): void {
    this.lastLogged = this.tree.lastProcessedZxid = makeZxid(this.epochs.current, lastCounter)
  }

  /** BROADCAST-63, BROADCAST-64: flushes the log after a role, and makes the memory equal to the disk. */
  async settle(after: DatabaseAfter): Promise<void> {
    await Promise.all(this.effects)
    await this.directory.log.close()
    this.served = 0n
    const isBehind = this.tree.lastProcessedZxid !== this.lastLogged
    if (after === 'fromDisk' || (after === 'withLog' && isBehind)) this.load()
    else this.use(this.tree, this.sessions)
    await this.saveFirstSnapshot()
    this.directory.reopen()
  }

  /** Registers a disk write in progress, for which `settle` and `close` wait. */
  busy(effect: Promise<void>): void {
    this.effects.add(effect)
    void effect.finally(() => this.effects.delete(effect))
  }

  /** Makes everything durable, and closes the files. */
  async close(): Promise<void> {
    await Promise.all(this.effects)
    await this.directory.close()
  }

  /** Adds the place and the advice to an error of the disk. */
  private async explained<T>(problem: string, folder: string, work: Promise<T>): Promise<T> {
    try {
      return await work
    } catch (error) {
      if (error instanceof StorageError || error instanceof AssertionError) throw error
      throw new StorageError(folder, `${problem} (${reasonOf(error)})`, adviceFor(error))
    }
  }

  private use(tree: DataTree, sessions: Map<SessionId, number>): void {
    this.tree = tree
    this.sessions = sessions
    this.directory.housekeeping.follow({ tree, sessions: () => this.entries?.() })
  }

  private sessionEntries(): readonly SessionEntry[] {
    return this.entries?.() ?? [...this.sessions]
  }
}
