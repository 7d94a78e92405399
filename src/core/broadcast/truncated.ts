/** The result of truncating a learner's log (BROADCAST-41). */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** Truncation fails if a snapshot has transactions after the zxid, because a snapshot can't be cut. */
export type Truncated =
  /** The last zxid that the disk has now. */
  | { readonly isTruncated: true; readonly lastZxid: Zxid }
  /** A snapshot is later than the zxid: nothing was changed. */
  | { readonly isTruncated: false }
