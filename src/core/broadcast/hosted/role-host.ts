/** The disk, the state and the settings that a leader and a learner ask of the server that runs them: `docs/embedding-broadcast.md`. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../tree/txn.js'
import type { CommittedLog } from '../committed-log.js'

/** The core uses no clock, file or socket. Writes must become durable in the order of the calls. */
export interface RoleHost {
  /** Writes and syncs the file; then `acceptedEpochWritten()`. */
  writeAcceptedEpoch(epoch: number): void
  /** Writes and syncs the file; then `currentEpochWritten()`. */
  writeCurrentEpoch(epoch: number): void
  /** Appends a transaction to the log; `logged(zxid)` once it is synced. */
  append(transaction: Transaction): void
  /** Applies a committed transaction, in order. The committed log has it already. */
  commit(transaction: Transaction): void
  /** The server is in sync with a quorum (leader) or with its leader (learner): it serves clients from here on. */
  established(epoch: number): void
}

export interface RoleOptions {
  readonly sid: bigint
  /** As on disk. */
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  /** The last transaction that is applied, which is the log's last too (BROADCAST-63). */
  readonly lastZxid: Zxid
  /** The server keeps one log through all roles: each role adds the transactions that it commits. */
  readonly committedLog: CommittedLog
  /** Milliseconds. */
  readonly tickTime: number
  /** Ticks that discovery and synchronization may take, and that the other side may be silent meanwhile. */
  readonly initLimit: number
  /** Ticks that the other side may be silent afterwards. */
  readonly syncLimit: number
  /** Version of the ensemble's configuration (BROADCAST-68, BROADCAST-94); 0 where it is left out. Read for each learner. */
  readonly configVersion?: bigint
}
