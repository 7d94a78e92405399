/** Flags and help of `zoospec log verify`. */
import { type Flag, formatHelp } from '../usage.js'

export const logVerifyFlags = {
  json: { about: 'print one JSON object for each file' },
} satisfies Record<string, Flag>

export const logVerifyHelp = formatHelp(
  'log verify FILE... [--json]',
  `Verifies every record of the logs, and that no transaction is missing. A FILE may be a data directory: its logs are then
verified as one sequence.
Exit codes: 0: all are intact; 1: a log is damaged, or transactions are missing; 2: a file can't be read.`,
  logVerifyFlags,
)
