/** Flags and help of `zoospec simulate`. */
import { partFlags } from '../part/part-flags.js'
import { type Flag, formatHelp } from '../usage.js'

export const simulateFlags = {
  seed: { value: 'N', about: 'the seed, or the first of them (default 1)' },
  seeds: { value: 'N', about: 'the number of runs, each with the next seed (default 1)' },
  servers: { value: 'N', about: 'voting servers, 1 to 9 (default 3)' },
  observers: { value: 'N', about: 'observers, 0 to 9 (default 0)' },
  clients: { value: 'N', about: 'clients, 1 to 50 (default 4)' },
  recipes: {
    value: 'NAMES',
    about: 'clients use these recipes, such as lock,membership; "all" selects every recipe',
  },
  'local-sessions': { about: 'sessions are local to a server until they create an ephemeral znode' },
  overload: {
    about: 'rude clients, slow learners and small limits; other faults only if --faults names them',
  },
  minutes: { value: 'M', about: 'simulated minutes of load and faults in each run (default 2)' },
  faults: { value: 'NAMES', about: 'only these kinds of faults, such as powerLoss,slowDisk' },
  proof: { about: 'also check that the servers take only steps of the proved protocol (slower)' },
  schedule: { value: 'FILE', about: 'replay the schedule of an earlier run' },
  out: { value: 'FILE', about: 'write the schedule of a failing run to FILE (default simulation-SEED.json)' },
  'no-shrink': { about: 'do not shrink the schedule of a failing run' },
  log: {
    about: 'print the servers’ logs, the faults and the recipes’ events (with --schedule, or a single seed)',
  },
  trace: {
    value: 'FILE',
    about: 'write a trace of all steps for zoospec explore (with --schedule, or a single seed)',
  },
  ...partFlags,
  after: {
    value: 'FILE',
    about:
      'the merged report of earlier runs: continue with new seeds, and vary the schedules that reached new steps',
  },
  json: { about: 'print a line of JSON for each run' },
} satisfies Record<string, Flag>

export const simulateHelp = formatHelp(
  'simulate [--seed N] [--seeds N] [--servers N] [--observers N] [--minutes M] [--recipes NAMES] [--faults NAMES] [--schedule FILE] [--shard I/N]',
  'Runs ensembles of the real server with clients and faults, on a simulated clock, network and disk, and checks every step against the rules.\nStops at the first run that violates a rule, with exit code 1, and writes its shrunk schedule to a file. With --shard or --report it runs the other seeds too.',
  simulateFlags,
)
