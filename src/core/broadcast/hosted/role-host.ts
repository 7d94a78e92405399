/**
 * The settings and callbacks that leaders and learners share. The host is the program that runs such a role: see
 * `docs/importing.md`.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../tree/txn.js'
import type { CommittedLog } from '../committed-log.js'

/** The core uses no clock, file or socket. Writes must become durable in the order of the calls. */
export interface RoleHost {
  /** Writes and fsyncs `acceptedEpoch`. Call `acceptedEpochWritten()` afterwards. */
  writeAcceptedEpoch(epoch: number): void
  /** Writes and fsyncs `currentEpoch`. Call `currentEpochWritten()` afterwards. */
  writeCurrentEpoch(epoch: number): void
  /** Appends a transaction to the log. Call `logged(zxid)` once it is durable. */
  append(transaction: Transaction): void
  /** Applies a committed transaction, in order. The committed log has it already. */
  commit(transaction: Transaction): void
  /** Called when a leader is in sync with a quorum, or a learner with its leader. The server serves clients from now on. */
  established(epoch: number): void
}

export interface RoleOptions {
  readonly sid: bigint
  /** The two epochs, as they are on disk. */
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  /** The zxid of the last applied transaction, which is also the last transaction in the log (BROADCAST-63). */
  readonly lastZxid: Zxid
  /** The server keeps one log through all roles: each role adds the transactions that it commits. */
  readonly committedLog: CommittedLog
  /** Milliseconds. */
  readonly tickTime: number
  /** The number of ticks that discovery and synchronization may take. It also limits the other side's silence in those phases. */
  readonly initLimit: number
  /** Ticks that the other side may be silent afterwards. */
  readonly syncLimit: number
  /**
   * The version of the ensemble's configuration, which defaults to 0 (BROADCAST-68, BROADCAST-94). It is read again for each
   * learner.
   */
  readonly configVersion?: bigint
}
