/** The state that the checker's model `watcher` stores for one connection's watches on one path. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import type { Modes } from '../../../../spec/watcher/watch-tables.js'

export interface PlainWatch extends Modes {
  /** For a client without a connection: its watches here. */
  readonly awaited?: Awaited
}

/** The `standard` watches of a client without a connection (WATCHER-64 excludes others). */
export interface Awaited {
  readonly data: boolean
  readonly child: boolean
  /** The first change since then that it watches. */
  readonly missed: Change['type'] | null
  /** The watch survived its connection, so the client doesn't set it again. */
  readonly isKept: boolean
}
