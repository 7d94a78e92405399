/** Flags and help of `zoospec log recover`. */
import { type Flag, formatHelp } from '../usage.js'

export const recoverFlags = {
  out: { value: 'NEW', about: 'the new file (default FILE.recovered); it must not exist' },
} satisfies Record<string, Flag>

export const recoverHelp = formatHelp(
  'log recover FILE [--out NEW]',
  `Copies all intact records of a damaged log to a new file, and lists the omitted parts. FILE doesn't change.
A missing transaction between two others is replaced by a no-op, so that servers accept the log. Its change is lost, and so are
later changes that depend on it. In an ensemble, empty the server's data directory instead: it then synchronizes from the leader.
Exit codes: 0: nothing was omitted; 1: parts were omitted; 2: a file can't be read or written.`,
  recoverFlags,
)
