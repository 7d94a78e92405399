/** Saves the report of a shard (a "part") periodically for `zoospec merge`, so that its findings survive if the process is killed. */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  partFileName,
  partFormat,
  type PartFinding,
  type PartReport,
  type PartResults,
  type SharedRun,
} from '../../base/shards/part-report.js'
import type { Given } from '../arguments/syntax.js'
import type { Part } from './part-flags.js'

/** Milliseconds between two reports of progress. */
const every = 5000

/** Flags that don't change what is done. */
const besides = ['shard', 'report', 'out', 'json', 'workers', 'at-once', 'all', 'log', 'after']

/** What all parts of a command line share. @param files the digests of its files */
export function sharedRun(
  verb: string,
  flags: Given,
  files: Readonly<Record<string, string>>,
  more: Readonly<Record<string, string>> = {},
): SharedRun {
  const own = [...flags].filter(([name]) => !besides.includes(name))
  return { verb, flags: { ...Object.fromEntries(own.sort(([a], [b]) => (a < b ? -1 : 1))), ...more }, files }
}

type Covered = Pick<PartResults, 'reached' | 'reachable' | 'schedules' | 'walked'>

export class PartRecord {
  private readonly began = performance.now()
  private savedAt = -Infinity
  private results: PartResults = { ran: 0, findings: [], reached: [] }
  private covered: () => Partial<Covered> = () => ({})

  /** @param planned how many slices of work the part has @param pieces what they are called */
  constructor(
    private readonly part: Part,
    private readonly run: SharedRun,
    private readonly planned: number,
    private readonly pieces: string,
  ) {
    this.save('begun')
  }

  /** Reports what the part has covered so far, also if it is killed. */
  covers(covered: () => Covered): void {
    this.covered = covered
  }

  /** A unit of work has ended. */
  ran(findings: readonly PartFinding[] = []): void {
    this.results = { ...this.results, ran: this.results.ran + 1 }
    if (performance.now() - this.savedAt > every) this.save('begun')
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
