/** Flags and help of `zoospec conform peer`. */
import { peerLevels } from '../../conform/peer/cases/index.js'
import { reportFlags } from '../conform/write-report.js'
import { partFlags } from '../part/part-flags.js'
import { type Flag, formatHelp } from '../usage.js'

export const usualTickTime = 200
export const usualAtOnce = 4

/** Flags of `--real N`. */
export const realFlags = {
  real: {
    value: 'N',
    about: 'start an ensemble of N of your servers, and replay known failure scenarios on it',
  },
  scenario: {
    value: 'FILE',
    about:
      'with --real: a counterexample of zoospec check --out (default: all of docs/findings/ for N servers)',
  },
  tries: { value: 'N', about: 'with --real: repeat a scenario up to N times, until it fails (default 1)' },
  keep: {
    value: 'DIR',
    about: 'with --real and --scenario: copy the servers’ folders to DIR at the end, for zoospec postmortem',
  },
} satisfies Record<string, Flag>

export const conformPeerFlags = {
  launch: {
    value: 'COMMAND',
    about:
      'starts your server in the foreground; {config} is its zoo.cfg, {dir} its folder, {port} its client port, {sid} its id',
  },
  level: {
    value: peerLevels.join('|'),
    about: 'run only the cases of one level; implement a member in this order',
  },
  only: { value: 'TEXT', about: 'run only cases with this text in their name, for example BROADCAST-61' },
  walks: { value: 'N', about: 'after the cases, run N generated schedules (default 0)' },
  walk: { value: 'N', about: 'run only schedule N of --seed, and no cases' },
  seed: { value: 'N', about: 'the seed of the generated schedules (default: random; 1 with --shard)' },
  shorten: {
    value: 'S',
    about: 'seconds for shrinking a failing schedule; 0 disables shrinking (default 20)',
  },
  'tick-time': { value: 'MS', about: `tickTime of the servers in milliseconds (default ${usualTickTime})` },
  patience: { value: 'S', about: 'seconds to wait for a message (default 10)' },
  'at-once': { value: 'N', about: `concurrent cases, each with its own server (default ${usualAtOnce})` },
  ports: {
    value: 'FROM-TO',
    about: 'the ports of all members, 15 for each concurrent case (default: free ones from 12000 on)',
  },
  ...realFlags,
  ...partFlags,
  after: {
    value: 'FILE',
    about: 'with --walks: the merged report of earlier schedules. Continue with new seeds',
  },
  ...reportFlags,
} satisfies Record<string, Flag>

export const conformPeerHelp = formatHelp(
  "conform peer --launch 'COMMAND' [--only TEXT] [--walks N] [--seed N] [--waive FILE] [--json] | conform peer --launch 'COMMAND' --real N [--scenario FILE] [--json]",
  `Tests a ZooKeeper server as a member of an ensemble, through its election and quorum ports. The suite acts as the other members.
With --real all members are your servers: the suite delays their packets and crashes them according to a scenario, then checks their data.
Exit code 0: conformant; 1: a MUST is violated, or a case is worse than in the baseline; 2: the server can't be started, or no case ran.`,
  conformPeerFlags,
)
