/** Merges the reports of a sharded run into one verdict, for `zoospec merge`. A missing or unfinished shard (part) never counts as a pass. */
import { type PartFinding, type PartReport, type SharedRun } from './part-report.js'
import { addWalked } from './walked-steps.js'

export const mergedFormat = 'zoospec-merged/1'

/** A finding, and the parts that have it. */
interface MergedFinding extends PartFinding {
  readonly parts: readonly number[]
}

export interface MergedReport {
  readonly format: typeof mergedFormat
  readonly run: SharedRun
  /** `incomplete`: nothing was found by what ran, and something didn't run. */
  readonly verdict: 'found' | 'found nothing' | 'incomplete'
  readonly parts: number
  /** Parts without a report. */
  readonly missing: readonly number[]
  /** Parts that ended before their work. */
  readonly unfinished: readonly Pick<PartReport, 'state' | 'planned' | 'ran' | 'part'>[]
  readonly pieces: string
  readonly ran: number
  readonly findings: readonly MergedFinding[]
  readonly reached: readonly string[]
  readonly unreached?: readonly string[]
  readonly schedules: readonly unknown[]
  readonly walked?: PartReport['walked']
  /** Over all parts. */
  readonly seconds: number
}

/** How many fault schedules of the simulation are kept, for the next run (`--after`) to mutate. */
const keptSchedules = 50

/** Why reports can't be merged; undefined if they can. */
export function differenceOf(reports: readonly PartReport[]): string | undefined {
  const names = [...new Set(reports.map(({ run, part }) => nameOf(run, part.of)))]
  return names.length < 2 ? undefined : names.slice(0, 2).join(', and ')
}

/** @param reports at least one, all of the same run. If a part was run again, the report with the most slices counts */
export function mergeParts(reports: readonly PartReport[]): MergedReport {
  const parts = new Map<number, PartReport>()
  for (const report of reports) {
    const other = parts.get(report.part.number)
    if (other === undefined || isBetter(report, other)) parts.set(report.part.number, report)
  }
  const counted = [...parts.values()].sort((a, b) => a.part.number - b.part.number)
  const { run, part, pieces: slices } = counted[0]!
  const missing = Array.from({ length: part.of }, (_, at) => at + 1).filter((number) => !parts.has(number))
  const unfinished = counted
    .filter(({ state }) => state !== 'done')
    .map(({ state, planned, ran, part }) => ({ state, planned, ran, part }))
  const findings = mergeFindings(reports)
  const isWhole = missing.length === 0 && unfinished.length === 0
  const reached = new Set(counted.flatMap((report) => report.reached))
  const reachable = new Set(counted.flatMap((report) => report.reachable ?? []))
  return {
    format: mergedFormat,
    run,
    verdict: findings.length > 0 ? 'found' : isWhole ? 'found nothing' : 'incomplete',
    parts: part.of,
    missing,
    unfinished,
    pieces: slices,
    ran: counted.reduce((sum, { ran }) => sum + ran, 0),
    findings,
    reached: [...reached].sort(),
    ...(reachable.size === 0
      ? {}
      : { unreached: [...reachable].filter((name) => !reached.has(name)).sort() }),
    ...mergeWalked(counted),
    schedules: newestOf(counted.map(({ schedules = [] }) => schedules)),
    seconds: counted.reduce((sum, { seconds }) => sum + seconds, 0),
  }
}

function isBetter(report: PartReport, other: PartReport): boolean {
  if (report.state !== other.state && (report.state === 'done' || other.state === 'done'))
    return report.state === 'done'
  return report.ran > other.ran
}

/** All findings of all reports: also those of a part that was run again. */
function mergeFindings(reports: readonly PartReport[]): MergedFinding[] {
  const merged = new Map<string, PartFinding & { readonly parts: Set<number> }>()
  for (const { findings, part } of reports)
    for (const finding of findings) {
      const same = merged.get(finding.key) ?? { ...finding, parts: new Set() }
      same.parts.add(part.number)
      merged.set(finding.key, same)
    }
  return [...merged.values()].map(({ parts, ...finding }) => ({
    ...finding,
    parts: [...parts].sort((a, b) => a - b),
  }))
}

function mergeWalked(reports: readonly PartReport[]): Pick<MergedReport, 'walked'> {
  const all = reports.flatMap(({ walked = {} }) => Object.entries(walked))
  if (all.length === 0) return {}
  const of = (model: string) => addWalked(all.flatMap(([name, steps]) => (name === model ? [steps] : [])))
  return { walked: Object.fromEntries(all.map(([model]) => [model, of(model)])) }
}

/** The newest of each part in turn, without repetitions. */
function newestOf(lists: readonly (readonly unknown[])[]): readonly unknown[] {
  const found = new Map<string, unknown>()
  const longest = Math.max(0, ...lists.map(({ length }) => length))
  for (let back = 1; back <= longest && found.size < keptSchedules; back++)
    for (const schedule of lists.flatMap((list) => (list.length < back ? [] : [list.at(-back)])))
      if (found.size < keptSchedules) found.set(JSON.stringify(schedule), schedule)
  return [...found.values()].reverse()
}

/** A run in one line. */
function nameOf({ verb, flags, files }: SharedRun, of: number): string {
  const written = Object.entries(flags).map(
    ([name, value]) => ` --${name}${value === true ? '' : ` ${value}`}`,
  )
  const digests = Object.entries(files).map(([name, digest]) => `${name} ${digest.slice(0, 8)}`)
  const among = digests.length === 0 ? '' : `, with ${digests.join(', ')}`
  return `zoospec ${verb}${written.join('')} in ${of} parts${among}`
}
