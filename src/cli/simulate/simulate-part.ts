/** `zoospec simulate --shard I/N`: runs a part of the seeds, and reports what it found to `zoospec merge`. */
import { join } from 'node:path'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, isOwn } from '../../base/shards/shard.js'
import type { Size } from '../../simulate/ensemble/draw-schedule.js'
import type { Schedule } from '../../simulate/ensemble/fault.js'
import type { RunResult } from '../../simulate/ensemble/run-schedule.js'
import { scheduleText } from '../../simulate/ensemble/schedule-file.js'
import { search, type SearchOptions } from '../../simulate/ensemble/search.js'
import { writeOrReport } from '../arguments/output-files.js'
import type { Part } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import type { Output } from '../terminal/output.js'
import { type Flags, UsageError } from '../usage.js'
import type { ReadEarlier } from './earlier-runs.js'
import { reportRun, shortened } from './report-run.js'
import { simulateHelp } from './simulate-help.js'

/** The work of all parts. */
export interface SimulatedSeeds extends Pick<SearchOptions, 'only'> {
  readonly size: Size
  readonly seed: number
  readonly seeds: number
  readonly earlier: ReadEarlier | undefined
}

/** Continues after a violation: other seeds may find another. @returns the exit code */
export async function simulatePart(
  part: Part,
  work: SimulatedSeeds,
  flags: Flags,
  output: Output,
): Promise<number> {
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
  for await (const { schedule, result, added } of search(size, seed, seeds, { only, earlier, shard })) {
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
      again: `npx zoospec simulate --schedule {dir}/${name} --log`,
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
