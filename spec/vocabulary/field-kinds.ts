/** The kinds of fields in `operations.ts`. A field's kind decides how it is encoded, formatted, compared and generated. */
import type { Acl, AskedAcl, Bytes, Stat } from './records.js'

/** The kinds of arguments, with their values. */
export interface PlainArguments {
  /** A znode's path. A null one makes the request malformed. */
  path: string
  /** The beginning of paths. Null is read as empty. */
  prefix: string
  paths: readonly string[]
  /** Null paths in the list are ignored. */
  nullablePaths: readonly string[]
  /** A znode's data. */
  data: Bytes | null
  acl: readonly AskedAcl[] | null
  /** The expected version; -1 matches any. */
  version: number
  /** A {@link CreateMode} number. */
  createMode: number
  /** Milliseconds. */
  ttl: bigint
  /** Whether the read sets a watch. */
  watch: boolean
  /** An {@link AddWatchMode} number. */
  watchMode: number
  /** A {@link WatcherType} number. */
  watcherType: number
  int: number
  long: bigint
  boolean: boolean
  /** Null is read as empty. */
  string: string
  nullableString: string | null
  bytes: Bytes | null
}

/** The kind of a request's field. `writes` and `reads` are the parts of a `multi` and a `multiRead`. */
export type ArgumentKind = keyof PlainArguments | 'writes' | 'reads'

/** The kinds of a result's fields, with their values. Comparisons sort the unordered ones first. */
export interface PlainResults {
  string: string
  /** The request's path, null as it was (WIRE-45). */
  requestedPath: string | null
  orderedStrings: readonly string[]
  unorderedStrings: readonly string[]
  data: Bytes | null
  stat: Stat
  acl: readonly Acl[]
  int: number
  long: bigint
  boolean: boolean
  unorderedIdentities: readonly { readonly authScheme: string; readonly user: string }[]
}

/** The kind of a result's field. `parts` are the results within a `multi` or `multiRead`. */
export type ResultKind = keyof PlainResults | 'parts'
