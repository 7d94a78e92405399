/** The results of the night's parts so far. The file has a line of JSON for the run, then one for each result. It covers one commit. */
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import type { FileTime } from './file-times.js'

export const recordFile = '.night'

export interface NightRun {
  readonly tree: string
  readonly seed: number
  readonly sample: number
}

export interface JobResult {
  readonly job: string
  readonly passed: number
  /** At least 1 if the job has failed. */
  readonly failed: number
  /** The titles of skipped tests. */
  readonly skipped: readonly string[]
  /** Empty for a file whose process was killed. */
  readonly times: readonly FileTime[]
}

/** Undefined if no night has begun on this tree. */
export function readRecord(
  tree: string,
): { readonly run: NightRun; readonly results: JobResult[] } | undefined {
  const lines = existsSync(recordFile) ? readFileSync(recordFile, 'utf8').split('\n') : []
  const [run, ...results] = lines.flatMap(parseLine) as [NightRun | undefined, ...JobResult[]]
  return run?.tree === tree ? { run, results } : undefined
}

/** A killed run may leave half a line. Its job runs again. */
function parseLine(line: string): readonly unknown[] {
  try {
    return [JSON.parse(line)]
  } catch {
    return []
  }
}

export const beginRecord = (run: NightRun): void => writeFileSync(recordFile, JSON.stringify(run))

export const addResult = (result: JobResult): void =>
  appendFileSync(recordFile, `\n${JSON.stringify(result)}`)
