/** The commands, by what people want to do. Each is a file or a folder, which is loaded on demand. */
import { alignColumns } from '../base/text/wrap-lines.js'
import { loadServe } from './serve/load-serve.js'
import type { Command } from './command.js'

const command = (name: string, about: string, load: Command['load']): Command => ({ name, about, load })
const printing = (one: Command): Command => ({ ...one, onlyPrints: true })

const groups = {
  'Read the rules': [
    command(
      'explore',
      'watch ZooKeeper at work and read its rules, in a browser',
      () => import('./explore/explore-command.js'),
    ),
    command(
      'shell',
      "run zkCli.sh's commands on any ZooKeeper, or on three simulated servers that show their steps",
      () => import('./shell/shell-command.js'),
    ),
    command('explain', 'look up a rule, error, operation or message', () => import('./explain.js')),
    command('diagrams', 'draw the state machines', () => import('./diagrams.js')),
  ],
  'Validate a protocol change': [
    command(
      'check',
      'search the spec, or a change of it, for a state that violates a rule',
      () => import('./check/check-command.js'),
    ),
    command(
      'prove',
      'prove that an abstract version of Zab loses no committed write, for any number of servers',
      () => import('./prove/prove-command.js'),
    ),
    command(
      'replay',
      'replay a counterexample, or turn it into a test',
      () => import('./replay/replay-command.js'),
    ),
    command('diff', 'compare two versions of the spec', () => import('./diff/diff-command.js')),
    command(
      'mutate',
      'put small bugs into the spec, and list those that the checker misses',
      () => import('./mutate/mutate-command.js'),
    ),
  ],
  'Test a server or a client': [
    command(
      'conform',
      'list the rules that a server or an ensemble violates',
      () => import('./conform/conform-command.js'),
    ),
    command(
      'conform peer',
      'list the rules that a server violates as a member of an ensemble',
      () => import('./conform-peer/conform-peer-command.js'),
    ),
    command(
      'conform client',
      'list the rules that a client library violates',
      () => import('./conform-client/conform-client-command.js'),
    ),
    command(
      'proxy',
      'check the traffic between clients and a server',
      () => import('./proxy/proxy-command.js'),
    ),
    command(
      'trace check',
      "check a server's recorded events against the rules",
      () => import('./trace-check/trace-check-command.js'),
    ),
    printing(
      command(
        'traces',
        'generate test data from the spec, for any language',
        () => import('./traces/traces-command.js'),
      ),
    ),
    command(
      'simulate',
      "run ensembles of zoospec's server with faults, in simulated time",
      () => import('./simulate/simulate-command.js'),
    ),
  ],
  'Run servers': [
    command('serve', 'run a server', loadServe),
    command(
      'ensemble',
      'run an ensemble of servers on this machine',
      () => import('./ensemble/ensemble-command.js'),
    ),
    command('status', 'report whether a server serves clients', () => import('./status/status-command.js')),
    command(
      'configuration',
      'check a zoo.cfg, or describe all its keys',
      () => import('./configuration/configuration-command.js'),
    ),
  ],
  'Manage data': [
    command('backup', 'save all data of a server to a file', () => import('./backup/backup-command.js')),
    command(
      'restore',
      'replace all data of a server with a backup',
      () => import('./backup/restore-command.js'),
    ),
    printing(
      command(
        'snapshot show',
        'show a snapshot: sizes, znodes, data',
        () => import('./snapshot/show-command.js'),
      ),
    ),
    command('snapshot diff', 'compare two snapshots', () => import('./snapshot/diff-command.js')),
    command('snapshot verify', 'verify snapshots', () => import('./snapshot/verify-command.js')),
    printing(command('log show', 'print the transactions of a log', () => import('./log/show-command.js'))),
    command('log verify', 'verify transaction logs', () => import('./log/verify-command.js')),
    command(
      'log recover',
      'copy the intact records of a damaged log',
      () => import('./log/recover-command.js'),
    ),
    command(
      'postmortem',
      "diagnose lost or diverging data from an ensemble's files",
      () => import('./postmortem/postmortem-command.js'),
    ),
  ],
  'Use several machines': [
    command(
      'merge',
      'merge the reports of a sharded run (--shard I/N) into one verdict',
      () => import('./merge/merge-command.js'),
    ),
  ],
  'Set up': [
    command('completion', 'complete commands and flags in your shell', async () =>
      (await import('./completion.js')).completionOf(commands),
    ),
  ],
} satisfies Record<string, readonly Command[]>

/** One command to try for each of the three uses. They work in any folder. */
const examples: Readonly<Record<string, string>> = {
  'Read the rules': 'explore',
  'Validate a protocol change': 'check --variant docs/examples/ack-early.ts',
  'Test a server or a client': 'conform 127.0.0.1:2181',
} satisfies Partial<Record<keyof typeof groups, string>>

export const commands: readonly Command[] = Object.values(groups).flat()

/** The command that a command line starts with, and the arguments after it. Of `conform` and `conform peer` the longer one. */
export function findCommand(
  args: readonly string[],
): { command: Command; rest: readonly string[] } | undefined {
  const matches = commands
    .map((command) => ({ command, words: command.name.split(' ') }))
    .filter(({ words }) => words.every((word, at) => args[at] === word))
    .toSorted((one, other) => other.words.length - one.words.length)
  return matches[0] && { command: matches[0].command, rest: args.slice(matches[0].words.length) }
}

/** The help of the command itself. */
export function overview(): string {
  const rows = alignColumns(commands.map(({ name, about }) => [`  ${name}`, about]))
  const rowOf = (command: Command) => `${rows[commands.indexOf(command)]}\n`
  const formatExample = (title: string) =>
    title in examples ? `  try: npx zoospec ${examples[title]}\n` : ''
  const lists = Object.entries(groups).map(
    ([title, some]) => `${title}:\n${some.map(rowOf).join('')}${formatExample(title)}`,
  )
  return `usage: zoospec <command> [...]\n\n${lists.join('\n')}\nzoospec <command> --help explains one command.\n`
}
