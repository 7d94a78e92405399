/** `zoospec conform peer`: reports which rules a server violates as a member of an ensemble. */
import { createHash } from 'node:crypto'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, ownOf } from '../../base/shards/shard.js'
import { digestOfFiles, digestOfFolders } from '../../check/io/source-digest.js'
import { UnusableTarget } from '../../conform/io/unusable-target.js'
import { describeUnselected, selectByName } from '../conform/only-argument.js'
import { allPeerCases, casesOfLevel } from '../../conform/peer/cases/index.js'
import type { PeerCase } from '../../conform/peer/peer-case.js'
import { runPeerSuite } from '../../conform/peer/run-peer-suite.js'
import { runSchedules } from '../../conform/peer/schedules/run-schedules.js'
import { PeerVariant } from '../../conform/peer/schedules/variant/peer-variant.js'
import { summarizeChanges } from '../../conform/peer/schedules/variant/summarize-changes.js'
import type { Result } from '../../conform/suite/result.js'
import { failsRun, type Waivers } from '../../conform/suite/verdict.js'
import { parseArguments } from '../arguments/syntax.js'
import { baselineOf } from '../conform/baseline-argument.js'
import { waiversOf } from '../conform/waivers-argument.js'
import { compared } from '../../conform/suite/report/build-report.js'
import { printReport } from '../conform/write-report.js'
import { readMerged } from '../part/merged-report.js'
import { partOf, type Part } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { requireShell } from '../usage.js'
import { syntax, type PeerFlags, variantWalks } from './conform-peer-syntax.js'
import { confirmCases } from '../../conform/suite/confirm-failures.js'
import { repeatCases } from '../../conform/suite/merge-repeats.js'

export { syntax }

export function main(args: readonly string[]): Promise<number> {
  // Without a listener Ctrl-C would skip the cleanup at exit. The servers end with this process.
  process.once('SIGINT', () => process.exit(130))
  return conformPeerWith(args, terminal())
}

export async function conformPeerWith(args: readonly string[], output: Output): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  requireShell('conform peer')
  try {
    if (flags.real === undefined) return await runScripted(flags, output)
    // The checker and the simulation take long to load.
    const { conformReal } = await import('./conform-real.js')
    return await conformReal(flags.real, flags, output)
  } catch (error) {
    if (!(error instanceof UnusableTarget)) throw error
    output.aside.write(`${error.message}\n`)
    return 2
  }
}

/**
 * Runs the cases, and the random schedules ("walks"), with scripted members around the server. With `--shard`, `part` is this
 * process's share, and `record` its result file. `--walk N` repeats only the Nth schedule of a seed.
 */
async function runScripted(flags: PeerFlags, output: Output): Promise<number> {
  const { launch: command, walk, ports, 'tick-time': tickTime } = flags
  const part = partOf(flags)
  const variant = flags.variant === undefined ? undefined : await loadPeerVariant(flags.variant)
  const cases = walk === undefined ? ownOf(part?.shard, casesOf(flags)) : []
  const waivers = waiversOf(flags.waive)
  const validating = {
    suite: 'peer' as const,
    waivers,
    baseline: baselineOf(flags, { peer: cases }, () => allPeerCases),
    isUpdating: flags.update,
  }
  const options = {
    command,
    tickTime,
    replyTimeout: 1000 * flags['reply-timeout'],
    shorteningTime: 1000 * flags.shorten,
    atOnce: Math.min(flags['at-once'], ports?.cases ?? Infinity),
    ...(ports && { ports }),
  }
  const schedules = walk === undefined ? (flags.walks ?? (variant ? variantWalks : 0)) : 1
  const earlier = flags.after === undefined ? undefined : earlierSchedules(flags.after)
  // All shards must agree on the seed, so their default isn't random.
  const first = part === undefined ? 1 + Math.floor(Math.random() * 1e6) : 1
  const seed = flags.seed ?? earlier?.next ?? first
  const groups =
    part === undefined
      ? [{ seed, schedules, skipped: (walk ?? 1) - 1 }]
      : ownOf(part.shard, groupsOf(seed, schedules))
  const planned = cases.length * flags.repeat + groups.reduce((sum, { schedules }) => sum + schedules, 0)
  const record = part && recordOf(part, flags, seed, planned, waivers)
  let done = 0
  const covered = new Set(earlier?.reached)
  record?.covers(() => ({ reached: [...covered] }))
  const recordResult = (result: Result, unconfirmed?: readonly string[]) =>
    record?.ran(findingsOf(compared({ ...validating, unconfirmed, results: [result] })[0]!, waivers, command))
  /** With a known race, a shard can record its cases only once it knows which failures recur. */
  let undecided: Result[] | undefined = validating.baseline?.hasRace === true ? [] : undefined
  const ended = (result: Result) => {
    for (const step of [...result.decided, ...(result.steps ?? [])]) covered.add(step)
    if (undecided === undefined) recordResult(result)
    else undecided.push(result)
    progress(output, `${++done} of ${planned} cases and schedules`)
  }
  const began = performance.now()
  const repeated = await repeatCases(flags.repeat, () => runPeerSuite(cases, { ...options, ended }))
  const { unconfirmed, results: ofCases } = await confirmCases(cases, repeated, validating, (again) =>
    runPeerSuite(again, options),
  )
  for (const { case: of } of undecided ?? [])
    recordResult(
      ofCases.find((each) => each.case.name === of.name)!,
      unconfirmed,
    )
  undecided = undefined
  const results = [...ofCases]
  for (const group of groups) results.push(...(await runSchedules({ ...options, ...group, variant, ended })))
  progress(output, '')
  if (part !== undefined && record !== undefined) {
    const file = record.end()
    output.aside.write(`part ${formatShard(part.shard)}: wrote ${file}\n`)
    if (planned === 0) return 0
  }
  const seconds = (performance.now() - began) / 1000
  const unselected = describeUnselected(Array<'Peer'>(allPeerCases.length - cases.length).fill('Peer'), flags)
  return printReport(
    {
      subject: command,
      target: { command, tickTime },
      variant: variant && summarizeChanges(variant, results),
      results,
      unconfirmed,
      unselected: variant ? { ...unselected, remedy: 'omit --variant' } : unselected,
      seconds,
      ...validating,
    },
    flags,
    output,
  )
}

async function loadPeerVariant(file: string): Promise<PeerVariant> {
  // The compiler of variants takes long to load.
  const { loadVariant } = await import('../../check/io/variant-file.js')
  return new PeerVariant(await loadVariant(file))
}

function casesOf({ level, only, variant }: PeerFlags): readonly PeerCase[] {
  // The hand-written cases expect the unchanged spec.
  if (variant !== undefined && only.length === 0) return []
  const all = level === undefined ? allPeerCases : casesOfLevel(level)
  return selectByName(all, only, level === undefined ? '' : ` of level ${level}`)
}

// `zoospec conform peer --shard I/N`: plays a part of the cases and schedules.

/** The number of schedules per seed. Those of one seed build on each other, so only whole groups can be sharded. */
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

/** The coverage of an earlier run (`--after`), and the first seed that it didn't use. */
export function earlierSchedules(file: string): {
  readonly reached: readonly string[]
  readonly next: number
} {
  const { run, reached } = readMerged(file, 'conform peer', 'walks')
  const groups = groupsOf(Number(run.flags['seed']), Number(run.flags['walks']))
  return { reached, next: Number(run.flags['seed']) + groups.length }
}

function recordOf(part: Part, flags: PeerFlags, seed: number, planned: number, waivers: Waivers): PartRecord {
  const files = {
    'zoospec itself': digestOfFolders(['spec', 'src/compare', 'src/conform']),
    ...digestOfFiles(flags.baseline.concat(flags.after ?? [])),
    // A file of waivers may include others.
    ...(waivers.size === 0
      ? {}
      : {
          waivers: createHash('sha256')
            .update(JSON.stringify([...waivers]))
            .digest('hex'),
        }),
  }
  const run = sharedRun('conform peer', flags.given, files, { seed: String(seed) })
  return new PartRecord(part, run, planned, 'cases and schedules')
}

/** What makes the run fail: the violation of a MUST, or a change from the baseline. */
function findingsOf(result: Result, waivers: Waivers, command: string): readonly PartFinding[] {
  if (!failsRun(result, waivers)) return []
  const { deviation, baseline, case: outcome } = result
  const [, seed] = /^schedule \d+ of seed (\d+)$/.exec(outcome.name) ?? []
  const which = seed === undefined ? `--only '${outcome.name}'` : `--seed ${seed} --walks ${groupSize}`
  return [
    {
      key: deviation?.rule ?? baseline!.text,
      text: deviation === undefined ? baseline!.text : `${deviation.rule}: ${deviation.why}`,
      again: `npx zoospec conform peer --launch '${command.replaceAll("'", `'\\''`)}' ${which}`,
    },
  ]
}
