/** Reads `--baseline FILE`: the JSON reports of earlier runs. */
import { readFileSync } from 'node:fs'
import { decodeText } from '../../base/text/decode-text.js'
import { Baseline, type EarlierRun } from '../../conform/suite/report/baseline.js'
import { parseEarlierRun, UnusableBaseline } from '../../conform/suite/report/earlier-run.js'
import type { Suite } from '../../conform/suite/result.js'
import { UsageError } from '../usage.js'

/**
 * Undefined without the flag. Throws {@link UsageError} for a file that is no report of a complete run.
 * @param planned the suites of this run, which the files must have between them
 */
export function baselineOf(files: readonly string[], planned: readonly Suite[]): Baseline | undefined {
  if (files.length === 0) return undefined
  const runs = files.map(readRun)
  const found = new Set(runs.flatMap(({ results }) => results.map(({ suite }) => suite)))
  const lacking = planned.filter((suite) => !found.has(suite))
  if (lacking.length === 0) return new Baseline(runs)
  throw new UsageError(
    `--baseline: found results of ${[...found].join(', ')} in ${files.join(', ')}, but none of ${lacking.join(', ')}; expected the report of the same command`,
  )
}

function readRun(file: string): EarlierRun {
  try {
    return parseEarlierRun(decodeText(readFileSync(file), file))
  } catch (error) {
    const subject = error instanceof UnusableBaseline ? `${file} ` : ''
    throw new UsageError(`--baseline: ${subject}${(error as Error).message}`)
  }
}
