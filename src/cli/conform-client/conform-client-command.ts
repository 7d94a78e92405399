/** `zoospec conform client`: reports which rules a client library violates. */
import { fileURLToPath } from 'node:url'
import { allClientCases } from '../../conform/client/cases/index.js'
import { describeUnselected, selectByName } from '../conform/only-argument.js'
import { AdapterFault } from '../../conform/client/io/adapter.js'
import { runClientPrograms } from '../../conform/client/random/run-programs.js'
import { runClientSuite } from '../../conform/client/run-client-suite.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { baselineOf } from '../conform/baseline-argument.js'
import { waiversOf } from '../conform/waivers-argument.js'
import { printReport, reportFlags } from '../conform/write-report.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { requireShell, UsageError } from '../usage.js'
import { confirmCases } from '../../conform/suite/confirm-failures.js'
import { repeatCases } from '../../conform/suite/merge-repeats.js'
import { idOf } from '../../conform/suite/result.js'

const needsLaunch = "conform client needs --launch 'COMMAND {servers}', which starts your client's adapter"

export const syntax = defineSyntax({
  usage: "conform client --launch 'COMMAND {servers}' [--only TEXT] [--minutes M] [--waive FILE] [--json]",
  about: `Tests a ZooKeeper client library. The suite acts as the server, and delays, drops, truncates and corrupts replies.
It controls the library through an adapter, a small program that reads calls and prints results as lines of JSON (docs/testing-a-client.md).
Exit code 0: conformant; 1: a mandatory rule (a MUST) is violated, or the run is worse than its --baseline; 2: the adapter doesn't work, or no case ran.`,
  flags: {
    launch: flag.required(
      flag.text(
        'COMMAND',
        "start your client's adapter with this command, in which {servers} is HOST:PORT[,HOST:PORT...], and {adapters} is the directory of the bundled adapters",
      ),
      needsLaunch,
    ),
    only: flag.repeated('TEXT', 'run only cases with this text in their name, such as CLIENT-33; repeatable'),
    minutes: flag.whole(
      'M',
      'after the cases, keep testing for M minutes with random sequences of calls and faults',
      { max: 999 },
    ),
    seed: flag.whole('N', 'with --minutes: use this random seed, to repeat an earlier run', { max: 1e9 }),
    'reply-timeout': flag.whole('S', 'seconds to wait for a reply or a connection', {
      max: 999,
      default: 15,
    }),
    'at-once': flag.whole('N', 'how many cases run concurrently, each with its own client and servers', {
      max: 999,
      default: 4,
    }),
    ...reportFlags,
  },
  constraints: [
    { flag: 'seed', needs: 'minutes', message: '--seed is for random programs: add --minutes M' },
  ],
})

const adapters = fileURLToPath(new URL('../../../../adapters', import.meta.url))

export function main(args: readonly string[]): Promise<number> {
  // Without a listener Ctrl-C would skip the cleanup at exit. The clients end with this process.
  process.once('SIGINT', () => process.exit(130))
  return conformClientWith(args, terminal())
}

export async function conformClientWith(args: readonly string[], output: Output): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  const { launch, only, minutes = 0, seed = Math.floor(Math.random() * 1e6) } = flags
  if (!launch.includes('{servers}')) throw new UsageError(needsLaunch)
  const command = launch.replaceAll('{adapters}', adapters)
  const cases = selectByName(allClientCases, only)
  const random = { seed, milliseconds: 60_000 * minutes }
  const waivers = waiversOf(flags.waive)
  const baseline = baselineOf(flags, { client: cases }, () => allClientCases)
  // A bug that shows everywhere is reported only by the cases about it, even if a run leaves those out.
  const findKnownRules = (running: typeof cases) =>
    allClientCases
      .filter((each) => !running.includes(each))
      .filter(({ name }) =>
        ['fail', 'flaky'].includes(
          baseline?.expects({ suite: 'client', kind: 'case', name: idOf(name) }) ?? '',
        ),
      )
      .flatMap(({ rules }) => rules)
  requireShell('conform client')
  let done = 0
  let programs = 0
  const count = (): string =>
    programs === 0
      ? `${done} of ${cases.length * flags.repeat} cases played`
      : `${programs} random programs of seed ${random.seed} played`
  const ended = (): void => {
    done++
    progress(output, count())
  }
  const options = { command, replyTimeout: 1000 * flags['reply-timeout'], atOnce: flags['at-once'], ended }
  const warn = (text: string): void => void output.aside.write(`${text}\n`)
  const began = performance.now()
  try {
    const { results, unconfirmed } = await withProgressLines(output, count, async () => {
      const repeated = await repeatCases(flags.repeat, () =>
        runClientSuite(cases, { ...options, warn, knownRules: findKnownRules(cases) }),
      )
      const criteria = { suite: 'client', waivers, baseline, isUpdating: flags.update } as const
      const confirmation = await confirmCases(cases, repeated, criteria, (again) =>
        runClientSuite(again, { ...options, ended: () => {}, knownRules: findKnownRules(again) }),
      )
      if (random.milliseconds === 0) return confirmation
      const ofCases = confirmation.results
      const run = (all: number): void => {
        programs = all
        progress(output, count())
      }
      const ofPrograms = await runClientPrograms(options, { ...random, waivers, ended: run }, ofCases)
      return { ...confirmation, results: [...ofCases, ofPrograms] }
    })
    progress(output, '')
    const seconds = (performance.now() - began) / 1000
    const unselected = describeUnselected(
      Array<'Client'>(allClientCases.length - cases.length).fill('Client'),
      flags,
    )
    return printReport(
      {
        subject: launch,
        target: { command: launch },
        suite: 'client',
        results,
        unconfirmed,
        unselected,
        waivers,
        baseline,
        seconds,
      },
      flags,
      output,
    )
  } catch (error) {
    if (!(error instanceof AdapterFault)) throw error
    output.aside.write(`${error.message}\n`)
    return 2
  }
}
