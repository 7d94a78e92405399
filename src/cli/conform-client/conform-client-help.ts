/** Flags and help of `zoospec conform client`. */
import { reportFlags } from '../conform/write-report.js'
import { type Flag, formatHelp } from '../usage.js'

export const conformClientFlags = {
  launch: {
    value: 'COMMAND',
    about:
      "starts your client's adapter; {servers} is HOST:PORT[,HOST:PORT...], {adapters} the folder of the bundled adapters",
  },
  only: { value: 'TEXT', about: 'run only cases with this text in their name, for example CLIENT-33' },
  minutes: {
    value: 'M',
    about: 'after the cases, run more random programs with random faults for M minutes',
  },
  seed: { value: 'N', about: 'the seed of those programs' },
  patience: { value: 'S', about: 'seconds to wait for a reply or a connection (default 15)' },
  'at-once': { value: 'N', about: 'concurrent cases, each with its own client and servers (default 4)' },
  ...reportFlags,
} satisfies Record<string, Flag>

export const conformClientHelp = formatHelp(
  "conform client --launch 'COMMAND {servers}' [--only TEXT] [--minutes M] [--waive FILE] [--json]",
  `Tests a ZooKeeper client library. The suite acts as the server, and delays, drops, truncates and corrupts replies.
An adapter drives the client through lines of JSON (docs/testing-a-client.md).
Exit code 0: conformant; 1: a MUST is violated, or a case is worse than in the baseline; 2: the adapter doesn't work, or no case ran.`,
  conformClientFlags,
)
