/** The verbs, by what people want to do. Each is a file or a folder, which is loaded on demand. */
import { alignColumns } from '../base/text/wrap-lines.js'
import { loadServe } from './serve/load-serve.js'
import type { Verb } from './verb.js'

const verb = (name: string, about: string, load: Verb['load']): Verb => ({ name, about, load })
const printing = (one: Verb): Verb => ({ ...one, onlyPrints: true })

const groups = {
  'Read the rules': [
    verb(
      'explore',
      'watch ZooKeeper at work and read its rules, in a browser',
      () => import('./explore/explore-verb.js'),
    ),
    verb(
      'shell',
      "run zkCli.sh's commands on any ZooKeeper, or on three simulated servers that show their steps",
      () => import('./shell/shell-verb.js'),
    ),
    verb('explain', 'look up a rule, error, operation or message', () => import('./explain.js')),
    verb('diagrams', 'draw the state machines', () => import('./diagrams.js')),
  ],
  'Validate a protocol change': [
    verb(
      'check',
      'search the spec, or a change of it, for a state that violates a rule',
      () => import('./check/check-verb.js'),
    ),
    verb(
      'prove',
      'prove that an abstract version of Zab loses no committed write, for any number of servers',
      () => import('./prove/prove-verb.js'),
    ),
    verb(
      'replay',
      'replay a counterexample, or turn it into a test',
      () => import('./replay/replay-verb.js'),
    ),
    verb('diff', 'compare two versions of the spec', () => import('./diff/diff-verb.js')),
    verb(
      'mutate',
      'put small bugs into the spec, and list those that the checker misses',
      () => import('./mutate/mutate-verb.js'),
    ),
  ],
  'Test a server or a client': [
    verb(
      'conform',
      'list the rules that a server or an ensemble violates',
      () => import('./conform/conform-verb.js'),
    ),
    verb(
      'conform peer',
      'list the rules that a server violates as a member of an ensemble',
      () => import('./conform-peer/conform-peer-verb.js'),
    ),
    verb(
      'conform client',
      'list the rules that a client library violates',
      () => import('./conform-client/conform-client-verb.js'),
    ),
    verb('proxy', 'check the traffic between clients and a server', () => import('./proxy/proxy-verb.js')),
    verb(
      'trace check',
      "check a server's recorded events against the rules",
      () => import('./trace-check/trace-check-verb.js'),
    ),
    printing(
      verb(
        'traces',
        'generate test data from the spec, for any language',
        () => import('./traces/traces-verb.js'),
      ),
    ),
    verb(
      'simulate',
      "run ensembles of zoospec's server with faults, in simulated time",
      () => import('./simulate/simulate-verb.js'),
    ),
  ],
  'Run servers': [
    verb('serve', 'run a server', loadServe),
    verb(
      'ensemble',
      'run an ensemble of servers on this machine',
      () => import('./ensemble/ensemble-verb.js'),
    ),
    verb('status', 'report whether a server serves clients', () => import('./status/status-verb.js')),
    verb(
      'configuration',
      'check a zoo.cfg, or describe all its keys',
      () => import('./configuration/configuration-verb.js'),
    ),
  ],
  'Manage data': [
    verb('backup', 'save all data of a server to a file', () => import('./backup/backup-verb.js')),
    verb('restore', 'replace all data of a server with a backup', () => import('./backup/restore-verb.js')),
    printing(
      verb('snapshot show', 'show a snapshot: sizes, znodes, data', () => import('./snapshot/show-verb.js')),
    ),
    verb('snapshot diff', 'compare two snapshots', () => import('./snapshot/diff-verb.js')),
    verb('snapshot verify', 'verify snapshots', () => import('./snapshot/verify-verb.js')),
    printing(verb('log show', 'print the transactions of a log', () => import('./log/show-verb.js'))),
    verb('log verify', 'verify transaction logs', () => import('./log/verify-verb.js')),
    verb('log recover', 'copy the intact records of a damaged log', () => import('./log/recover-verb.js')),
    verb(
      'postmortem',
      "diagnose lost or diverging data from an ensemble's files",
      () => import('./postmortem/postmortem-verb.js'),
    ),
  ],
  'Use several machines': [
    verb(
      'merge',
      'merge the reports of a sharded run (--shard I/N) into one verdict',
      () => import('./merge/merge-verb.js'),
    ),
  ],
  'Set up': [
    verb('completion', 'complete commands and flags in your shell', async () =>
      (await import('./completion.js')).completionOf(verbs),
    ),
  ],
} satisfies Record<string, readonly Verb[]>

/** One command to try for each of the three uses. They work in any folder. */
const examples: Readonly<Record<string, string>> = {
  'Read the rules': 'explore',
  'Validate a protocol change': 'check --variant docs/examples/ack-early.ts',
  'Test a server or a client': 'conform 127.0.0.1:2181',
} satisfies Partial<Record<keyof typeof groups, string>>

export const verbs: readonly Verb[] = Object.values(groups).flat()

/** The verb that a command line starts with, and the arguments after it. Of `conform` and `conform peer` the longer one. */
export function findVerb(args: readonly string[]): { verb: Verb; rest: readonly string[] } | undefined {
  const matches = verbs
    .map((verb) => ({ verb, words: verb.name.split(' ') }))
    .filter(({ words }) => words.every((word, at) => args[at] === word))
    .toSorted((one, other) => other.words.length - one.words.length)
  return matches[0] && { verb: matches[0].verb, rest: args.slice(matches[0].words.length) }
}

/** The help of the command itself. */
export function overview(): string {
  const rows = alignColumns(verbs.map(({ name, about }) => [`  ${name}`, about]))
  const rowOf = (verb: Verb) => `${rows[verbs.indexOf(verb)]}\n`
  const formatExample = (title: string) =>
    title in examples ? `  try: npx zoospec ${examples[title]}\n` : ''
  const lists = Object.entries(groups).map(
    ([title, some]) => `${title}:\n${some.map(rowOf).join('')}${formatExample(title)}`,
  )
  return `usage: zoospec <command> [...]\n\n${lists.join('\n')}\nzoospec <command> --help explains one command.\n`
}
