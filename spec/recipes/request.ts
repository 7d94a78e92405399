/**
 * The requests and replies between a recipe's state machine, such as a lock's, and the modelled ZooKeeper. In a path, `{me}`
 * stands for the unique id that a client chooses for each session. In replies, `{other}` is another client's, and `{before}` its
 * own earlier one.
 */
import type { ErrorName } from '../vocabulary/index.js'

/** Plain data: what JSON can have. */
export type Data = string | number | boolean | null | readonly Data[] | { readonly [key: string]: Data }

/** A write. Several in a list are a `multi`: all take effect, or none. */
export type Change =
  | {
      /** For a sequential znode, the beginning of its path: the service appends a number of ten digits that grows with each znode. */
      readonly create: string
      readonly data?: Data
      readonly ephemeral?: boolean
      readonly sequential?: boolean
    }
  | { readonly setData: string; readonly data: Data; readonly version?: string }
  | { readonly delete: string; readonly version?: string }
  | { readonly check: string; readonly version?: string }

export type Request =
  | Change
  | readonly Change[]
  | { readonly getData: string }
  | { readonly getChildren: string }
  /** The next read shows every write that has taken effect by now. */
  | { readonly sync: string }
  /** Waits until what the client has read last is no longer so. */
  | 'change'

/** A znode as a client reads it. */
export interface SeenZnode {
  readonly data: Data
  /** 0 after its creation, and another number after each change. */
  readonly version: string
  /** The number of its creation. It grows with each znode, as the zxid does. */
  readonly created: string
  /** Whose session it belongs to, if it is ephemeral. */
  readonly owner: 'me' | 'other' | null
}

interface CounterEnd {
  /** Present once the folder's numbers are exhausted. A client sees that in its new znode's name, in NodeExists for a sequential znode, or in the folder's Stat. */
  readonly isExhausted?: true
}

export type Answer =
  /** The write has taken effect, or the server has caught up. */
  | ({ readonly type: 'DONE' } & CounterEnd)
  /** The write has no effect. */
  | ({ readonly type: 'REFUSED'; readonly code: ErrorName } & CounterEnd)
  /** The connection is lost, and the write may have taken effect. Reads are repeated by the client. */
  | { readonly type: 'LOST' }
  | ({ readonly type: 'ZNODE'; readonly znode: SeenZnode | null } & CounterEnd)
  /** The paths of the children, in the order of their creation. */
  | { readonly type: 'CHILDREN'; readonly children: readonly string[] }
  /** What the client has read last has changed. */
  | { readonly type: 'CHANGED' }
  /** The client has lost its connection, and has a new one. A persistent watch doesn't report what it has missed. */
  | { readonly type: 'RECONNECTED' }
  /** Somebody else has deleted the znode that the client holds something by, and watches. */
  | { readonly type: 'DELETED' }
  /** The session has ended, and the client is in a new one. */
  | { readonly type: 'ENDED' }

/** A state's request, in its `meta`: it is in flight while the client is in the state. */
export interface Asks<Context> {
  readonly asks: Request | ((context: Context) => Request)
}

export const asks = <Context>(request: Request | ((context: Context) => Request)): Asks<Context> => ({
  asks: request,
})

/** Whether a path has the id of the client that hears it. */
export const isOwn = (path: string): boolean => path.includes('{me}')

/** The number that the service has appended to a path. */
export const numberOf = (path: string): string => path.slice(-10)

/** The number at which a folder's counter stops (TREE-44). It also stands for the negative numbers of pending creations. */
export const lastNumber = '2147483647'

/** Whether a znode was created after the counter stopped, so that its number isn't unique (LOCK-16). */
export const isUnordered = (path: string): boolean => path.endsWith(lastNumber)

/** Whether the client's own znode is among the children, with such a number. */
export const isOwnUnordered = (children: readonly string[]): boolean =>
  children.some((path) => isOwn(path) && isUnordered(path))
