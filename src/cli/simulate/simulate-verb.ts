/** `zoospec simulate`: runs ensembles of the real server on a simulated clock, network and disk. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { faultTypes, type Size } from '../../simulate/ensemble/draw-schedule.js'
import type { Schedule } from '../../simulate/ensemble/fault.js'
import type { Violation } from '../../simulate/ensemble/judge/violation.js'
import { type RunOptions, runSchedule, type RunResult } from '../../simulate/ensemble/run-schedule.js'
import { readSchedule, ScheduleError, scheduleText } from '../../simulate/ensemble/schedule-file.js'
import {
  search,
  type SearchRun,
  type SearchOptions,
  type EarlierRuns,
} from '../../simulate/ensemble/search.js'
import { workloads } from '../../simulate/recipes/workloads.js'
import { type Output, terminal } from '../terminal/output.js'
import { requireFile } from '../arguments/input-file.js'
import { checkWritable, writeOrReport } from '../arguments/output-files.js'
import { logLines } from '../terminal/server-log.js'
import { partOf, type Part } from '../part/part-flags.js'
import { type Flags, parseArguments, UsageError } from '../usage.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { encodeEvent } from '../../server/trace/trace-codec.js'
import { decodeText, EncodingError } from '../../base/text/decode-text.js'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, isOwn } from '../../base/shards/shard.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import { readMerged } from '../part/merged-report.js'
import { reportRun, ruleOf, shortened } from './report-run.js'
import { simulateFlags, simulateHelp } from './simulate-help.js'

export async function simulate(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { flags } = parseArguments(args, simulateFlags, 0, simulateHelp)
  checkWritable(flags, ['out', 'trace'], simulateHelp)
  const file = flags.get('schedule')
  if (file !== undefined) {
    const other = [...flags.keys()].find(
      (name) => !['schedule', 'log', 'trace', 'json', 'proof'].includes(name),
    )
    if (other !== undefined)
      throw new UsageError(
        `--${other} can't be combined with --schedule, which defines the whole run`,
        simulateHelp,
      )
    return again(String(file), flags, output)
  }
  const whole = (name: string, usual: number, least: number, most: number) =>
    wholeNumber(flags, name, simulateHelp, { usual, least, most })
  const size = {
    servers: whole('servers', 3, 1, 9),
    observers: whole('observers', 0, 0, 9),
    clients: whole('clients', 4, 1, 50),
    duration: whole('minutes', 2, 1, 100_000) * 60_000,
    ...(flags.has('local-sessions') ? { localSessions: true } : {}),
    ...(flags.has('overload') ? { overload: true } : {}),
    ...(flags.has('recipes') ? { recipes: recipesOf(flags) } : {}),
  }
  if (size.servers + size.observers === 1)
    throw new UsageError(
      '--servers is 1, which is no ensemble; expected more servers, or --observers',
      simulateHelp,
    )
  if (flags.has('overload') && flags.has('recipes'))
    throw new UsageError(
      "--overload can't be combined with --recipes, whose checks need the tree for themselves",
      simulateHelp,
    )
  const after = flags.get('after')
  const earlier = after === undefined ? undefined : readEarlier(String(after), size)
  const seed = whole('seed', earlier?.next ?? 1, 0, 2 ** 31)
  const seeds = whole('seeds', 1, 1, 1_000_000)
  const part = partOf(flags, simulateHelp)
  const only = namesOf(flags, 'faults', faultTypes())
  if (part !== undefined) return simulatePart(part, { size, seed, seeds, only, earlier }, flags, output)
  const single = ['log', 'trace'].find((name) => flags.has(name))
  if (single !== undefined && seeds > 1)
    throw new UsageError(`--${single} is for one run; expected --seeds 1, or --schedule FILE`, simulateHelp)
  const trace = traceOf(flags)
  const started = Date.now()
  let simulated = 0
  let reached = 0
  let changes = 0
  const progress = (time: number) => {
    if (process.stderr.isTTY) output.aside.write(`\r${(time / 60_000).toFixed(1)} simulated minutes `)
  }
  const options = {
    progress,
    only,
    earlier,
    followsProof: flags.has('proof'),
    ...logOf(flags, output),
    ...trace.options,
  }
  for await (const run of search(size, seed, seeds, options)) {
    simulated += run.result.time
    reached = run.reached
    changes += run.result.reconfigurations
    trace.close()
    if (process.stderr.isTTY) output.aside.write('\r')
    reportRun(run.schedule, run.result, flags, output, seeds === 1 ? '' : `, ${run.added} new steps`)
    if (run.result.violation !== undefined) return fails(run, run.result.violation, flags, output)
  }
  if (flags.has('json')) return 0
  const seconds = (Date.now() - started) / 1000
  output.write(
    `${seeds} ${seeds === 1 ? 'run' : 'runs'}, no rule broken: ${(simulated / 3_600_000).toFixed(2)} simulated hours in ` +
      `${seconds.toFixed(1)} s (${Math.round(simulated / 1000 / seconds)} times real time), ` +
      `${reached} different steps under faults, ${changes} changes of members\n`,
  )
  return 0
}

/** Traces all steps for `--trace`. */
function traceOf(flags: Flags): { readonly options: Pick<RunOptions, 'tracer'>; close(): void } {
  const file = flags.get('trace')
  if (file === undefined) return { options: {}, close: () => {} }
  const lines: string[] = []
  return {
    options: { tracer: (event) => void lines.push(encodeEvent(event)) },
    close: () => writeFileSync(String(file), lines.map((line) => `${line}\n`).join('')),
  }
}

const replayFlags = (flags: Flags): string => (flags.has('proof') ? '--proof --log' : '--log')

/** What `--log` prints. */
function logOf(flags: Flags, output: Output): Pick<RunOptions, 'logger' | 'told'> {
  if (!flags.has('log')) return {}
  return { logger: logLines(output), told: (line) => output.write(`${line}\n`) }
}

function recipesOf(flags: Flags): readonly string[] {
  const known = Object.keys(workloads)
  return flags.get('recipes') === 'all' ? known : namesOf(flags, 'recipes', known)!
}

/** The names in a flag such as `--faults`, in their usual order; undefined without the flag. */
function namesOf<Name extends string>(
  flags: Flags,
  flag: string,
  known: readonly Name[],
): readonly Name[] | undefined {
  const given = flags.get(flag)
  if (given === undefined) return undefined
  const asked = String(given).split(',')
  const wrong = asked.find((name) => !known.some((each) => each === name))
  if (wrong === undefined) return known.filter((name) => asked.includes(name))
  throw new UsageError(`--${flag} has "${wrong}"; expected names of ${known.join(', ')}`, simulateHelp)
}

/** Runs a schedule from a file. */
async function again(file: string, flags: Flags, output: Output): Promise<number> {
  requireFile(file, 'a schedule that zoospec simulate has written')
  let schedule: Schedule
  try {
    schedule = readSchedule(decodeText(readFileSync(file)))
  } catch (error) {
    if (
      !(error instanceof ScheduleError || error instanceof EncodingError) &&
      (error as NodeJS.ErrnoException).code === undefined
    )
      throw error
    throw new UsageError(`${file}: ${(error as Error).message}`, simulateHelp)
  }
  const trace = traceOf(flags)
  const result = await runSchedule(schedule, {
    followsProof: flags.has('proof'),
    ...logOf(flags, output),
    ...trace.options,
  })
  trace.close()
  reportRun(schedule, result, flags, output, '')
  if (result.violation === undefined) return 0
  if (!flags.has('json')) output.write(`${ruleOf(result.violation)}: ${result.violation.message}\n`)
  return 1
}

/** Prints the violation and writes the schedule; then shrinks it, which may take minutes, and writes it again. */
async function fails(
  { schedule, result }: SearchRun,
  violation: Violation,
  flags: Flags,
  output: Output,
): Promise<number> {
  const file = String(flags.get('out') ?? `simulation-${schedule.seed}.json`)
  const keep = (kept: Schedule) => writeOrReport(file, scheduleText(kept), output)
  const isForPeople = !flags.has('json')
  const isKept = keep(schedule)
  if (isForPeople) output.write(`\n${ruleOf(violation)}: ${violation.message}\n`)
  let shrunk = { schedule, result }
  if (!flags.has('no-shrink')) {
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

/** The work of all parts. */
interface SimulatedSeeds extends Pick<SearchOptions, 'only'> {
  readonly size: Size
  readonly seed: number
  readonly seeds: number
  readonly earlier: ReadEarlier | undefined
}

/**
 * `zoospec simulate --shard I/N`: runs a part of the seeds, and reports what it found to `zoospec merge`.
 * Continues after a violation: other seeds may find another. @returns the exit code
 */
async function simulatePart(part: Part, work: SimulatedSeeds, flags: Flags, output: Output): Promise<number> {
  checkFlags(flags)
  const { size, seed, seeds, only, earlier } = work
  const { shard } = part
  const own = Array.from({ length: seeds }, (_, at) => at).filter((at) => isOwn(shard, at)).length
  const after = flags.get('after')
  const files = {
    'zoospec itself': digestOfFolders(['spec', 'src']),
    ...(typeof after === 'string' ? digestOfFiles([after]) : {}),
  }
  const run = sharedRun('simulate', flags, files, { seed: String(seed), seeds: String(seeds) })
  const record = new PartRecord(part, run, own, 'seeds')
  // The next run continues from all earlier ones.
  const reached = new Set(earlier?.reached)
  const schedules = [...(earlier?.schedules ?? [])]
  record.covers(() => ({ reached: [...reached], schedules }))
  const rules = new Set<string>()
  const options = { only, earlier, shard, followsProof: flags.has('proof') }
  for await (const { schedule, result, added } of search(size, seed, seeds, options)) {
    for (const step of result.reached) reached.add(step)
    if (added > 0) schedules.push(schedule)
    reportRun(schedule, result, flags, output, '')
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
    await keep(join(part.folder, name), schedule, result, isNew && !flags.has('no-shrink'), output)
  }
  const file = record.end()
  const idle = own === 0 ? `: it has none of the ${seeds} seeds` : ''
  if (!flags.has('json')) output.write(`part ${formatShard(shard)}${idle}: wrote ${file}\n`)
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

function checkFlags(flags: Flags): void {
  const other = ['out', 'trace', 'log'].find((name) => flags.has(name))
  if (other === undefined) return
  throw new UsageError(
    `--${other} is for a single run; a part writes its schedules into the folder of --report`,
    simulateHelp,
  )
}

interface ReadEarlier extends EarlierRuns {
  /** The first seed that didn't run. */
  readonly next: number
}

/**
 * Reads what earlier runs reached, for `simulate --after`.
 * Throws an {@link InputError} for another file. @param size only schedules of this size can be varied
 */
function readEarlier(file: string, size: Size): ReadEarlier {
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
