/** Flags and help of `zoospec postmortem`. */
import { type Flag, formatHelp } from '../usage.js'

export const postmortemFlags = {
  path: {
    value: 'PATH',
    about: 'tell the story of one znode instead: who changed it, when, and which servers have it',
  },
  log: {
    value: '[ID=]FILE',
    about: 'a server’s own log or audit log, unless it lies beside its data; may be repeated',
  },
  recover: { value: 'DIR', about: 'write lost transactions as a list, and the right tree as a backup' },
  all: { about: 'list all differences, changes and epochs, not only one screen of each' },
  reads: { value: 'N', about: 'of running servers: the znodes that are read on each (default 1000)' },
  json: { about: 'print everything as JSON; zoospec explore plays that file' },
} satisfies Record<string, Flag>

export const postmortemHelp = formatHelp(
  'postmortem FOLDER... | ARCHIVE | HOST:PORT,HOST:PORT,...',
  `Tells whether the servers of an ensemble have the same data, what was lost, how that came about, and what to do.
It reads the data directories of the servers, or copies of them, or a folder or archive with a folder for each. It changes nothing.
With addresses it asks running servers instead, and prints a line for each finding.
Exit codes: 0: no fault; 1: a fault; 2: nothing could be read; 3: the files leave it open, as when a member is missing.`,
  postmortemFlags,
)
