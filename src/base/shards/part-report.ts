/** The JSON report that each shard (part) of a distributed run writes, and that `zoospec merge` reads. */
import type { Shard } from './shard.js'
import type { WalkedSteps } from './walked-steps.js'

/** Identifies a run: all of its parts have the same values. */
export interface SharedRun {
  readonly verb: string
  /** The flags that decide what is done. */
  readonly flags: Readonly<Record<string, string | true>>
  /** Digests of the spec and of the files that the flags name. */
  readonly files: Readonly<Record<string, string>>
}

export interface PartFinding {
  /** The key for deduplication. */
  readonly key: string
  readonly text: string
  /** The command that reproduces it; `{dir}` is the folder of the report. */
  readonly again?: string
}

export interface PartResults {
  /** Slices of work that ran. */
  readonly ran: number
  readonly findings: readonly PartFinding[]
  /** The covered steps, by names that are the same in every part. */
  readonly reached: readonly string[]
  /** All steps that could be covered, if they are known. */
  readonly reachable?: readonly string[]
  /** Schedules for the next run to vary. */
  readonly schedules?: readonly unknown[]
  /** The steps that random walks took, by model. */
  readonly walked?: Readonly<Record<string, WalkedSteps>>
}

export interface PartReport extends PartResults {
  readonly format: typeof partFormat
  readonly run: SharedRun
  readonly part: Shard
  /** A killed part leaves `begun`. */
  readonly state: 'begun' | 'done' | 'stopped'
  /** What a unit of work is called, such as `seeds`, and how many this part has. */
  readonly pieces: string
  readonly planned: number
  readonly seconds: number
}

export const partFormat = 'zoospec-part/1'

/** The name of a part's file, which sorts by number. */
export function partFileName({ run, part }: Pick<PartReport, 'run' | 'part'>): string {
  const width = String(part.of).length
  return `${run.verb.replaceAll(' ', '-')}-${String(part.number).padStart(width, '0')}-of-${part.of}.json`
}

/** Whether a file has a name that {@link partFileName} gives. */
export const isNamedLikePart = (file: string): boolean => /-\d+-of-\d+\.json$/.test(file)

/** Whether a file's content is the report of a part; others may lie beside them. */
export function isPartReport(value: unknown): value is PartReport {
  return typeof value === 'object' && value !== null && 'format' in value && value.format === partFormat
}
