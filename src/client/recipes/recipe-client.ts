/** The subset of the client's API on which the recipes (locks, queues and so on) depend. */
import type {
  Acl,
  Call,
  ClientState,
  Created,
  CreatedTogether,
  Creation,
  Data,
  Operation,
  Session,
  Stat,
  VersionedCall,
  Znode,
} from '../client-types.js'
import type { Hold } from '../session/quorum-lease.js'

/** LOCK-23: an option of `multi` for a write that creates a mark. After a lost connection it is sent again in its place. */
export const isMarked = Symbol('isMarked')

export interface MarkedCall extends Call {
  readonly [isMarked]?: true
}

/** The part of {@link Client} that recipes use. */
export interface RecipeClient {
  /** The znode below which all paths are; empty for the root. */
  readonly chroot: string
  readonly state: ClientState
  readonly session: Session
  /** CLIENT-22: whether a server has answered so recently that the session has most likely survived. */
  readonly hasRecentAnswer: boolean
  /** CLIENT-58: the ACL for a new child of a znode. Rejects with NoNode if that is missing. */
  aclBelow(parent: string, call?: Call): Promise<readonly Acl[]>
  /** Reads a znode's metadata, as {@link Client.exists} does. */
  exists(path: string, call?: Call): Promise<Stat | null>
  /** Lists a znode's children, as {@link Client.getChildren} does. */
  getChildren(path: string, call?: Call): Promise<{ readonly children: readonly string[] }>
  /** Reads a znode, as {@link Client.getData} does. */
  getData(path: string, call?: Call): Promise<Znode>
  /** Creates a znode, as {@link Client.create} does. */
  create(path: string, data?: Data, options?: Creation): Promise<Created>
  /** Replaces a znode's data, as {@link Client.setData} does. */
  setData(path: string, data: Data, options?: VersionedCall): Promise<Stat>
  /** Waits for the server to catch up, as {@link Client.sync} does. */
  sync(path: string, call?: Call): Promise<void>
  /** Deletes a znode, as {@link Client.delete} does. */
  delete(path: string, options?: VersionedCall): Promise<void>
  /** Applies a transaction, as {@link Client.multi} does. */
  multi(operations: readonly Operation[], call?: Call): Promise<readonly (CreatedTogether | Stat | null)[]>
  /** CLIENT-39: whether it is certain that a write which failed with its connection had no effect, and never will. */
  hadNoEffect(error: unknown, call?: Call): Promise<boolean>
  /** LOCK-25: calls once if an ephemeral znode of the present session is deleted. It doesn't keep the process alive. @returns what ends the watch */
  onDeleted(path: string, action: () => void): () => void
  /** @hidden CLIENT-51: waits for a lease that a quorum renews. With `quorumLease: false` there is none to wait for. */
  holdLease(signal: AbortSignal, znode: string): Promise<Hold | undefined>
  /** Watches a znode's children, as {@link Client.watchChildren} does. */
  watchChildren(path: string, call?: Call): AsyncGenerator<readonly string[] | null, void>
  /** Watches a znode, as {@link Client.watchData} does. */
  watchData(path: string, call?: Call): AsyncGenerator<Znode | null, void>
}
