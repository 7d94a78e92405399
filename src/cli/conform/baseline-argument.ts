/** Reads the files of `--baseline`, and writes the one of `--update`. */
import { existsSync, readFileSync } from 'node:fs'
import { decodeText } from '../../base/text/decode-text.js'
import { numbered } from '../../base/text/format-numbers.js'
import {
  Baseline,
  type BaselineFile,
  currentEdition,
  emptyFile,
  type Entry,
  formatBaselineFile,
  isJson,
  keyOf,
  loadBaseline,
  UnusableBaseline,
} from '../../conform/suite/baseline/index.js'
import { prepareComparison, type Run } from '../../conform/suite/report/build-report.js'
import { idOf, type Suite } from '../../conform/suite/result.js'
import { checkWritable, writeOrReport } from '../arguments/output-files.js'
import type { Output } from '../terminal/output.js'
import { UsageError } from '../usage.js'

/** The selected cases of each suite in a run. */
export type Selection = Partial<Record<Suite, readonly { readonly name: string }[]>>

/**
 * Undefined without `--baseline`. Throws {@link UsageError} for a file that is no baseline of these suites.
 * @param variant the id of this run's variant, which the baseline must have too
 */
export function baselineOf(
  { baseline: files, update }: { readonly baseline: readonly string[]; readonly update: boolean },
  selection: Selection,
  variant?: string,
): Baseline | undefined {
  if (update && files.length !== 1)
    throw new UsageError('--update needs one --baseline FILE, which it writes')
  if (files.length === 0) return undefined
  if (update && !existsSync(checkWritable(files[0]!, '--baseline'))) return new Baseline(emptyFile)
  const all = files.map((file) => readBaseline(file, selection, update))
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
  return new Baseline({ ...all[0]!, entries })
}

const formatSpec = (variant: string | undefined): string =>
  variant === undefined ? 'the unchanged spec' : `the variant ${variant}`

function readBaseline(file: string, selection: Selection, isUpdated: boolean): BaselineFile {
  try {
    if (!existsSync(file)) throw new UnusableBaseline("doesn't exist; add --update to record it")
    const text = decodeText(readFileSync(file))
    if (isUpdated && isJson(text))
      throw new UnusableBaseline(
        'is a JSON report, but --update writes text; name a new file, such as baseline.txt',
      )
    return loadBaseline(text, (suite) => (selection[suite] ?? []).map(({ name }) => idOf(name)))
  } catch (error) {
    const subject = error instanceof UnusableBaseline ? `${file} ` : ''
    throw new UsageError(`--baseline: ${subject}${(error as Error).message}`)
  }
}

/** Writes the baseline of a run, and says how the file has changed. Returns it, unless it could not be written. */
export function updateBaseline(
  file: string,
  old: Baseline,
  given: Run,
  output: Output,
): Baseline | undefined {
  const [run, variant] = [prepareComparison(given), given.variant?.id]
  const header = [...new Set(run.results.map(({ suite }) => suite!))].flatMap((suite): Entry[] => [
    { suite, kind: 'edition', name: '', value: `${currentEdition}` },
    ...(variant === undefined ? [] : [{ suite, kind: 'variant' as const, name: '', value: variant }]),
  ])
  const updated = old.update(run, header)
  if (!writeOrReport(file, formatBaselineFile(updated), output)) return undefined
  const linesOf = ({ entries }: BaselineFile) =>
    new Set(entries.map((each) => `${keyOf(each)} ${each.value}`))
  const [before, after] = [linesOf(old.file), linesOf(updated)]
  const countOnlyIn = (one: Set<string>, other: Set<string>) =>
    [...one].filter((each) => !other.has(each)).length
  output.aside.write(
    `wrote ${file}: ${numbered(after.size, 'line')}, ${countOnlyIn(after, before)} added, ${countOnlyIn(before, after)} removed\n`,
  )
  return new Baseline(updated)
}
