/**
 * `zoospec simulate`: runs ensembles of the real server on a simulated clock, network and disk.
 *
 * A "schedule" is the input of one run: its seed, its size and its faults. The steps that a run has `reached` are its coverage. A
 * "part" is one shard of the seeds.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, isOwn } from '../../base/shards/shard.js'
import { decodeText } from '../../base/text/decode-text.js'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import { encodeEvent } from '../../server/trace/trace-codec.js'
import { faultTypes, type Size, stallingTypes } from '../../simulate/ensemble/draw-schedule.js'
import { configTypes, type Schedule } from '../../simulate/ensemble/fault.js'
import type { Violation } from '../../simulate/ensemble/oracle/violation.js'
import { type RunOptions, runSchedule, type RunResult } from '../../simulate/ensemble/run-schedule.js'
import { readSchedule, ScheduleError, scheduleText } from '../../simulate/ensemble/schedule-file.js'
import { search, type SearchRun, type EarlierRuns } from '../../simulate/ensemble/search.js'
import { workloads } from '../../simulate/recipes/workloads.js'
import * as flag from '../arguments/flag.js'
import { requireFile } from '../arguments/input-file.js'
import { writeOrReport } from '../arguments/output-files.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { readMerged } from '../part/merged-report.js'
import { partOf, type Part, partFlags } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import { type Output, terminal } from '../terminal/output.js'
import { logLines } from '../terminal/server-log.js'
import { UsageError } from '../usage.js'
import { reportRun, ruleOf, shortened } from './report-run.js'

export const syntax = defineSyntax({
  usage:
    'simulate [--seed N] [--seeds N] [--servers N] [--observers N] [--minutes M] [--recipes NAMES] [--faults NAMES] [--schedule FILE] [--shard I/N]',
  about:
    'Runs ensembles of zoospec’s server with clients and faults, on a simulated clock, network and disk, and checks every step against the rules.\nStops at the first run that violates a rule, with exit code 1, and writes the faults that are needed to repeat it to a schedule file. With --shard or --report, it continues with the remaining seeds instead of stopping.',
  flags: {
    seed: flag.whole(
      'N',
      'use this random seed for the first run. The same seed always produces the same run',
      { min: 0, max: 2 ** 31, default: 1 },
    ),
    seeds: flag.whole('N', 'the number of runs, each with the next seed', { max: 1_000_000, default: 1 }),
    servers: flag.whole('N', 'the number of voting servers, {range}', { max: 9, default: 3 }),
    observers: flag.whole('N', 'the number of observers, {range}', { min: 0, max: 9, default: 0 }),
    clients: flag.whole('N', 'the number of clients, {range}', { max: 50, default: 4 }),
    recipes: flag.adding(
      flag.custom(
        'NAMES',
        'let the clients run these recipes of the client library, such as lock,membership, and check their guarantees; "all" selects every recipe',
        readRecipes,
      ),
    ),
    'local-sessions': flag.toggle(
      'enable local sessions, which only one server knows until they create an ephemeral znode',
    ),
    overload: flag.toggle(
      "test overload, with abusive clients, slow learners, and the server's limits shrunk to a few kilobytes; other faults occur only if --faults lists them",
    ),
    liveness: flag.toggle(
      'after 20 s of faults (or after --minutes), heal only a quorum of the servers, and check that it makes progress',
    ),
    minutes: flag.whole('M', 'simulated minutes of load and faults in each run', {
      max: 100_000,
      default: 2,
    }),
    faults: flag.adding(
      flag.custom('NAMES', 'inject only these kinds of faults, such as powerLoss,slowDisk', (text, name) =>
        readNames(text, name, [...faultTypes(), ...configTypes, ...stallingTypes]),
      ),
    ),
    proof: flag.toggle(
      'also check that the servers take only steps of the protocol that zoospec prove has proved safe (slower)',
    ),
    schedule: flag.checkedFile(
      'FILE',
      'repeat an earlier run from its schedule, the file that lists its faults and their times',
    ),
    out: flag.outputFile('write the schedule of a failing run to FILE (default simulation-SEED.json)'),
    'no-shrink': flag.toggle(
      'keep all faults in the schedule of a failing run, instead of removing those that the failure does not need',
    ),
    log: flag.toggle(
      'print the servers’ logs, the faults and the recipes’ events (with --schedule, or a single seed)',
    ),
    trace: flag.outputFile(
      'write a trace of all steps for zoospec explore (with --schedule, or a single seed)',
    ),
    ...partFlags,
    after: flag.text(
      'FILE',
      'continue earlier runs, whose reports zoospec merge has combined into FILE: use new seeds, and vary the schedules that reached steps of the spec which no run had reached before',
    ),
    json: flag.toggle('print a line of JSON for each run'),
  },
  constraints: [
    {
      flag: 'schedule',
      allowsOnly: ['log', 'trace', 'json', 'proof'],
      message: "{other} can't be combined with --schedule, which defines the entire run",
    },
    {
      flag: 'overload',
      excludes: ['recipes'],
      message: "--overload can't be combined with {other}, whose checks need the tree for themselves",
    },
    {
      flag: 'liveness',
      excludes: ['recipes', 'overload'],
      message: "--liveness can't be combined with {other}, because it has clients of its own",
    },
    {
      flag: ['shard', 'report'],
      excludes: ['out', 'trace', 'log'],
      message: '{other} is for a single run; a part writes its schedules into the directory of --report',
    },
  ],
})

type Flags = Values<typeof syntax.flags>

/** Milliseconds of faults before a liveness phase. Each run has one such phase, so many short runs find more. */
const beforeLiveness = 20_000

export async function main(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  if (flags.schedule !== undefined) return again(flags.schedule, flags, output)
  const { after, seeds, recipes, liveness, faults: only } = flags
  checkFaults(flags)
  const size = {
    servers: flags.servers,
    observers: flags.observers,
    clients: flags.clients,
    duration: liveness && !flags.given.has('minutes') ? beforeLiveness : flags.minutes * 60_000,
    ...(flags['local-sessions'] ? { localSessions: true } : {}),
    ...(flags.overload ? { overload: true } : {}),
    ...(recipes && { recipes }),
  }
  if (size.servers + size.observers === 1)
    throw new UsageError('--servers is 1, too few for an ensemble; expected more servers, or --observers')
  const earlier = after === undefined ? undefined : readEarlier(after, size)
  const seed = earlier === undefined || flags.given.has('seed') ? flags.seed : earlier.next
  const part = partOf(flags)
  if (part !== undefined) return simulatePart(part, { size, seed, earlier }, flags, output)
  const single = ['log', 'trace'].find((name) => flags.given.has(name))
  if (single !== undefined && seeds > 1)
    throw new UsageError(`--${single} is for one run; expected --seeds 1, or --schedule FILE`)
  const { options, writeTrace } = observe(flags, output)
  const started = Date.now()
  let simulated = 0
  let reached = 0
  let changes = 0
  const progress = (time: number) => {
    if (process.stderr.isTTY) output.aside.write(`\r${(time / 60_000).toFixed(1)} simulated minutes `)
  }
  for await (const run of search(size, seed, seeds, { ...options, progress, only, earlier, liveness })) {
    simulated += run.result.time
    reached = run.reached
    changes += run.result.reconfigurations
    writeTrace()
    if (process.stderr.isTTY) output.aside.write('\r')
    reportRun(run.schedule, run.result, flags.json, output, seeds === 1 ? '' : `, ${run.added} new steps`)
    if (run.result.violation !== undefined) return fails(run, run.result.violation, flags, output)
  }
  if (flags.json) return 0
  const seconds = (Date.now() - started) / 1000
  output.write(
    `${seeds} ${seeds === 1 ? 'run' : 'runs'}, no rule broken: ${(simulated / 3_600_000).toFixed(2)} simulated hours in ` +
      `${seconds.toFixed(1)} s (${Math.round(simulated / 1000 / seconds)} times real time), ` +
      `${reached} different steps under faults, ${changes} changes of members\n`,
  )
  return 0
}

function checkFaults({ faults = [], liveness }: Flags): void {
  const stalling = faults.find((type) => stallingTypes.includes(type))
  if (!liveness && stalling !== undefined)
    throw new UsageError(`--faults has "${stalling}", which needs --liveness`)
  const ofConfig = faults.find((type) => configTypes.includes(type))
  if (ofConfig !== undefined && !faults.includes('reconfigure'))
    throw new UsageError(
      `--faults has "${ofConfig}", which needs changes of the members; expected reconfigure too`,
    )
  if (liveness && faults.includes('reconfigure'))
    throw new UsageError("--faults reconfigure can't be combined with --liveness, whose quorum is fixed")
}

/** The options for `--proof`, `--log` and `--trace`. */
function observe({ proof, log, trace }: Flags, output: Output) {
  const lines: string[] = []
  const options: Pick<RunOptions, 'followsProof' | 'logger' | 'told' | 'tracer'> = {
    followsProof: proof,
    ...(log && { logger: logLines(output), told: (line) => output.write(`${line}\n`) }),
    ...(trace !== undefined && { tracer: (event) => void lines.push(`${encodeEvent(event)}\n`) }),
  }
  const writeTrace = () => trace !== undefined && writeFileSync(trace, lines.join(''))
  return { options, writeTrace }
}

const replayFlags = (flags: Flags): string => (flags.proof ? '--proof --log' : '--log')

function readRecipes(text: string, name: string): readonly string[] {
  const known = Object.keys(workloads)
  return text === 'all' ? known : readNames(text, name, known)
}

/** The names in a flag such as `--faults`, in their usual order. */
function readNames<Name extends string>(
  text: string,
  flagName: string,
  known: readonly Name[],
): readonly Name[] {
  const asked = text.split(',')
  const wrong = asked.find((name) => !known.some((each) => each === name))
  if (wrong === undefined) return known.filter((name) => asked.includes(name))
  throw new UsageError(`${flagName} has "${wrong}"; expected names of ${known.join(', ')}`)
}

/** Runs a schedule from a file. */
async function again(file: string, flags: Flags, output: Output): Promise<number> {
  requireFile(file, 'a schedule that zoospec simulate has written')
  let schedule: Schedule
  try {
    schedule = readSchedule(decodeText(readFileSync(file)))
  } catch (error) {
    if (!(error instanceof ScheduleError) && (error as NodeJS.ErrnoException).code === undefined) throw error
    throw new UsageError(`${file}: ${(error as Error).message}`)
  }
  const { options, writeTrace } = observe(flags, output)
  const result = await runSchedule(schedule, options)
  writeTrace()
  reportRun(schedule, result, flags.json, output, '')
  if (result.violation === undefined) return 0
  if (!flags.json) output.write(`${ruleOf(result.violation)}: ${result.violation.message}\n`)
  return 1
}

/** Prints the violation and writes the schedule; then shrinks it, which may take minutes, and writes it again. */
async function fails(
  { schedule, result }: SearchRun,
  violation: Violation,
  flags: Flags,
  output: Output,
): Promise<number> {
  const file = flags.out ?? `simulation-${schedule.seed}.json`
  const keep = (kept: Schedule) => writeOrReport(file, scheduleText(kept), output)
  const isForPeople = !flags.json
  const isKept = keep(schedule)
  if (isForPeople) output.write(`\n${ruleOf(violation)}: ${violation.message}\n`)
  let shrunk = { schedule, result }
  if (!flags['no-shrink']) {
    output.aside.write(`${isKept ? `wrote ${file}; ` : ''}shortening the schedule\n`)
    shrunk = await shortened(schedule, result, output)
    keep(shrunk.schedule)
  }
  if (isForPeople && schedule.recipes !== undefined) output.write(`${shrunk.result.story.join('\n')}\n\n`)
  if (isForPeople)
    output.write(
      `after ${(shrunk.result.time / 1000).toFixed(1)} simulated seconds and ${shrunk.schedule.faults.length} faults ` +
        `(${schedule.faults.length} before shortening)\n` +
        `replay it: zoospec simulate --schedule ${file} ${replayFlags(flags)}\n`,
    )
  return 1
}

/** The work of all parts, beside the flags. */
interface SimulatedSeeds {
  readonly size: Size
  readonly seed: number
  readonly earlier: EarlierReport | undefined
}

/**
 * `zoospec simulate --shard I/N`: runs a part of the seeds, and reports what it found to `zoospec merge`.
 * Continues after a violation: other seeds may find another. @returns the exit code
 */
async function simulatePart(part: Part, work: SimulatedSeeds, flags: Flags, output: Output): Promise<number> {
  const { size, seed, earlier } = work
  const { seeds, faults: only, after } = flags
  const { shard } = part
  const own = Array.from({ length: seeds }, (_, at) => at).filter((at) => isOwn(shard, at)).length
  const files = {
    'zoospec itself': digestOfFolders(['spec', 'src']),
    ...(after !== undefined ? digestOfFiles([after]) : {}),
  }
  const run = sharedRun('simulate', flags.given, files, { seed: String(seed), seeds: String(seeds) })
  const record = new PartRecord(part, run, own, 'seeds')
  // The next run continues from all earlier ones.
  const reached = new Set(earlier?.reached)
  const schedules = [...(earlier?.schedules ?? [])]
  record.covers(() => ({ reached: [...reached], schedules }))
  const rules = new Set<string>()
  const options = { only, earlier, shard, liveness: flags.liveness, followsProof: flags.proof }
  for await (const { schedule, result, added } of search(size, seed, seeds, options)) {
    for (const step of result.reached) reached.add(step)
    if (added > 0 && !flags.liveness) schedules.push(schedule)
    reportRun(schedule, result, flags.json, output, '')
    const { violation } = result
    if (violation === undefined) {
      record.ran()
      continue
    }
    const name = `simulation-${schedule.seed}.json`
    const isNew = !rules.has(violation.rule)
    rules.add(violation.rule)
    const finding: PartFinding = {
      key: violation.rule,
      text: `${violation.rule}: ${violation.message}`,
      again: `npx zoospec simulate --schedule {dir}/${name} ${replayFlags(flags)}`,
    }
    record.ran([finding])
    await keep(join(part.folder, name), schedule, result, isNew && !flags['no-shrink'], output)
  }
  const file = record.end()
  const idle = own === 0 ? `: it has none of the ${seeds} seeds` : ''
  if (!flags.json) output.write(`part ${formatShard(shard)}${idle}: wrote ${file}\n`)
  return rules.size === 0 ? 0 : 1
}

/** Writes the schedule of a violation, and again when it is shortened: that may take minutes. */
async function keep(
  file: string,
  schedule: Schedule,
  result: RunResult,
  shortens: boolean,
  output: Output,
): Promise<void> {
  if (!writeOrReport(file, scheduleText(schedule), output) || !shortens) return
  writeOrReport(file, scheduleText((await shortened(schedule, result, output)).schedule), output)
}

interface EarlierReport extends EarlierRuns {
  /** The first seed that didn't run. */
  readonly next: number
}

/**
 * Reads what earlier runs reached, for `simulate --after`.
 * Throws an {@link InputError} for another file. @param size only schedules of this size can be varied
 */
function readEarlier(file: string, size: Size): EarlierReport {
  const { run, reached, schedules } = readMerged(file, 'simulate')
  const known = schedules.map((schedule) => readSchedule(JSON.stringify(schedule)))
  return {
    reached,
    schedules: known.filter((schedule) => sizeOf(schedule) === sizeOf(size)),
    next: Number(run.flags['seed']) + Number(run.flags['seeds']),
  }
}

const sizeOf = ({ servers, observers, clients, duration, localSessions, overload, recipes }: Size): string =>
  JSON.stringify([servers, observers, clients, duration, localSessions, overload, recipes])
