/** Flags and help of `zoospec conform`. */
import { configuredKeys } from '../../conform/suite/target/configured.js'
import { releases } from '../../conform/suite/target/releases.js'
import { features } from '../../conform/suite/target/target.js'
import { reportFlags } from './write-report.js'
import { type Flag, formatHelp } from '../usage.js'

export const conformFlags = {
  level: {
    value: 'core',
    about: 'run only the basic cases: handshake, ping, and creating, reading, changing and deleting znodes',
  },
  only: { value: 'TEXT', about: 'run only cases with this text in their name, for example TREE-49' },
  except: { value: 'RULE|TEXT', about: 'skip cases of this rule, or with this text in their name' },
  case: { value: 'FILE', about: 'run your own cases, or one copied from a report' },
  without: { value: 'NAMES', about: `features that the server lacks: ${Object.keys(features).join(', ')}` },
  release: {
    value: releases.join('|'),
    about: 'require the behaviour of this Apache release (default: detected)',
  },
  configured: {
    value: 'KEY=VALUE,...',
    about: `the server's configuration, where the suite can't detect it: ${Object.keys(configuredKeys).join(', ')}`,
  },
  minutes: { value: 'M', about: 'after the cases, run random programs of several clients for M minutes' },
  seed: { value: 'N', about: 'the seed of the random programs' },
  compare: { value: 'HOST:PORT', about: 'print only the differences to this second server' },
  patience: { value: 'S', about: 'seconds to wait for a reply (default 10)' },
  'at-once': { value: 'N', about: 'concurrent cases, each with up to three connections (default 12)' },
  destructive: { about: 'also run cases that may stop the server or corrupt its data' },
  launch: {
    value: 'COMMAND',
    about:
      'start the server with this command, with {config}, {dir}, {port} and {sid}; also tests crashes and pauses, and runs destructive cases',
  },
  servers: { value: 'N', about: 'with --launch: start an ensemble of N servers (default 1)' },
  all: {
    about:
      'with --launch: test a single server, an ensemble of 3, one member (conform peer) and its --real 3, in one report',
  },
  'exec-kill': {
    value: 'COMMAND',
    about:
      'kills a running server, with {server} (1, 2, ... in the order of the addresses), {host} and {port}',
  },
  'exec-start': {
    value: 'COMMAND',
    about: 'restarts it in the background on the same data; it must serve within a minute',
  },
  'exec-pause': { value: 'COMMAND', about: 'pauses a single server, like SIGSTOP' },
  'exec-resume': { value: 'COMMAND', about: 'resumes it' },
  ...reportFlags,
} satisfies Record<string, Flag>

export const conformHelp = formatHelp(
  'conform HOST:PORT[,HOST:PORT...]|--launch COMMAND [--servers N|--all] [--only TEXT] [--without NAMES] [--waive FILE] [--baseline FILE] [--minutes M] [--compare HOST:PORT] [--json] [--html FILE]',
  `Tests a ZooKeeper server against the rules of spec/, through its client port. Several addresses name the servers of one ensemble.
The suite works below a znode of its own and deletes it at the end.
Exit code 0: conformant; 1: a MUST is violated, or a case is worse than in the baseline; 2: the server can't be reached, or no case ran.`,
  conformFlags,
)
