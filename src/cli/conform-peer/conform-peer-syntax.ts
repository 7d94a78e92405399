/** The command line of `zoospec conform peer`. */
import { peerLevels } from '../../conform/peer/cases/index.js'
import { PortRange, portsPerCase } from '../../conform/peer/port-range.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, type Values } from '../arguments/syntax.js'
import { reportFlags } from '../conform/write-report.js'
import { partFlags } from '../part/part-flags.js'
import { unexpected } from '../usage.js'

/** About two minutes on Apache's server. */
export const variantWalks = 40

export const syntax = defineSyntax({
  usage:
    "conform peer --launch 'COMMAND' [--only TEXT] [--walks N] [--variant FILE] [--seed N] [--waive FILE] [--json] | conform peer --launch 'COMMAND' --real N [--scenario FILE] [--json]",
  about: `Tests a ZooKeeper server as a member of an ensemble, through its election and quorum ports. The suite acts as the other members.
With --real all members are your servers: the suite delays their packets and crashes them according to a scenario (a recorded sequence of messages and faults), then checks their data.
Exit code 0: conformant; 1: a mandatory rule (a MUST) is violated, or the run is worse than its --baseline; 2: the server can't be started, no case ran, or no schedule has shown the change of --variant.`,
  flags: {
    launch: flag.required(
      flag.text(
        'COMMAND',
        "start your server with this command, which must stay in the foreground. In it, {config} is the zoo.cfg, {dir} the data directory, {port} the client port, and {sid} the server's id",
      ),
      "conform peer needs --launch 'COMMAND', which starts your server",
    ),
    level: flag.choice(
      peerLevels.join('|'),
      'run only the cases of one level. The levels are listed in the order in which to implement them',
      peerLevels,
      { expected: `${peerLevels.join(', ')}, or no --level for all cases` },
    ),
    only: flag.repeated(
      'TEXT',
      'run only cases with this text in their name, such as BROADCAST-61; repeatable',
    ),
    walks: flag.whole(
      'N',
      `after the cases, run N generated schedules, which are random sequences of messages and faults (default: 0; ${variantWalks} with --variant)`,
      { max: 9999 },
    ),
    variant: flag.checkedFile(
      'FILE',
      'test a patched server against the spec as changed by FILE (a variant). This runs generated schedules, and only those cases that --only selects',
    ),
    walk: flag.whole(
      'N',
      'repeat one schedule of --walks: run only number N of those that --seed generates, and no cases',
      { max: 9999 },
    ),
    seed: flag.whole('N', 'the seed of the generated schedules (default: random; 1 with --shard)', {
      max: 1e9,
    }),
    shorten: flag.whole(
      'S',
      'spend up to S seconds on removing needless steps from a failing schedule; 0 leaves it as it is',
      { min: 0, max: 9999, default: 20 },
    ),
    'tick-time': flag.whole('MS', 'tickTime of the servers in milliseconds', { max: 60_000, default: 200 }),
    'reply-timeout': flag.whole('S', 'seconds to wait for a message', { max: 9999, default: 10 }),
    'at-once': flag.whole('N', 'how many cases run concurrently, each with its own server', {
      max: 100,
      default: 4,
    }),
    ports: flag.custom(
      'FROM-TO',
      `the range of ports for all members. Each concurrent case needs ${portsPerCase} (default: free ones from 12000 on)`,
      readPorts,
    ),
    real: flag.whole(
      'N',
      'start an ensemble of N of your servers, and replay known failure scenarios on it',
      { max: 7 },
    ),
    scenario: flag.checkedFile(
      'FILE',
      'with --real: replay only this scenario, a counterexample that zoospec check --out wrote (default: every scenario for N servers in docs/findings/)',
    ),
    tries: flag.whole('N', 'with --real: repeat a scenario up to N times, until it fails', {
      max: 100,
      default: 1,
    }),
    keep: flag.outputFolder(
      'with --real and --scenario: copy the servers’ directories to DIR at the end, for zoospec postmortem',
    ),
    ...partFlags,
    after: flag.text(
      'FILE',
      'with --walks: read the output of zoospec merge for earlier runs, and continue with seeds that they did not use',
    ),
    ...reportFlags,
  },
  constraints: [
    {
      flag: ['scenario', 'tries', 'keep'],
      needs: 'real',
      message: '--scenario, --tries and --keep need --real N',
    },
    {
      flag: 'real',
      excludes: [
        'level',
        'only',
        'walks',
        'walk',
        'ports',
        'seed',
        'shorten',
        'tick-time',
        'reply-timeout',
        'at-once',
        'shard',
        'report',
        'after',
        'repeat',
      ],
    },
    { flag: 'shard', excludes: ['update', 'repeat'] },
    { flag: 'variant', excludes: ['real', 'level', 'shard', 'report', 'after', 'baseline', 'update'] },
    { flag: 'keep', needs: 'scenario', message: '--keep needs --scenario FILE' },
    { flag: 'walk', excludes: ['walks', 'level', 'only', 'shard', 'report', 'after'] },
    { flag: 'walk', needs: 'seed', message: '--walk needs the --seed of its schedule' },
    {
      flag: 'after',
      needs: 'walks',
      message: '--after needs --walks: only generated schedules continue from others',
    },
    { flag: ['seed', 'shorten'], needs: ['walks', 'walk', 'variant'] },
  ],
})

export type PeerFlags = Values<typeof syntax.flags>

function readPorts(text: string, name: string): PortRange {
  const [, first = 0, last = 0] = /^(\d+)-(\d+)$/.exec(text)?.map(Number) ?? []
  const ports = new PortRange(first, last)
  if (first >= 1 && last <= 65_535 && ports.cases >= 1) return ports
  return unexpected(name, text, `a range of at least ${portsPerCase} ports, such as 21000-21059`)
}
