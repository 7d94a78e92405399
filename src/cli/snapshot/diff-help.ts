/** Flags and help of `zoospec snapshot diff`. */
import { type Flag, formatHelp } from '../usage.js'

export const snapshotDiffFlags = {
  bytes: {
    value: 'N',
    about: 'compare subtrees, and print those whose data grew or shrank by N bytes or more',
  },
  znodes: {
    value: 'N',
    about: 'print subtrees that grew or shrank by N znodes or more; with --bytes, either suffices',
  },
  depth: { value: 'N', about: 'compare subtrees down to this depth (default 3)' },
  json: { about: 'print a JSON object for each line' },
} satisfies Record<string, Flag>

export const snapshotDiffHelp = formatHelp(
  'snapshot diff A B [PATH] [...]',
  `Prints each znode that was added (+), removed (-) or changed (~) from snapshot A to snapshot B, at and below PATH.
A data directory stands for its newest snapshot.
Exit codes: 0: the same tree; 1: there are differences; 2: a file can't be read, or is damaged.`,
  snapshotDiffFlags,
)
