/** Flags and help of `zoospec replay`. */
import { formatHelp, type Flag } from '../usage.js'

export const replayFlags = {
  variant: {
    value: 'FILE',
    about: 'replay on this variant; none: on the unchanged spec (default: the variant named in FILE)',
  },
  'on-servers': {
    about: 'make simulated servers follow the steps, then let them run freely, and check their final state',
  },
  log: { about: 'with --on-servers: print the logs of the servers' },
  json: { about: 'print JSON' },
  sequence: { about: 'also draw a sequence diagram' },
  all: { about: 'show every step, also those before the first request or fault' },
  'as-test': {
    about: 'write an ava test that fails until the violation is fixed, to OUT (default: beside FILE)',
  },
} satisfies Record<string, Flag>

export const replayHelp = formatHelp(
  'replay FILE [--variant FILE] [--sequence] [--json] | replay FILE --on-servers [--log] [--json] | replay FILE --as-test [OUT]',
  `Replays a counterexample (.json or scenario .txt, as zoospec check --out writes them) on the spec, step by step.
Exit codes: 0: the violation is gone; 1: it remains; 2: the file is invalid;
3: undecided, because the recorded rule has changed or is not checked.
With --on-servers, zoospec's servers execute the steps on a simulated network, clock and disk: messages and writes wait for
their step. Exit codes: 0: all rules hold; 1: one is violated.`,
  replayFlags,
)
