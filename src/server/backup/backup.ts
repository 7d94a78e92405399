/** Snapshots of a running server, and its restoration from one. */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** A snapshot on disk: exactly the tree after one transaction. */
export interface BackupSnapshot {
  readonly zxid: Zxid
  readonly file: string
  readonly bytes: number
}

export interface RestoredTree {
  /** The last zxid, which the restoration itself has. */
  readonly zxid: Zxid
  readonly znodes: number
}

/** `Server.backup` and `EnsembleServer.backup`. Both methods reject with a {@link BackupError}. */
export interface Backup {
  /** Writes a snapshot while the server works. */
  snapshot(): Promise<BackupSnapshot>
  /**
   * Replaces the tree by that of a snapshot file's bytes, compressed or not, and ends all sessions.
   * @param confirm called just before the tree is replaced; throws to prevent that
   */
  restore(snapshot: AsyncIterable<Uint8Array>, confirm?: () => void): Promise<RestoredTree>
}

/**
 * `busy`: another one is running; `invalid`: the bytes are no whole snapshot; `unavailable`: this server can't now. Nothing has
 * changed then. `unknown`: the snapshot may be restored, or not.
 */
type BackupProblem = 'busy' | 'invalid' | 'unavailable' | 'unknown'

export class BackupError extends Error {
  override readonly name = 'BackupError'
  constructor(
    readonly problem: BackupProblem,
    message: string,
  ) {
    super(message)
  }
}
