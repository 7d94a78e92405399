/** Flags and help of `zoospec snapshot show`. */
import { type Flag, formatHelp } from '../usage.js'

export const showFlags = {
  list: { about: 'print every znode, one per line' },
  data: { value: 'text|base64', about: 'print the data of each znode too; implies --list' },
  depth: { value: 'N', about: 'count subtrees down to this depth (default 1)' },
  largest: { value: 'N', about: 'list the N largest znodes (default 10)' },
  sessions: { about: 'print the sessions' },
  json: { about: 'print JSON: one object, or with --list one for each znode' },
} satisfies Record<string, Flag>

export const showHelp = formatHelp(
  'snapshot show FILE [PATH] [...]',
  `Shows a snapshot of zoospec or of Apache ZooKeeper, compressed or not: its zxid, its subtrees by size and its largest znodes.
FILE may be a data directory; its newest snapshot is shown. With PATH, only that znode and those below it are shown.
Exit codes: 0: shown; 2: the file can't be read, or is damaged.`,
  showFlags,
)
