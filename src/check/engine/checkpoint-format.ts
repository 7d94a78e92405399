/**
 * The format of a checkpoint, from which the model checker resumes a breadth-first search. A JSON manifest describes the other
 * files: the table of visited states, the edges and the queues. A word is a 32-bit integer. Each save has a new generation
 * number in its file names, so an interrupted save leaves the previous one intact. `src/check/io` reads and writes the files.
 */
import type { CoverageSummary } from '../coverage/coverage.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { Finding } from '../model/findings.js'
import { InputError } from '../model/input-error.js'
import { canonical } from '../values/canonical.js'
import type { StateBatch } from './state-batch.js'
import type { VisitedSet } from './visited.js'

/** By path: the digest of a file's text; `missing` where there is none. */
export type Digests = Readonly<Record<string, string>>

/** The properties that a checkpoint and a run that continues it must share. */
export interface Identity {
  readonly request: ModelRequest
  /** The files that the request names, and what these import. */
  readonly files: Digests
  /** Identifies the encoded model: its name, the layout of a state, and the hashes of its initial states. */
  readonly space: string
  readonly reductions: readonly string[]
  readonly fingerprintBits: number
}

/** Counters and findings of a run. */
export interface RunTotals {
  readonly generated: number
  readonly distinct: number
  readonly seconds: number
  readonly levels: readonly number[]
  readonly findings: readonly Finding[]
  readonly covered: CoverageSummary
}

/** The state of a run between two levels or pauses. */
export interface SavedRun {
  readonly identity: Identity
  /** The run's totals so far. */
  readonly standing: RunTotals
  readonly visited: VisitedSet
  /** The unexpanded states of the current depth. `found` has those of the next. */
  readonly waiting: readonly StateBatch[]
  readonly found: readonly StateBatch[]
  /** The state graph for the liveness check, in chunks. */
  readonly edges: readonly Int32Array[]
  /** In a cluster: the parents and successors of this process's states that other processes own. */
  readonly others?: { readonly parents: readonly Int32Array[]; readonly states: readonly Int32Array[] }
}

/** A missing or damaged checkpoint, or one of another run. */
export class CheckpointError extends InputError {
  override readonly name = 'CheckpointError'
}

/** Describes a {@link SavedRun}. `waiting` and `found` are numbers of batches, and each `…Words` lists the lengths of chunks. */
export interface Manifest {
  readonly format: typeof format
  readonly generation: number
  readonly identity: Identity
  readonly standing: RunTotals
  /** The CRC-32 of each other file, by its name. */
  readonly checksums: Readonly<Record<string, number>>
  readonly tableBytes: number
  readonly waiting: number
  readonly found: number
  readonly edgeWords: readonly number[]
  readonly othersWords?: { readonly parents: readonly number[]; readonly states: readonly number[] }
}

/** The number rises with each change of the format. */
const format = 'zoospec-checkpoint/4'

/** The key in `Identity.files` for the digest of the spec and the checker. */
const ownCodeKey = 'zoospec itself'

export const beginAnew = 'start over: without --resume, or with another folder'

export const manifestName = 'checkpoint.json'

export function manifestOf(
  { identity, standing, visited, waiting, found, edges, others }: SavedRun,
  generation: number,
  checksums: Manifest['checksums'],
): Manifest {
  const lengths = (chunks: readonly Int32Array[]) => chunks.map(({ length }) => length)
  return {
    format,
    generation,
    identity,
    standing,
    checksums,
    tableBytes: visited.buffer.byteLength,
    waiting: waiting.length,
    found: found.length,
    edgeWords: lengths(edges),
    ...(others === undefined
      ? {}
      : { othersWords: { parents: lengths(others.parents), states: lengths(others.states) } }),
  }
}

/** Parses a manifest. Throws a {@link CheckpointError} if it is damaged, or has another format. */
export function readManifest(text: string, path: string): Manifest {
  const manifest = parse(text, path) as Partial<Manifest>
  if (manifest.format !== format)
    throw new CheckpointError(
      `${path} was written by another version of zoospec: it has format ${manifest.format}, expected ${format}. ` +
        `Resume with that version, or ${beginAnew}`,
    )
  return manifest as Manifest
}

function parse(text: string, path: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new CheckpointError(`${path} is damaged: it is not JSON`)
  }
}

/** Throws when a checkpoint is of another run, saying what differs. */
export function requireSameRun(directory: string, found: Identity, expected: Identity): void {
  const other = (why: string) => new CheckpointError(`the checkpoint in ${directory} ${why}`)
  for (const name of Object.keys(expected) as (keyof Identity)[]) {
    const [has, wants] = [canonical(found[name]), canonical(expected[name])]
    if (name !== 'files' && has !== wants) throw other(`has ${name} ${has}; this run has ${wants}`)
  }
  const changed = changedFiles(found.files, expected.files)
  if (changed.length === 0) return
  const [why, next] = changed.includes(ownCodeKey)
    ? ['was written by another version of zoospec', 'Resume with that version']
    : [`was written before a change to ${changed.join(', ')}`, 'Undo the change']
  throw other(`${why}: its visited states may be invalid. ${next}, or ${beginAnew}`)
}

/** The files whose contents differ, or that one side lacks. */
export const changedFiles = (one: Digests, other: Digests): readonly string[] =>
  Object.keys({ ...one, ...other }).filter((path) => one[path] !== other[path])

/** Serializes the values that a batch's states refer to: one string for each kind of value, with lines of `KIND TEXT`. */
export function batchLines({ texts }: StateBatch): readonly string[] {
  return texts.map((ofKind, kind) => ofKind.map((text) => `${kind} ${text}\n`).join(''))
}

/** The inverse of {@link batchLines}. */
export function batchOf(lines: string, rows: Int32Array): StateBatch {
  const texts: string[][] = []
  for (const line of lines.split('\n')) {
    const space = line.indexOf(' ')
    if (space !== -1) (texts[Number(line.slice(0, space))] ??= []).push(line.slice(space + 1))
  }
  return { texts: Array.from(texts, (ofKind) => ofKind ?? []), rows }
}

/**
 * Whether a file belongs to another save than `generation`. The generation is the number after the last dot, as in
 * `table.7` or `waiting-0.7-rows`.
 */
export function isOfAnotherGeneration(name: string, generation: number): boolean {
  const ours =
    /^(table|edges|parents|states|(waiting|found)-\d+|checkpoint\.json)\.(\d+)(-rows|-texts)?$/.exec(name)
  return ours !== null && Number(ours[3]) !== generation
}
