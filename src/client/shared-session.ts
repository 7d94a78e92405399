/** The state that all `Client` objects of one session share. `Client.at` creates further ones, which differ only in their chroot. */
import type { Acl, ClientState } from './client-types.js'
import type { ChangeSignal } from './watches/latest.js'
import type { OwnEphemerals } from './session/own-ephemerals.js'
import type { SharedFolders } from './recipes/shared-folders.js'
import type { SessionConnection } from './session/session-connection.js'
import type { WatchedPaths } from './watches/watched-paths.js'

/** What clients of one session share, whatever their root is. */
export interface SharedSession {
  readonly connection: SessionConnection
  readonly watched: WatchedPaths
  /** The dirty flags of running async iterators. Each is set when the client connects, disconnects or closes. */
  readonly states: Set<ChangeSignal>
  readonly ephemerals: OwnEphemerals
  /** For each chroot, the state that its counters, queues and topics share. */
  readonly folders: Map<string, SharedFolders>
  /** The option of `connect` that replaces the inherited ACL. */
  readonly recipeAcl: readonly Acl[] | undefined
  /** Aborts when the current session ends. After an expiry, a new controller replaces it. */
  ending: AbortController
  /** Resolves when the client is closed. */
  readonly closed: Promise<void>
  /** Generates a unique id, by which a recipe recognizes its own znode after a lost reply. */
  newId(): string
  /** Waits for a random time. @param longest milliseconds */
  pause(longest: number): Promise<void>
  /** Keeps the process alive until a promise settles. */
  holding<T>(promise: Promise<T>): Promise<T>
  /** Runs an API call, and publishes it on Node's diagnostics channel `zookeeper:request`. */
  traced?<T>(call: TracedCall, run: () => Promise<T>): Promise<T>
}

export interface TracedCall {
  readonly operation: string
  /** The path without the chroot; undefined for `multi`. */
  readonly path: string | undefined
}

export function stateOf({ connection }: SharedSession): ClientState {
  if (connection.isClosed) return 'closed'
  if (connection.isReadOnly) return 'readOnly'
  return connection.isConnected ? 'connected' : 'connecting'
}
