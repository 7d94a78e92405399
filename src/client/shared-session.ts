/** The state that all `Client` objects of one session share. `Client.at` creates further ones, which differ only in their chroot. */
import type { ClientState } from './client-types.js'
import type { Latest } from './watches/latest.js'
import type { OwnEphemerals } from './session/own-ephemerals.js'
import type { SharedFolders } from './recipes/shared-folders.js'
import type { SessionConnection } from './session/session-connection.js'
import type { WatchedPaths } from './watches/watched-paths.js'

/** What clients of one session share, whatever their root is. */
export interface Shared {
  readonly connection: SessionConnection
  readonly watched: WatchedPaths
  readonly states: Set<Latest>
  readonly ephemerals: OwnEphemerals
  /** The recipes' folders, by the znode that their paths are below. */
  readonly folders: Map<string, SharedFolders>
  /** Aborts with the session. */
  ending: AbortController
  /** Resolves when the client is closed. */
  readonly closed: Promise<void>
  /** An id that no other client has. */
  newId(): string
  /** Starts a timer. @returns what cancels it */
  after(ms: number, action: () => void): () => void
  /** Waits for a random time. @param longest milliseconds */
  pause(longest: number): Promise<void>
  /** Keeps the process alive until a promise settles. */
  holding<T>(promise: Promise<T>): Promise<T>
  /** Runs a call of the application, and reports it to whoever observes the process. */
  traced?<T>(call: TracedCall, run: () => Promise<T>): Promise<T>
}

export interface TracedCall {
  readonly operation: string
  /** As the application gave it; none for `multi`. */
  readonly path: string | undefined
}

export function stateOf({ connection }: Shared): ClientState {
  if (connection.isClosed) return 'closed'
  if (connection.isReadOnly) return 'readOnly'
  return connection.isConnected ? 'connected' : 'connecting'
}
