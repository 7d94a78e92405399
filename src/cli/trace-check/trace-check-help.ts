/** Flags and help of `zoospec trace check`. */
import { type Flag, formatHelp } from '../usage.js'

export const traceCheckFlags = {
  json: { about: 'print the result as JSON' },
} satisfies Record<string, Flag>

export const traceCheckHelp = formatHelp(
  'trace check FILE [--json]',
  `Replays a trace of zoospec serve --trace FILE or zoospec proxy --trace FILE on the specification. "-" reads the standard input.
Exit code 0: the rules allow every event; 1: an event is rejected, with an explanation; 2: the file can't be read.`,
  traceCheckFlags,
)
