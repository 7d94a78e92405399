/** The result of truncating a learner's log (BROADCAST-41). */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** The result of `truncate`. */
export type Truncated =
  /** The last zxid that the disk has now. */
  | { readonly isTruncated: true; readonly lastZxid: Zxid }
  /** A snapshot is later than the zxid: nothing was changed. */
  | { readonly isTruncated: false }
