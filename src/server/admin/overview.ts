/** The data of the status page, as plain JSON. Its script in the browser shares these types. */

/** A server of the ensemble. */
export interface ServerRow {
  readonly sid: string
  /** Its client address; null if the configuration has none. */
  readonly address: string | null
  readonly isObserver: boolean
  readonly isSelf: boolean
  /** `leader`, `follower`, `looking`, ...; null if it doesn't answer. */
  readonly mode: string | null
  readonly zxid: string | null
  /** The number of missing transactions; null if unknown. */
  readonly behind: number | null
}

/** One second. */
export interface Sample {
  /** Its end, in milliseconds since 1970. */
  readonly at: number
  readonly requests: number
  /** Milliseconds, of all requests that were answered in it. */
  readonly meanLatency: number
  readonly maxLatency: number
}

interface SlowRow {
  readonly at: number
  readonly ms: number
  readonly operation: string
  readonly path: string | null
  readonly session: string
  readonly client: string
}

export interface ClientRow {
  readonly client: string
  readonly session: string
  readonly requests: number
  readonly lastOperation: string
  readonly meanLatency: number
}

/** The figures of a server that serves clients. */
export interface Figures {
  readonly sessions: number
  readonly connections: number
  readonly outstanding: number
  readonly znodes: number
  readonly ephemerals: number
  readonly dataSize: number
  readonly watches: number
  /** Milliseconds. */
  readonly uptime: number
}

export interface Overview {
  readonly version: string
  /** Null for a standalone server. */
  readonly sid: string | null
  /** `standalone`, `leader`, `follower`, `observer`, `read-only`, or the phase of a server without clients. */
  readonly mode: string
  readonly servers: readonly ServerRow[]
  /** Null while no clients are served. */
  readonly figures: Figures | null
  /** Since the time that was asked for. */
  readonly samples: readonly Sample[]
  readonly slowest: readonly SlowRow[]
  readonly clients: readonly ClientRow[]
  /** Paths with the most watchers. */
  readonly watched: readonly (readonly [string, number])[]
  readonly commandUrl: string
}
