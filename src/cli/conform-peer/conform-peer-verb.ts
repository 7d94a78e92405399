/** `zoospec conform peer`: reports which rules a server violates as a member of an ensemble. */
import { createHash } from 'node:crypto'
import { allPeerCases, casesOfLevel, peerLevels } from '../../conform/peer/cases/index.js'
import type { PeerCase } from '../../conform/peer/peer-case.js'
import { PortRange, portsPerCase } from '../../conform/peer/port-range.js'
import { runPeerSuite } from '../../conform/peer/run-peer-suite.js'
import { runSchedules } from '../../conform/peer/schedules/run-schedules.js'
import { UnusableTarget } from '../../conform/io/unusable-target.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { baselineOf } from '../conform/baseline-argument.js'
import { compared, printReport, tryReportFiles } from '../conform/write-report.js'
import { formatShard, ownOf } from '../../base/shards/shard.js'
import type { Result } from '../../conform/suite/result.js'
import { partOf, type Part } from '../part/part-flags.js'
import { type Flags, parseArguments, requireShell, UsageError, valuesOf } from '../usage.js'
import { waiversOf } from '../conform/waivers-argument.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { failsRun, type Waivers } from '../../conform/suite/verdict.js'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import type { PartFinding } from '../../base/shards/part-report.js'
import { readMerged } from '../part/merged-report.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import {
  conformPeerFlags,
  conformPeerHelp,
  realFlags,
  usualAtOnce,
  usualTickTime,
} from './conform-peer-help.js'
import { conformReal } from './conform-real.js'

export function conformPeer(args: readonly string[]): Promise<number> {
  // Without a listener Ctrl-C would skip the cleanup at exit. The servers end with this process.
  process.once('SIGINT', () => process.exit(130))
  return conformPeerWith(args, terminal())
}

export async function conformPeerWith(args: readonly string[], output: Output): Promise<number> {
  const { flags } = parseArguments(args, conformPeerFlags, 0, conformPeerHelp)
  tryReportFiles(flags, conformPeerHelp)
  const command = flags.get('launch')
  if (typeof command !== 'string')
    throw new UsageError("conform peer needs --launch 'COMMAND', which starts your server", conformPeerHelp)
  requireShell('conform peer')
  try {
    const isReal = Object.keys(realFlags).some((name) => flags.has(name))
    return await (isReal
      ? conformReal(command, flags, output, conformPeerHelp)
      : playScripted(command, flags, output))
  } catch (error) {
    if (!(error instanceof UnusableTarget)) throw error
    output.aside.write(`${error.message}\n`)
    return 2
  }
}

/** Plays cases and schedules, with scripted members around the server. */
async function playScripted(command: string, flags: Flags, output: Output): Promise<number> {
  const whole = (name: string, usual: number, most = 9999) =>
    wholeNumber(flags, name, conformPeerHelp, { usual, most })
  const part = partOf(flags, conformPeerHelp)
  const walk = chosenWalk(flags)
  const cases = walk === undefined ? ownOf(part?.shard, casesOf(flags)) : []
  const waivers = waiversOf(flags, conformPeerHelp)
  const judging = { suite: 'peer' as const, waivers, baseline: baselineOf(flags, ['peer'], conformPeerHelp) }
  const tickTime = whole('tick-time', usualTickTime, 60_000)
  const options = {
    command,
    tickTime,
    patience: 1000 * whole('patience', 10),
    shorteningTime:
      1000 * wholeNumber(flags, 'shorten', conformPeerHelp, { usual: 20, least: 0, most: 9999 }),
    ...portsOf(flags),
  }
  const schedules = walk === undefined ? whole('walks', 0) : 1
  const earlier = earlierSchedules(flags)
  const first = part === undefined ? 1 + Math.floor(Math.random() * 1e6) : 1
  const seed = whole('seed', earlier?.next ?? first, 1e9)
  const groups =
    part === undefined
      ? [{ seed, schedules, skipped: (walk ?? 1) - 1 }]
      : ownOf(part.shard, groupsOf(seed, schedules))
  const planned = cases.length + groups.reduce((sum, { schedules }) => sum + schedules, 0)
  const record = part && recordOf(part, flags, { seed: String(seed) }, planned, waivers)
  let done = 0
  const covered = new Set(earlier?.reached)
  record?.covers(() => ({ reached: [...covered] }))
  const ended = (result: Result) => {
    for (const step of [...result.decided, ...(result.steps ?? [])]) covered.add(step)
    record?.ran(findingsOf(compared({ ...judging, results: [result] })[0]!, waivers, command))
    progress(output, `${++done} of ${planned} cases and schedules`)
  }
  const began = performance.now()
  const results = [...(await runPeerSuite(cases, { ...options, ended }))]
  for (const group of groups) results.push(...(await runSchedules({ ...options, ...group, ended })))
  progress(output, '')
  if (part !== undefined && record !== undefined) {
    const file = record.end()
    output.aside.write(`part ${formatShard(part.shard)}: wrote ${file}\n`)
    if (planned === 0) return 0
  }
  const seconds = (performance.now() - began) / 1000
  return printReport(
    { subject: command, target: { command, tickTime }, results, seconds, ...judging },
    flags,
    output,
  )
}

/** The number of the only schedule to play. */
function chosenWalk(flags: Flags): number | undefined {
  if (!flags.has('walk')) return undefined
  const other = ['walks', 'level', 'only', 'shard', 'report', 'after'].find((name) => flags.has(name))
  if (other !== undefined) throw new UsageError(`--${other} can't be combined with --walk`, conformPeerHelp)
  if (!flags.has('seed')) throw new UsageError('--walk needs the --seed of its schedule', conformPeerHelp)
  return wholeNumber(flags, 'walk', conformPeerHelp, { usual: 1, most: 9999 })
}

/** The chosen ports, and the number of concurrent cases, which they limit. */
function portsOf(flags: Flags): { readonly ports?: PortRange; readonly atOnce: number } {
  const atOnce = wholeNumber(flags, 'at-once', conformPeerHelp, { usual: usualAtOnce, most: 100 })
  const given = flags.get('ports')
  if (given === undefined) return { atOnce }
  const [, first = 0, last = 0] = /^(\d+)-(\d+)$/.exec(String(given))?.map(Number) ?? []
  const ports = new PortRange(first, last)
  if (first < 1 || last > 65_535 || ports.cases < 1)
    throw new UsageError(
      `--ports is "${String(given)}"; expected a range of at least ${portsPerCase} ports, such as 21000-21059`,
      conformPeerHelp,
    )
  return { ports, atOnce: Math.min(atOnce, ports.cases) }
}

function casesOf(flags: Flags): readonly PeerCase[] {
  const [given, only] = [flags.get('level'), flags.get('only')]
  const level = peerLevels.find((each) => each === given)
  if (given !== undefined && level === undefined)
    throw new UsageError(
      `--level is "${String(given)}"; expected ${peerLevels.join(', ')}, or no --level for all cases`,
      conformPeerHelp,
    )
  const all = level === undefined ? allPeerCases : casesOfLevel(level)
  const cases = all.filter(({ name }) => typeof only !== 'string' || name.includes(only))
  if (cases.length > 0) return cases
  const where = level === undefined ? '' : ` of level ${level}`
  throw new UsageError(`no case${where} has "${String(only)}" in its name`, conformPeerHelp)
}

// `zoospec conform peer --shard I/N`: plays a part of the cases and schedules.

/** Schedules of one seed: later ones build on earlier ones. */
const groupSize = 10

/** Schedules in groups that don't depend on each other. */
function groupsOf(
  seed: number,
  schedules: number,
): readonly { readonly seed: number; readonly schedules: number }[] {
  return Array.from({ length: Math.ceil(schedules / groupSize) }, (_, at) => ({
    seed: seed + at,
    schedules: Math.min(groupSize, schedules - at * groupSize),
  }))
}

/** What earlier runs played, and the first seed that they didn't use; undefined without `--after`. */
export function earlierSchedules(
  flags: Flags,
): { readonly reached: readonly string[]; readonly next: number } | undefined {
  const file = flags.get('after')
  if (typeof file !== 'string') return undefined
  if (!flags.has('walks'))
    throw new UsageError(
      '--after needs --walks: only generated schedules continue from others',
      conformPeerHelp,
    )
  const { run, reached } = readMerged(file, 'conform peer', 'walks')
  const groups = groupsOf(Number(run.flags['seed']), Number(run.flags['walks']))
  return { reached, next: Number(run.flags['seed']) + groups.length }
}

function recordOf(
  part: Part,
  flags: Flags,
  chosen: Readonly<Record<string, string>>,
  planned: number,
  waivers: Waivers,
): PartRecord {
  const files = {
    'zoospec itself': digestOfFolders(['spec', 'src/compare', 'src/conform']),
    ...digestOfFiles(['baseline', 'after'].flatMap((name) => valuesOf(flags, name))),
    // A file of waivers may include others.
    ...(waivers.size === 0
      ? {}
      : {
          waivers: createHash('sha256')
            .update(JSON.stringify([...waivers]))
            .digest('hex'),
        }),
  }
  return new PartRecord(part, sharedRun('conform peer', flags, files, chosen), planned, 'cases and schedules')
}

/** What makes the run fail: the violation of a MUST, or a change from the baseline. */
function findingsOf(result: Result, waivers: Waivers, command: string): readonly PartFinding[] {
  if (!failsRun(result, waivers)) return []
  const { deviation, baseline, case: played } = result
  const [, seed] = /^schedule \d+ of seed (\d+)$/.exec(played.name) ?? []
  const which = seed === undefined ? `--only '${played.name}'` : `--seed ${seed} --walks ${groupSize}`
  return [
    {
      key: deviation?.rule ?? baseline!.text,
      text: deviation === undefined ? baseline!.text : `${deviation.rule}: ${deviation.why}`,
      again: `npx zoospec conform peer --launch '${command.replaceAll("'", `'\\''`)}' ${which}`,
    },
  ]
}
