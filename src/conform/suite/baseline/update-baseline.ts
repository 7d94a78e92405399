/** `--update`: computes the baseline of a run, and says in which ways it is weaker than the old one. */
import { numbered } from '../../../base/text/format-numbers.js'
import { hashCode } from '../oracle/failure-code.js'
import type { Suite } from '../result.js'
import { type BaselineFile, type Entry, formatEntry, keyOf, replaceEntries } from './baseline-file.js'
import type { Baseline } from './baseline.js'
import { currentEdition } from './load-baseline.js'
import { mayCrash, observe, type ObservedRun, pass } from './observe.js'
import { isGone } from './obsolete-lines.js'

interface RecordedRun extends ObservedRun {
  readonly variant?: { readonly id: string } | undefined
  readonly outages?: readonly { readonly suite: Suite; readonly isPermanent: boolean }[] | undefined
}

export interface BaselineUpdate {
  readonly file: BaselineFile
  /** How many lines the file has, and how many have changed. */
  readonly summary: string
  /** The changes that a reviewer must know of, line by line. */
  readonly notes: readonly string[]
}

/** What the run has not tested keeps its line, and so does a flaky case, which may behave for several runs. */
export function updateBaseline(old: Baseline, run: RecordedRun): BaselineUpdate {
  const observed = observe(run)
  const suites = [...new Set(run.results.map(({ suite }) => suite!))]
  const header = suites.flatMap((suite): Entry[] => [
    { suite, kind: 'edition', name: '', value: `${currentEdition}` },
    ...(run.variant === undefined
      ? []
      : [{ suite, kind: 'variant' as const, name: '', value: run.variant.id }]),
  ])
  const before = new Map(old.file.entries.map((each) => [keyOf(each), each]))
  const entries = new Map([...before].filter(([, each]) => !isGone(each, old.file, observed, run)))
  const isLost = (suite: Suite) =>
    run.outages?.some((each) => each.suite === suite && each.isPermanent) === true ||
    [...observed.values()].some((each) => each.suite === suite && each.value === 'untested')
  const refused: Entry[] = []
  for (const now of [...header, ...observed.values()]) {
    const { suite, kind, name, value } = now
    const expected = old.expects(now)
    // The loss of a server may have any cause, so it can't excuse what an earlier run has tested.
    if (
      mayCrash(value) &&
      !mayCrash(expected) &&
      before.has(keyOf({ suite, kind: 'edition', name: '' })) &&
      isLost(suite)
    ) {
      if (value === 'fatal') refused.push(now)
      continue
    }
    const isKept = expected === 'flaky' ? value !== 'fatal' : value === 'untested' && mayCrash(expected)
    if (kind === 'problem') entries.delete(keyOf({ ...now, name: hashCode(name) }))
    if (!isKept) entries.set(keyOf(now), now)
  }
  const file = {
    ...replaceEntries(
      old.file,
      [...entries.values()].filter(({ value }) => value !== pass),
    ),
    withoutProblems: old.file.withoutProblems?.filter((suite) => !suites.includes(suite)) ?? [],
  }
  const added = file.entries.filter((each) => before.get(keyOf(each))?.value !== each.value)
  const removed = before.size + added.length - file.entries.length
  // A behaviour that is measured for the first time accepts nothing.
  const accepted = added.filter(
    (each) => each.kind !== 'edition' && (each.kind !== 'behaviour' || before.has(keyOf(each))),
  )
  const steady = file.entries.flatMap((each) =>
    each.value === 'flaky' ? describeSteady(each, observed, run) : [],
  )
  return {
    file,
    summary: `${numbered(file.entries.length, 'line')}, ${added.length} added, ${removed} removed`,
    notes: [
      ...list('newly accepted:', before.size === 0 ? [] : accepted.map(formatEntry)),
      ...list('not flaky in this run; if its race is fixed, delete the line:', steady),
      ...list(
        "not recorded, because the server was lost; add the line yourself if that is a bug of the server's:",
        refused.map(formatEntry),
      ),
    ],
  }
}

function describeSteady(
  line: Entry,
  observed: ReadonlyMap<string, Entry>,
  run: RecordedRun,
): readonly string[] {
  const isProbed = line.kind === 'probe' && run.results.some(({ suite }) => suite === line.suite)
  const value = observed.get(keyOf(line))?.value ?? (isProbed ? pass : undefined)
  if (value === pass) return [`${keyOf(line)} always passed`]
  return value === 'fail' || value === 'missing' ? [`${keyOf(line)} always failed`] : []
}

const list = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)]
