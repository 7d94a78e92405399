/** The verbs, by what people want to do. Each is a file or a folder, which is loaded on demand. */
import { alignColumns } from '../base/text/wrap-lines.js'
import { loadServe } from './serve/load-serve.js'
import type { Verb } from './verb.js'

const groups: Readonly<Record<string, readonly Verb[]>> = {
  'Run servers': [
    {
      name: 'serve',
      about: 'run a server',
      help: async () => (await import('./serve/serve-help.js')).serveHelp,
      load: loadServe,
    },
    {
      name: 'ensemble',
      about: 'run an ensemble of servers on this machine',
      help: async () => (await import('./ensemble/ensemble-help.js')).ensembleHelp,
      load: async () => (await import('./ensemble/ensemble-verb.js')).ensemble,
    },
    {
      name: 'status',
      about: 'report whether a server serves clients',
      help: async () => (await import('./status/status-help.js')).statusHelp,
      load: async () => (await import('./status/status-verb.js')).status,
    },
    {
      name: 'configuration',
      about: 'check a zoo.cfg, or print its reference',
      help: async () => (await import('./configuration/configuration-help.js')).configurationHelp,
      load: async () => (await import('./configuration/configuration-verb.js')).configuration,
    },
  ],
  'Manage data': [
    {
      name: 'backup',
      about: 'save all data of a server to a file',
      help: async () => (await import('./backup/backup-help.js')).backupHelp,
      load: async () => (await import('./backup/backup-verb.js')).backup,
    },
    {
      name: 'restore',
      about: 'replace all data of a server with a backup',
      help: async () => (await import('./backup/backup-help.js')).restoreHelp,
      load: async () => (await import('./backup/restore-verb.js')).restore,
    },
    {
      name: 'snapshot show',
      about: 'show a snapshot: sizes, znodes, data',
      help: async () => (await import('./snapshot/show-help.js')).showHelp,
      load: async () => (await import('./snapshot/show-verb.js')).snapshotShow,
    },
    {
      name: 'snapshot diff',
      about: 'compare two snapshots',
      help: async () => (await import('./snapshot/diff-help.js')).snapshotDiffHelp,
      load: async () => (await import('./snapshot/diff-verb.js')).snapshotDiff,
    },
    {
      name: 'snapshot verify',
      about: 'verify snapshots',
      help: async () => (await import('./snapshot/verify-help.js')).verifyHelp,
      load: async () => (await import('./snapshot/verify-verb.js')).snapshotVerify,
    },
    {
      name: 'log show',
      about: 'print the transactions of a log',
      help: async () => (await import('./log/show-help.js')).logShowHelp,
      load: async () => (await import('./log/show-verb.js')).logShow,
    },
    {
      name: 'log verify',
      about: 'verify transaction logs',
      help: async () => (await import('./log/verify-help.js')).logVerifyHelp,
      load: async () => (await import('./log/verify-verb.js')).logVerify,
    },
    {
      name: 'log recover',
      about: 'copy the intact records of a damaged log',
      help: async () => (await import('./log/recover-help.js')).recoverHelp,
      load: async () => (await import('./log/recover-verb.js')).logRecover,
    },
    {
      name: 'postmortem',
      about: "diagnose lost or diverging data from an ensemble's files",
      help: async () => (await import('./postmortem/postmortem-help.js')).postmortemHelp,
      load: async () => (await import('./postmortem/postmortem-verb.js')).postmortemVerb,
    },
  ],
  'Read the rules': [
    {
      name: 'explore',
      about: 'watch ZooKeeper at work and read its rules, in a browser',
      help: async () => (await import('./explore/explore-help.js')).exploreHelp,
      load: async () => (await import('./explore/explore-verb.js')).explore,
    },
    {
      name: 'explain',
      about: 'look up a rule, error, operation or message',
      help: async () => (await import('./explain.js')).explainHelp,
      load: async () => (await import('./explain.js')).explain,
    },
    {
      name: 'diagrams',
      about: 'draw the state machines',
      help: async () => (await import('./diagrams.js')).diagramsHelp,
      load: async () => (await import('./diagrams.js')).diagrams,
    },
  ],
  'Validate a protocol change': [
    {
      name: 'check',
      about: 'explore every state of the spec or of a change, and check the invariants',
      help: async () => (await import('./check/check-help.js')).checkHelp,
      load: async () => (await import('./check/check-verb.js')).checkVerb,
    },
    {
      name: 'prove',
      about: 'prove that the abstract protocol loses no write, for any number of servers',
      help: async () => (await import('./prove/prove-help.js')).proveHelp,
      load: async () => (await import('./prove/prove-verb.js')).proveVerb,
    },
    {
      name: 'replay',
      about: 'replay a counterexample, or turn it into a test',
      help: async () => (await import('./replay/replay-help.js')).replayHelp,
      load: async () => (await import('./replay/replay-verb.js')).replay,
    },
    {
      name: 'diff',
      about: 'compare two versions of the spec',
      help: async () => (await import('./diff/diff-help.js')).diffHelp,
      load: async () => (await import('./diff/diff-verb.js')).diff,
    },
    {
      name: 'mutate',
      about: 'mutate the spec, and list the mutants that its invariants miss',
      help: async () => (await import('./mutate/mutate-help.js')).mutateHelp,
      load: async () => (await import('./mutate/mutate-verb.js')).mutate,
    },
  ],
  'Test a server or a client': [
    {
      name: 'conform',
      about: 'list the rules that a server or an ensemble violates',
      help: async () => (await import('./conform/conform-help.js')).conformHelp,
      load: async () => (await import('./conform/conform-verb.js')).conform,
    },
    {
      name: 'conform peer',
      about: 'list the rules that a server violates as a member of an ensemble',
      help: async () => (await import('./conform-peer/conform-peer-help.js')).conformPeerHelp,
      load: async () => (await import('./conform-peer/conform-peer-verb.js')).conformPeer,
    },
    {
      name: 'conform client',
      about: 'list the rules that a client library violates',
      help: async () => (await import('./conform-client/conform-client-help.js')).conformClientHelp,
      load: async () => (await import('./conform-client/conform-client-verb.js')).conformClient,
    },
    {
      name: 'proxy',
      about: 'check the traffic between clients and a server',
      help: async () => (await import('./proxy/proxy-help.js')).proxyHelp,
      load: async () => (await import('./proxy/proxy-verb.js')).proxy,
    },
    {
      name: 'trace check',
      about: 'check the trace of a server',
      help: async () => (await import('./trace-check/trace-check-help.js')).traceCheckHelp,
      load: async () => (await import('./trace-check/trace-check-verb.js')).traceCheck,
    },
    {
      name: 'traces',
      about: 'generate test data from the spec, for any language',
      help: async () => (await import('./traces/traces-help.js')).tracesHelp,
      load: async () => (await import('./traces/traces-verb.js')).traces,
    },
    {
      name: 'simulate',
      about: "run ensembles of zoospec's server with faults, in simulated time",
      help: async () => (await import('./simulate/simulate-help.js')).simulateHelp,
      load: async () => (await import('./simulate/simulate-verb.js')).simulate,
    },
  ],
  'Use several machines': [
    {
      name: 'merge',
      about: 'merge the reports of a sharded run (--shard I/N) into one verdict',
      help: async () => (await import('./merge/merge-help.js')).mergeHelp,
      load: async () => (await import('./merge/merge-verb.js')).merge,
    },
  ],
  'Set up': [
    {
      name: 'completion',
      about: 'complete verbs and flags in your shell',
      help: async () => (await import('./completion.js')).completionHelp,
      load: async () => (await import('./completion.js')).completionOf(verbs),
    },
  ],
}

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
  const lists = Object.entries(groups).map(([title, some]) => `${title}:\n${some.map(rowOf).join('')}`)
  return `usage: zoospec <verb> [...]\n\n${lists.join('\n')}\nzoospec <verb> --help shows a verb's arguments.\n`
}
