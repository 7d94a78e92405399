/** The state that the checker's model `watcher` stores for one connection's watches on one path. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import type { Modes } from '../../../../spec/watcher/watch-tables.js'

export interface PlainWatch extends Modes {
  /** Present while the client is disconnected: the watches that it still waits for on this path. */
  readonly awaited?: DisconnectedWatches
}

/** A disconnected client's one-time watches. Persistent ones aren't notified of missed changes (WATCHER-64). */
export interface DisconnectedWatches {
  readonly data: boolean
  readonly child: boolean
  /** The first watched change since the disconnection. */
  readonly missed: Change['type'] | null
  /** The watch survived its connection, so the client doesn't set it again. */
  readonly isKept: boolean
}
