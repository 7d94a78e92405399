/**
 * This file defines a learner's settings and the callbacks of its host, which is the program that provides disk, network and
 * state. The host reports that a callback's work is complete by calling the method of `Learner` that its comment mentions.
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
   * Removes the transactions after a zxid from the log on disk, and reloads the tree and the committed log from disk. Call
   * `truncated(…)` afterwards. If a snapshot is later than the zxid, change nothing, and report that through the same call.
   */
  truncate(zxid: Zxid): void
  /**
   * Replaces the tree in memory by the snapshot that the leader is about to stream. Call `progress()` while the snapshot
   * arrives, and `snapshotReceived()` at its end.
   */
  receiveSnapshot(zxid: Zxid): void
  /** Replaces the tree in memory by an empty one. The disk doesn't change. */
  beginEmpty(): void
  /**
   * Writes and fsyncs a snapshot of the tree, and removes all later snapshots and log records. Call `snapshotWritten()`
   * afterwards. After a crash, the disk MUST hold either its old content, or the snapshot and nothing later. Otherwise
   * recovery would mix two histories.
   */
  writeSnapshot(): void
  /**
   * Called when the leader proposes a configuration of the ensemble. The host must have it on disk before this call returns
   * (BROADCAST-102, RECONFIGURATION-22).
   */
  readonly configured?: (text: string) => void
  /** A configuration that was proposed is committed (BROADCAST-103, RECONFIGURATION-24). */
  readonly activated?: (text: string) => void
  /**
   * Whether a configuration gives this server another role (RECONFIGURATION-33) or another leader. `nextLeader` is the server
   * that the current leader has chosen to lead next, and is absent if the leader stays.
   */
  readonly isMovedBy?: (text: string, nextLeader?: bigint) => boolean
  /** The role has ended, and the connection was closed. */
  left(leaving: LearnerLeaving): void
  /** Called when the leader answers the oldest forwarded `sync`. All earlier transactions are now committed on this server. */
  synced?(): void
  revalidated?(sessionId: SessionId, isValid: boolean): void
  /** Sessions that were active on this server since the last call. */
  takeTouched?(): readonly TouchedSession[]
  /** Called for tracing after each transition of the learner's machine, with the paths of the states before and after it. */
  readonly stepped?: ((event: LearnerEvent, before: string, after: string) => void) | undefined
}

export interface LearnerOptions extends RoleOptions {
  readonly isObserver?: boolean
  /**
   * Whether the learner synchronizes as an empty server, because a TRUNC has failed (BROADCAST-41). Pass the value that the
   * previous learner reported to the callback `left`.
   */
  readonly startsOver?: boolean
}
