/** The command line of `zoospec conform`. Throws `UsageError`. */
import { defaultAtOnce, type SuiteOptions, type TargetRun } from '../../conform/suite/run/index.js'
import { chooseCases, type ChosenCases } from '../../conform/suite/select-cases.js'
import {
  type Address,
  commandedTarget,
  configuredKeys,
  defaultReplyTimeout,
  type Feature,
  features,
  namesServer,
  releases,
  serverActions,
  type StatedSettings,
} from '../../conform/suite/target/index.js'
import { addressOf } from '../arguments/address-argument.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { requireShell, UsageError } from '../usage.js'
import { waiversOf } from './waivers-argument.js'
import { reportFlags } from './write-report.js'
import { ensembleProvider } from '../../server/config/settings/server-settings.js'
import { refuseWrongSelection } from './only-argument.js'

const execFlags = serverActions.map((action) => `exec-${action}` as const)
const launchesItself = '--launch starts the server itself: omit HOST:PORT and --compare'
const inPairs = '--exec-kill needs --exec-start, and --exec-pause needs --exec-resume'

export const syntax = defineSyntax({
  usage:
    'conform HOST:PORT[,HOST:PORT...]|--launch COMMAND [--quick] [--servers N|--all] [--only TEXT] [--without NAMES] [--variant FILE] [--waive FILE] [--baseline FILE [--update]] [--repeat N] [--minutes M] [--compare HOST:PORT] [--json] [--html FILE]',
  about: `Tests a ZooKeeper server against the rules of spec/, through its client port. To test an ensemble, list the addresses of all its servers.
The suite works below a znode of its own and deletes it at the end. Use a disposable server: a case can trigger a bug that stops it or damages its data.
Exit code 0: conformant; 1: a mandatory rule (a MUST) is violated, or the run is worse than its --baseline; 2: the server can't be reached, or no case ran.`,
  positional: { max: 1 },
  flags: {
    quick: flag.toggle(
      'run only the hand-written test cases that put little load on the server. This skips all generated cases, and those that test thousands of znodes, racing clients, crashes during writes, replication, or log and snapshot files',
    ),
    level: flag.choice(
      'core',
      'run only the basic cases: handshake, ping, and creating, reading, changing and deleting znodes',
      ['core'],
      { expected: 'core, or no --level for all cases' },
    ),
    class: flag.choice(
      'essential',
      'fail only for the Essential rules, which are those that applications rely on',
      ['essential'],
    ),
    only: flag.repeated('TEXT', 'run only cases with this text in their name, such as TREE-49; repeatable'),
    except: flag.repeated(
      'RULE|TEXT',
      'skip cases of this rule, or with this text in their name; repeatable',
    ),
    case: flag.checkedFile(
      'FILE',
      'run the test cases in FILE instead of the built-in ones. Write them yourself, or copy one from a report',
    ),
    variant: flag.checkedFile(
      'FILE',
      'test the server against the spec as changed by FILE (a variant). If the variant adds new kinds of requests, those are not sent',
    ),
    without: flag.adding(
      flag.custom(
        'NAMES',
        `skip the tests of features that the server lacks. NAMES is a comma-separated list of: ${Object.keys(features).join(', ')}`,
        readFeatures,
      ),
    ),
    release: flag.choice(
      releases.join('|'),
      'require the behaviour of this Apache release (default: detected)',
      releases,
    ),
    configured: flag.adding(
      flag.custom(
        'KEY=VALUE,...',
        `tell the suite how the server is configured, so that it can test that the server obeys these settings. The keys are: ${Object.keys(configuredKeys).join(', ')}`,
        readConfigured,
      ),
    ),
    minutes: flag.whole(
      'M',
      'after the cases, keep testing for M minutes with random sequences of requests, and with generated cases that combine features and conditions',
      { max: 9999 },
    ),
    seed: flag.whole('N', 'with --minutes: use this random seed, to repeat an earlier run', { max: 1e9 }),
    compare: flag.custom(
      'HOST:PORT',
      'run the cases on this second server too, and print only where the two servers differ',
      readAddresses,
    ),
    'fsync-delay': flag.whole(
      'MS',
      'state that each fsync of the server takes at least MS milliseconds, and test only that no write is visible sooner (docs/conform.md shows how to slow a disk)',
      { min: 20, max: 2000 },
    ),
    'reply-timeout': flag.whole('S', 'seconds to wait for a reply', {
      max: 9999,
      default: defaultReplyTimeout / 1000,
    }),
    'at-once': flag.whole('N', 'how many cases run concurrently, each with up to three connections', {
      max: 9999,
      default: defaultAtOnce,
    }),
    destructive: flag.toggle(
      'also run cases that may stop the server, or change znodes that are not their own',
    ),
    launch: flag.text(
      'COMMAND',
      'start the server with this command, in which {config} is its zoo.cfg, {dir} its data directory, {port} its client port, and {sid} its id. The suite then also tests crashes and pauses, and runs destructive cases',
    ),
    // Cases name servers by one digit.
    servers: flag.whole('N', 'with --launch: start an ensemble of N servers', { max: 9, default: 1 }),
    all: flag.toggle(
      'with --launch: test the server in four ways, and print one report. It is tested through its client port, (1) alone and (2) in an ensemble of three; (3) as a member of an ensemble whose other members the suite plays; and (4) in an ensemble of three that is driven through known failure scenarios',
    ),
    'exec-kill': flag.text(
      'COMMAND',
      'test crashes of servers that you run yourself, using this command to kill one. It can contain {host}, {port} and {server}, which is 1, 2, ... in the order of the addresses',
    ),
    'exec-start': flag.text(
      'COMMAND',
      'use this command to restart a killed server in the background, on the same data. The server must serve within a minute',
    ),
    'exec-pause': flag.text(
      'COMMAND',
      'also test pauses, using this command to freeze a server as SIGSTOP does',
    ),
    'exec-resume': flag.text('COMMAND', 'use this command to resume a paused server'),
    ...reportFlags,
  },
  constraints: [
    { flag: 'launch', excludes: ['compare'], message: launchesItself },
    {
      flag: 'all',
      needs: 'launch',
      message: "--all needs --launch 'COMMAND', because it starts servers and ensembles",
    },
    { flag: 'all', excludes: ['servers', 'case', 'level', ...execFlags] },
    { flag: 'quick', excludes: ['all', 'case', 'minutes'] },
    { flag: 'repeat', excludes: ['compare', 'minutes'] },
    { flag: 'variant', excludes: ['all', 'compare'] },
    { flag: 'compare', excludes: ['baseline', 'update', 'waive', 'minutes', 'json', 'junit', 'tap', 'html'] },
    {
      flag: 'compare',
      excludes: execFlags,
      message: "{other} can't be combined with --compare, because it controls only the first server",
    },
    {
      flag: 'servers',
      needs: 'launch',
      message: '--servers needs --launch; for a running ensemble, name all addresses instead',
    },
    { flag: 'exec-kill', needs: 'exec-start', message: inPairs },
    { flag: 'exec-start', needs: 'exec-kill', message: inPairs },
    { flag: 'exec-pause', needs: 'exec-resume', message: inPairs },
    { flag: 'exec-resume', needs: 'exec-pause', message: inPairs },
    {
      flag: 'exec-pause',
      needs: 'exec-kill',
      message: '--exec-pause also needs --exec-kill and --exec-start',
    },
    { flag: 'fsync-delay', excludes: ['quick', 'level', 'case', 'all', 'minutes'] },
    { flag: 'seed', needs: 'minutes' },
    { flag: 'launch', excludes: execFlags },
    { flag: 'compare', excludes: ['class', 'details'] },
  ],
})

type Flags = Values<typeof syntax.flags>

/** It has no cases with `--all`, which selects among those of all suites. */
export interface ConformArguments extends TargetRun, ChosenCases {
  readonly flags: Flags
  readonly args: readonly string[]
}

/** Generating the cases takes seconds. Throws `UsageError` if the flags select none. */
export function withCases(parsed: ConformArguments): ConformArguments {
  const { flags, addresses } = parsed
  const servers = Math.max(addresses.length, flags.servers)
  return flags.all ? parsed : { ...parsed, ...refuseWrongSelection(() => chooseCases(flags, servers)) }
}

export function parseWithoutCases(args: readonly string[]): ConformArguments {
  const { positional, flags } = parseArguments(syntax, args)
  const { launch, release, minutes = 0, seed = Math.floor(Math.random() * 1e6) } = flags
  if (launch !== undefined && positional.length > 0) throw new UsageError(launchesItself)
  if (launch === undefined && positional.length === 0)
    throw new UsageError("zoospec conform needs a server: HOST:PORT, or --launch 'COMMAND' to start one")
  if (launch !== undefined) requireShell('conform --launch')
  const addresses = positional.flatMap(readAddresses)
  const { configured = {}, lines = [] } = flags.configured ?? {}
  // A run that may become a baseline repeats the races, so that it has the failures which a later run meets by chance.
  const isRecording =
    flags.update ||
    (flags.baseline.length === 0 && flags.compare === undefined && (flags.quick || flags.repeat > 1))
  return {
    addresses,
    lines,
    servers: flags.servers,
    cases: [],
    unselected: [],
    options: {
      without: flags.without ?? [],
      configured,
      ...(release === undefined ? {} : { release }),
      ...(flags.destructive ? { destructive: true } : {}),
      ...controlOf(flags, addresses),
      replyTimeout: 1000 * flags['reply-timeout'],
      atOnce: flags['at-once'],
      repeat: flags.repeat,
      races: isRecording ? 10 : 1,
    },
    waivers: waiversOf(flags.waive),
    random: { seed, milliseconds: 60_000 * minutes },
    isOfEssential: flags.class !== undefined,
    isUpdating: flags.update,
    flags,
    args,
  }
}

/** The `--exec-...` commands. */
function controlOf(flags: Flags, addresses: readonly Address[]): Pick<SuiteOptions, 'control'> {
  const [kill, start, pause, resume] = execFlags.map((name) => flags[name])
  if (kill === undefined || start === undefined) return {}
  const commands = { kill, start, ...(pause && resume ? { pause, resume } : {}) }
  const vague = Object.entries(commands).find(([, command]) => !namesServer(command))
  if (addresses.length > 1 && vague !== undefined)
    throw new UsageError(
      `--exec-${vague[0]} has to name the server: expected {server}, {host} or {port} in "${vague[1]}"`,
    )
  requireShell('conform --exec-kill')
  return { control: commandedTarget(commands, addresses) }
}

function readAddresses(text: string): readonly Address[] {
  return text.split(',').map(addressOf)
}

function readFeatures(given: string): readonly Feature[] {
  const names = given.split(',')
  const wrong = names.find((name) => !Object.hasOwn(features, name))
  if (wrong === undefined) return names as Feature[]
  throw new UsageError(
    `--without has "${wrong}"; expected one or more of ${Object.keys(features).join(', ')}`,
  )
}

interface ConfiguredArgument {
  readonly configured: StatedSettings
  /** Lines of zoo.cfg with the same content. */
  readonly lines: readonly string[]
}

/** Reads `--configured KEY=VALUE,...`, the server's configuration. Throws `UsageError`. */
function readConfigured(given: string): ConfiguredArgument {
  const lines = given.split(',')
  const configured = Object.fromEntries(
    lines.map((line) => {
      const [, key = '', text = ''] = /^([^=]*)=?(.*)$/.exec(line)!
      const name = Object.hasOwn(configuredKeys, key) ? configuredKeys[key] : undefined
      const value = name === undefined ? undefined : valueOf(name, text)
      if (name !== undefined && value !== undefined) return [name, value]
      const keys = Object.keys(configuredKeys).join(', ')
      throw new UsageError(`--configured has "${line}"; expected KEY=VALUE, where KEY is one of ${keys}`)
    }),
  )
  if ('ensembleAuthName' in configured) lines.push(`authProvider.ensemble=${ensembleProvider}`)
  return { configured, lines }
}

function valueOf(name: keyof StatedSettings, text: string): string | number | boolean | undefined {
  if (name === 'enforceQuota') return ['true', 'false'].includes(text) ? text === 'true' : undefined
  if (name === 'ensembleAuthName') return text === '' ? undefined : text
  if (name === 'superDigest') return text.includes(':') ? text : undefined
  return (numbers[name] ?? /^[1-9]\d{0,9}$/).test(text) ? Number(text) : undefined
}

/** Numbers that may be 0 or hexadecimal. */
const numbers: Partial<Record<keyof StatedSettings, RegExp>> = {
  maxClientCnxns: /^\d{1,9}$/,
  maxBuffer: /^([1-9]\d{1,8}|0x[\da-f]{2,7})$/i,
}
