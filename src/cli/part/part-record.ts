/** Saves the report of a shard (a "part") periodically for `zoospec merge`, so that its findings survive if the process is killed. */
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  isNamedLikePart,
  partFileName,
  partFormat,
  type PartFinding,
  type PartReport,
  type PartResults,
  type SharedRun,
} from '../../base/shards/part-report.js'
import type { RawFlags } from '../arguments/syntax.js'
import type { Part } from './part-flags.js'

/** Milliseconds between two reports of progress. */
const saveInterval = 5000

/** Flags that may differ between the shards of one run. */
const ignoredFlags = ['shard', 'report', 'out', 'json', 'workers', 'at-once', 'all', 'log', 'after']

/** Identifies a run, so that `zoospec merge` can reject shards of another. @param files digests of the input files */
export function sharedRun(
  verb: string,
  flags: RawFlags,
  files: Readonly<Record<string, string>>,
  more: Readonly<Record<string, string>> = {},
): SharedRun {
  const own = [...flags].filter(([name]) => !ignoredFlags.includes(name))
  return { verb, flags: { ...Object.fromEntries(own.sort(([a], [b]) => (a < b ? -1 : 1))), ...more }, files }
}

/**
 * A part that has already finished in its directory begins a new run. It renames the reports there, so that `zoospec merge` can't
 * count one of them for a part that is missing this time. A part that is running meanwhile writes its report again.
 */
function retireEarlierRun({ folder, shard }: Part, run: SharedRun): void {
  if (!hasFinished(join(folder, partFileName({ run, part: shard })))) return
  for (const name of readdirSync(folder).filter(isNamedLikePart))
    try {
      renameSync(join(folder, name), join(folder, `${name}.earlier`))
    } catch (error) {
      // Another part that starts at the same time does the same.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    }
}

function hasFinished(file: string): boolean {
  try {
    return (JSON.parse(readFileSync(file, 'utf8')) as PartReport).state === 'done'
  } catch {
    // A part whose report is missing or damaged runs again for the same run.
    return false
  }
}

type PartCoverage = Pick<PartResults, 'reached' | 'reachable' | 'schedules' | 'walked'>

export class PartRecord {
  private readonly began = performance.now()
  private savedAt = -Infinity
  private results: PartResults = { ran: 0, findings: [], reached: [] }
  private covered: () => Partial<PartCoverage> = () => ({})

  /** @param planned how many slices of work the part has @param pieces what they are called */
  constructor(
    private readonly part: Part,
    private readonly run: SharedRun,
    private readonly planned: number,
    private readonly pieces: string,
  ) {
    retireEarlierRun(part, run)
    this.save('begun')
  }

  /** Registers the function that supplies the coverage for each save. */
  covers(covered: () => PartCoverage): void {
    this.covered = covered
  }

  /** A unit of work has ended. */
  ran(findings: readonly PartFinding[] = []): void {
    this.results = { ...this.results, ran: this.results.ran + 1 }
    if (performance.now() - this.savedAt > saveInterval) this.save('begun')
    this.found(findings)
  }

  found(findings: readonly PartFinding[]): void {
    if (findings.length === 0) return
    this.results = { ...this.results, findings: [...this.results.findings, ...findings] }
    this.save('begun')
  }

  /** The part has ended. @returns the report's file */
  end(): string {
    return this.save(this.results.ran >= this.planned ? 'done' : 'stopped')
  }

  private save(state: PartReport['state']): string {
    const { part, run, planned, pieces: slices, results } = this
    const seconds = Math.round(performance.now() - this.began) / 1000
    const report: PartReport = {
      format: partFormat,
      run,
      part: part.shard,
      state,
      pieces: slices,
      planned,
      ...results,
      ...this.covered(),
      seconds,
    }
    mkdirSync(part.folder, { recursive: true })
    const file = join(part.folder, partFileName(report))
    writeFileSync(`${file}.new`, `${JSON.stringify(report, null, 1)}\n`)
    renameSync(`${file}.new`, file)
    this.savedAt = performance.now()
    return file
  }
}
