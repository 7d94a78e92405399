/** The result of truncating a learner's log (BROADCAST-41). */
import type { Zxid } from '../../../spec/vocabulary/index.js'

/** Truncation fails if the learner's snapshot contains transactions after the zxid of TRUNC, because a snapshot can't be cut. */
export type Truncated =
  /** The log was truncated, and `lastZxid` is the last zxid that remains on disk. */
  | { readonly isTruncated: true; readonly lastZxid: Zxid }
  /** The learner's snapshot is newer than the zxid of TRUNC, so nothing on disk was changed. */
  | { readonly isTruncated: false }
