/**
 * A learner's settings, and the callbacks of its host: the program that provides disk, network and state. "Then `x()`" names
 * the method of `Learner` by which the host reports completion.
 */
import type { SessionId, Zxid } from '../../../../spec/vocabulary/index.js'
import type { LearnerMessage, TouchedSession } from '../../wire/peer/quorum-message.js'
import type { LearnerEvent } from '../learner-event.js'
import type { LearnerLeaving } from '../leaving.js'
import type { RoleHost, RoleOptions } from './role-host.js'

/** `synced`, `revalidated` and `takeTouched` are needed only if this learner serves clients. */
export interface LearnerHost extends RoleHost {
  send(message: LearnerMessage): void
  /** Ends the connection; it need not be reported as disconnected. `why` is for the log. */
  close(why: string): void
  /**
   * Removes the transactions after a zxid from the log on disk, and loads the tree and the committed log from disk again; then
   * `truncated(…)`. Where a snapshot is later than the zxid it changes nothing, and reports that.
   */
  truncate(zxid: Zxid): void
  /** Replaces the tree in memory by the snapshot whose stream follows; `progress()` while it arrives, then `snapshotReceived()`. */
  receiveSnapshot(zxid: Zxid): void
  /** Replaces the tree in memory by an empty one. The disk doesn't change. */
  beginEmpty(): void
  /**
   * Writes and fsyncs a snapshot of the tree, and removes all later snapshots and log records; then `snapshotWritten()`. After
   * a crash the disk MUST have its old content, or the snapshot and nothing after it. Otherwise recovery would mix two
   * histories.
   */
  writeSnapshot(): void
  /** The leader proposes a configuration of the ensemble: on disk when this returns (BROADCAST-102, RECONFIGURATION-22). */
  readonly configured?: (text: string) => void
  /** A configuration that was proposed is committed (BROADCAST-103, RECONFIGURATION-24). */
  readonly activated?: (text: string) => void
  /**
   * Whether this server has another role by a configuration (RECONFIGURATION-33), or another leader. `nextLeader`: named by the
   * leader, or absent if the leader stays.
   */
  readonly isMovedBy?: (text: string, nextLeader?: bigint) => boolean
  /** The role has ended, and the connection was closed. */
  left(leaving: LearnerLeaving): void
  /** The leader answers the oldest `sync` of a client: all transactions before it are committed here. */
  synced?(): void
  revalidated?(sessionId: SessionId, isValid: boolean): void
  /** Sessions that were active on this server since the last call. */
  takeTouched?(): readonly TouchedSession[]
  /** For traces: a step of the learner's machine, with the paths of its states. */
  readonly stepped?: ((event: LearnerEvent, before: string, after: string) => void) | undefined
}

export interface LearnerOptions extends RoleOptions {
  readonly isObserver?: boolean
  /** Whether it synchronizes as an empty server, because a TRUNC has failed (BROADCAST-41). Pass on the value from the last `left`. */
  readonly startsOver?: boolean
}
