/** Reads `--baseline FILE`: the JSON reports of earlier runs. */
import { readFileSync } from 'node:fs'
import { decodeText } from '../../base/text/decode-text.js'
import { Baseline } from '../../conform/suite/report/baseline.js'
import { type EarlierRun, parseEarlierRun, UnusableBaseline } from '../../conform/suite/report/earlier-run.js'
import type { Suite } from '../../conform/suite/result.js'
import { UsageError } from '../usage.js'

/**
 * Undefined without the flag. Throws {@link UsageError} for a file that is no report of a complete run.
 * @param planned the suites of this run, which the files must have between them
 * @param variant the id of this run's variant, which each file must have too
 */
export function baselineOf(
  files: readonly string[],
  planned: readonly Suite[],
  variant?: string,
): Baseline | undefined {
  if (files.length === 0) return undefined
  const runs = files.map(readRun)
  const other = runs.findIndex((run) => run.variant !== variant)
  if (other !== -1)
    throw new UsageError(
      `--baseline: ${files[other]!} comes from a run against ${formatSpec(runs[other]!.variant)}; expected one against ${formatSpec(variant)}`,
    )
  const found = new Set(runs.flatMap(({ results }) => results.map(({ suite }) => suite)))
  const lacking = planned.filter((suite) => !found.has(suite))
  if (lacking.length === 0) return new Baseline(runs)
  throw new UsageError(
    `--baseline: found results of ${[...found].join(', ')} in ${files.join(', ')}, but none of ${lacking.join(', ')}; expected the report of the same command`,
  )
}

const formatSpec = (variant: string | undefined): string =>
  variant === undefined ? 'the unchanged spec' : `the variant ${variant}`

function readRun(file: string): EarlierRun {
  try {
    return parseEarlierRun(decodeText(readFileSync(file)))
  } catch (error) {
    const subject = error instanceof UnusableBaseline ? `${file} ` : ''
    throw new UsageError(`--baseline: ${subject}${(error as Error).message}`)
  }
}
