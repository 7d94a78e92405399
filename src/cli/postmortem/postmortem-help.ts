/** Flags and help of `zoospec postmortem`. */
import { type Flag, formatHelp } from '../usage.js'

export const postmortemFlags = {
  path: {
    value: 'PATH',
    about: 'print the history of one znode instead: who changed it, when, and which servers have it',
  },
  log: {
    value: '[ID=]FILE',
    about: 'a server’s own log or audit log, unless it is stored beside its data; may be repeated',
  },
  recover: { value: 'DIR', about: 'write a list of the lost transactions, and a backup of the correct tree' },
  all: { about: 'list all differences, changes and epochs, not only one screen of each' },
  reads: { value: 'N', about: 'with addresses: the number of znodes to read on each server (default 1000)' },
  json: { about: 'print everything as JSON; zoospec explore plays that file' },
} satisfies Record<string, Flag>

export const postmortemHelp = formatHelp(
  'postmortem FOLDER... | ARCHIVE | HOST:PORT,HOST:PORT,...',
  `Reports whether the servers of an ensemble have the same data, which writes were lost, the likely cause, and how to repair it.
It reads the data directories of the servers, or copies of them, or a folder or archive with a folder for each. It changes nothing.
With addresses it queries running servers instead, and prints a line for each finding.
Exit codes: 0: no fault; 1: a fault; 2: nothing could be read; 3: inconclusive, for example because a member is missing.`,
  postmortemFlags,
)
