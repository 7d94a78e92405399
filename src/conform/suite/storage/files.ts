/** The input of a recovery test in `run-files.ts`: the snapshots and logs that a server starts on, and the history that it must recover. */
import type { History } from './history.js'
import type { Snapshot } from './snapshots.js'

export interface Files {
  readonly history: History
  /** The newest snapshot that is intact. */
  readonly snapshot: Snapshot
  /** The oldest snapshot comes first. */
  readonly files: readonly DataFile[]
  /** The names of the snapshots that a purge has to keep, the oldest first. With them, the server starts with purges enabled. */
  readonly retained?: readonly string[]
}

export interface DataFile {
  readonly name: string
  readonly bytes: Buffer
  /** What is wrong with it, for the transcript. */
  readonly damage?: string
}
