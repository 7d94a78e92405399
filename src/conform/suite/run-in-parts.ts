/** Runs the suite several times on one server: to keep known crashes for the end, and for `--repeat`. */
import { UnusableTarget } from '../io/unusable-target.js'
import { isValid } from './case-order.js'
import type { Case } from './case.js'
import { mergeRepeats } from './merge-repeats.js'
import { lostServer } from './outage-results.js'
import { type Result, skipped } from './result.js'
import type { SuiteRun } from './run-suite.js'
import { isProbe } from './target/failed-probe.js'
import { outage } from './target/target-servers.js'
import type { Feature } from './target/target.js'
import { Interrupted } from './visit-target.js'
import { interrupted, notReached } from './skip.js'

/** Cases that run together. */
export interface Part {
  readonly cases: readonly Case[]
  /** Features that the suite must not try yet, because that is known to stop the server. */
  readonly untried?: readonly Feature[]
  /** Whether the cases run one at a time, so that a crash can be attributed. */
  readonly isOneAtATime?: boolean
  /** Whether a crash is expected. Then all its cases are suspects for one that no single case is blamed for. */
  readonly mayCrash?: boolean
}

/**
 * Runs each part `repeats` times, until the server is lost. Throws like `runSuite`.
 * @returns the merged results in the order of `cases`, and how often the first part has run
 */
export async function runInParts(
  cases: readonly Case[],
  parts: readonly Part[],
  repeats: number,
  runPart: (part: Part) => Promise<SuiteRun>,
): Promise<SuiteRun & { readonly repeats: number }> {
  const byPart: SuiteRun[][] = []
  let last: SuiteRun | undefined
  const merge = () => joinParts(cases, byPart.map(mergeRuns))
  try {
    for (const part of repeats === 1 ? parts : parts.flatMap(splitOffUnusual)) {
      const runs = last?.lost === undefined ? [] : [skipPart(part, last)]
      byPart.push(runs)
      while (runs.length < repeats && last?.lost === undefined) {
        last = await runOrLose(part, last, runPart)
        runs.push(part.mayCrash === true ? suspect(part, last) : last)
      }
    }
    return { ...merge(), lost: last!.lost, repeats: byPart[0]!.length }
  } catch (error) {
    if (!(error instanceof Interrupted) || last === undefined) throw error
    const isCase = (each: Result) => !isProbe(each.case)
    const faults = error.results.filter((each) => !isCase(each))
    byPart.at(-1)!.push({ target: last.target, faults, results: error.results.filter(isCase) })
    const merged = merge()
    throw new Interrupted(error.message, [...merged.faults, ...merged.results])
  }
}

const mergeRuns = (runs: readonly SuiteRun[]): SuiteRun => ({
  ...runs[0]!,
  faults: mergeRepeats(runs.map(({ faults }) => faults)),
  results: mergeRepeats(runs.map(({ results }) => results)),
})

const suspect = ({ cases }: Part, run: SuiteRun): SuiteRun => ({
  ...run,
  faults: run.faults.map((each) => (each.suspects === undefined ? each : { ...each, suspects: cases })),
})

/** Unusual requests are the most likely to stop a server, so they wait until all repeats of the other cases have ended. */
function splitOffUnusual(part: Part): readonly Part[] {
  const isUnusual = (each: Case) => !isValid(each)
  return [part.cases.filter((each) => !isUnusual(each)), part.cases.filter(isUnusual)]
    .filter((cases) => cases.length > 0)
    .map((cases) => ({ ...part, cases }))
}

/** A server that was reachable for an earlier part, and isn't now, has crashed in between. */
async function runOrLose(
  part: Part,
  previous: SuiteRun | undefined,
  runPart: (part: Part) => Promise<SuiteRun>,
): Promise<SuiteRun> {
  try {
    return await runPart(part)
  } catch (error) {
    if (!(error instanceof UnusableTarget) || previous === undefined) throw error
    const lost = { ...outage('down', true), cases: [] }
    return { ...skipPart(part, { ...previous, lost }), faults: [lostServer(lost)] }
  }
}

function skipPart({ cases }: Part, { target, lost }: SuiteRun): SuiteRun {
  const why = notReached(`the server ${lost!.text}`)
  return { target, lost, faults: [], results: cases.map((each) => skipped(each, why)) }
}

/** Each part repeats the probes, so a failed one is kept only once, as the first part has found it. */
function joinParts(cases: readonly Case[], runs: readonly SuiteRun[]): SuiteRun {
  if (runs.length === 1 && runs[0]!.results.length === cases.length) return runs[0]!
  const results = new Map(runs.flatMap((run) => run.results).map((each) => [each.case.name, each]))
  const faults = new Map(
    runs
      .toReversed()
      .flatMap((run) => run.faults)
      .map((each) => [each.case.name, each]),
  )
  return {
    ...runs[0]!,
    faults: [...faults.values()],
    results: cases.map((each) => results.get(each.name) ?? skipped(each, interrupted)),
  }
}
