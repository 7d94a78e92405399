/** What loops over changes use of their client. */
import type { Stat } from '../../../spec/vocabulary/index.js'
import type { Call, Znode } from '../client-types.js'
import type { Waits } from '../waits.js'
import type { WatchedPaths } from './watched-paths.js'

export interface Reader {
  getData(path: string, call: Call): Promise<Znode>
  getChildren(path: string, call: Call): Promise<Children>
}

export interface Children {
  readonly children: string[]
  readonly stat: Stat
}

export interface LoopHost {
  /** The znode below which all paths are. */
  readonly chroot: string
  readonly reader: Reader
  readonly watched: WatchedPaths
  readonly waits: Waits
  readonly isClosed: boolean
}
