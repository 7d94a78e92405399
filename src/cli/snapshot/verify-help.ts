/** Help of `zoospec snapshot verify`. */
import { type Flag, formatHelp } from '../usage.js'

export const verifyFlags = {
  json: { about: 'print one JSON object for each file' },
} satisfies Record<string, Flag>

export const verifyHelp = formatHelp(
  'snapshot verify FILE... [--json]',
  `Verifies the checksums of snapshots, the digest of the tree, and that each znode has a parent.
A FILE may be a data directory, which means all of its snapshots.
Exit codes: 0: all are intact; 1: a snapshot is damaged; 2: there is no such file.`,
  verifyFlags,
)
