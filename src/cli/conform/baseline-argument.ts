/** Reads the files of `--baseline`, and writes the one of `--update`. */
import { existsSync, readFileSync } from 'node:fs'
import { decodeText } from '../../base/text/decode-text.js'
import {
  Baseline,
  type BaselineFile,
  emptyFile,
  type Entry,
  formatBaselineFile,
  isJson,
  type SuiteCases,
  updateBaseline,
  loadBaseline,
  UnusableBaseline,
} from '../../conform/suite/baseline/index.js'
import { prepareComparison, type Run } from '../../conform/suite/report/build-report.js'
import { idOf, type Suite } from '../../conform/suite/result.js'
import { checkWritable, writeOrReport } from '../arguments/output-files.js'
import type { Output } from '../terminal/output.js'
import { UsageError } from '../usage.js'

type NamedCases = readonly { readonly name: string }[]

/** The selected cases of each suite in a run. */
type Selection = Partial<Record<Suite, NamedCases>>

/**
 * Undefined without `--baseline`. Throws {@link UsageError} for a file that is no baseline of these suites.
 * @param listAll lists all cases of a suite of this run. The lines of other suites are checked when those run
 * @param variant the id of this run's variant, which the baseline must have too
 */
export function baselineOf(
  { baseline: files, update }: { readonly baseline: readonly string[]; readonly update: boolean },
  selection: Selection,
  listAll: (suite: Suite) => NamedCases,
  variant?: string,
): Baseline | undefined {
  if (update && files.length !== 1)
    throw new UsageError('--update needs one --baseline FILE, which it writes')
  if (files.length === 0) return undefined
  if (update && !existsSync(checkWritable(files[0]!, '--baseline'))) return new Baseline(emptyFile)
  const idsOf = (cases: NamedCases) => cases.map(({ name }) => idOf(name))
  const known = new Map<Suite, ReadonlySet<string>>()
  const cases: SuiteCases = {
    listSelected: (suite) => idsOf(selection[suite] ?? []),
    exists: (suite, id) =>
      selection[suite] === undefined ||
      known.getOrInsertComputed(suite, () => new Set(idsOf(listAll(suite)))).has(id),
  }
  const all = files.map((file) => readBaseline(file, cases, update))
  const entries = all.flatMap((each) => each.entries)
  const find = (suite: string, kind: Entry['kind']) =>
    entries.find((each) => each.suite === suite && each.kind === kind)?.value
  for (const suite of Object.keys(selection)) {
    if (find(suite, 'edition') === undefined && !update)
      throw new UsageError(
        `--baseline: ${files.join(', ')} has no results of the suite "${suite}"; add --update to record them`,
      )
    if (find(suite, 'edition') !== undefined && find(suite, 'variant') !== variant)
      throw new UsageError(
        `--baseline: ${files.join(', ')} comes from a run against ${formatSpec(find(suite, 'variant'))}; expected one against ${formatSpec(variant)}`,
      )
  }
  return new Baseline({
    ...all[0]!,
    entries,
    withoutProblems: all.flatMap((each) => each.withoutProblems ?? []),
  })
}

const formatSpec = (variant: string | undefined): string =>
  variant === undefined ? 'the unchanged spec' : `the variant ${variant}`

function readBaseline(file: string, cases: SuiteCases, isUpdated: boolean): BaselineFile {
  try {
    if (!existsSync(file)) throw new UnusableBaseline("doesn't exist; add --update to record it")
    const text = decodeText(readFileSync(file))
    if (isUpdated && isJson(text))
      throw new UnusableBaseline(
        'is a JSON report, but --update writes text; name a new file, such as baseline.txt',
      )
    return loadBaseline(text, cases)
  } catch (error) {
    const subject = error instanceof UnusableBaseline ? `${file} ` : ''
    throw new UsageError(`--baseline: ${subject}${(error as Error).message}`)
  }
}

/** Writes the baseline of a run, and says how the file has changed. Returns it, unless it could not be written. */
export function writeBaseline(path: string, run: Run, output: Output): Baseline | undefined {
  const { file, summary, notes } = updateBaseline(run.baseline!, prepareComparison(run))
  if (!writeOrReport(path, formatBaselineFile(file), output)) return undefined
  for (const line of [`wrote ${path}: ${summary}`, ...notes]) output.aside.write(`${line}\n`)
  return new Baseline(file)
}
