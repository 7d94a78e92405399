/** `zoospec conform peer --shard I/N`: plays a part of the cases and schedules. */
import type { Result } from '../../conform/suite/result.js'
import { levelOf, type Waivers, waiverOf } from '../../conform/suite/verdict.js'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import type { PartFinding } from '../../base/shards/part-report.js'
import { readMerged } from '../part/merged-report.js'
import type { Part } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import { type Flags, UsageError } from '../usage.js'
import { conformPeerHelp } from './conform-peer-help.js'

/** Schedules of one seed: later ones build on earlier ones. */
const groupSize = 10

/** Schedules in groups that don't depend on each other. */
export function groupsOf(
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

export function recordOf(
  part: Part,
  flags: Flags,
  chosen: Readonly<Record<string, string>>,
  planned: number,
): PartRecord {
  const waivers = flags.get('waive')
  const files = {
    'zoospec itself': digestOfFolders(['spec', 'src/compare', 'src/conform']),
    ...digestOfFiles([waivers, flags.get('after')].filter((file) => typeof file === 'string')),
  }
  return new PartRecord(part, sharedRun('conform peer', flags, files, chosen), planned, 'cases and schedules')
}

/** Violations of binding rules that are not waived. */
export function findingsOf(result: Result, waivers: Waivers, command: string): readonly PartFinding[] {
  const { outcome, deviation, case: played } = result
  if (outcome !== 'broken' || deviation === undefined) return []
  if (waiverOf(result, waivers) !== undefined || levelOf(deviation.rule) !== 'must') return []
  const [, seed] = /^schedule \d+ of seed (\d+)$/.exec(played.name) ?? []
  const which = seed === undefined ? `--only '${played.name}'` : `--seed ${seed} --walks ${groupSize}`
  return [
    {
      key: deviation.rule,
      text: `${deviation.rule}: ${deviation.why}`,
      again: `npx zoospec conform peer --launch '${command.replaceAll("'", `'\\''`)}' ${which}`,
    },
  ]
}
