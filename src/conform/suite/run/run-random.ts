/** `--minutes`: runs random programs and further combinations, past the failures that are already known. */
import { tripleChunks } from '../combinations/combination-cases.js'
import { isCrash, wayOf } from '../oracle/deviation.js'
import { findUnblamedOutages } from '../outage-results.js'
import { runRandomPrograms } from '../random-programs.js'
import { compared, type Criteria } from '../report/build-report.js'
import { findingsOf, type Result } from '../result.js'
import type { Address } from '../target/target.js'
import { violatedRules, waiverOf } from '../verdict.js'
import { openTarget } from './open-target.js'
import type { SuiteOptions } from './options.js'
import { runCombinations } from './run-combinations.js'
import { runBatch, runCase } from './run-suite.js'
import type { Outage } from './supervisor.js'

export interface RandomRun extends Criteria {
  readonly addresses: readonly Address[]
  readonly options: SuiteOptions
  /** Duration of random programs; 0 runs none. */
  readonly random: { readonly seed: number; readonly milliseconds: number }
  readonly ended: (result: Result) => void
  readonly programEnded?: (programs: number) => void
}

/** @param results those of the cases. It appends its own as they occur, so that an interruption loses none */
export async function runRandom(run: RandomRun, results: Result[]): Promise<void> {
  const { addresses, options, random, baseline } = run
  const earlier = results.length
  const failures = results.filter(({ outcome }) => outcome === 'failed')
  const isKnown = recognizeKnown(run, failures)
  const hasCombinations = results.some((each) => each.case.combination !== undefined)
  // Random programs and generated combinations each get half of the time.
  const milliseconds = random.milliseconds / (hasCombinations ? 2 : 1)
  const outages: Outage[] = []
  const onOutage = (outage: Outage): void => {
    outages.push(outage)
    options.onOutage?.(outage)
  }
  await using target = await openTarget(addresses, { ...options, onOutage })
  await target.unlessInterrupted(target.probe('all'))
  const programs = runRandomPrograms(
    { target: target.detected, run: (each) => runCase(each, target) },
    {
      ...random,
      milliseconds,
      destructive: options.destructive,
      isKnown,
      ended: (count) => run.programEnded?.(count),
    },
  )
  results.push(await target.unlessInterrupted(programs))
  const ended = (result: Result): void => {
    if (options.signal?.aborted === true) return
    if (baseline !== undefined && result.deviation !== undefined && isKnown(result)) return
    results.push(result)
    run.ended(result)
  }
  const kind = { isEnsemble: addresses.length > 1, isConfigurable: options.control?.configure !== undefined }
  if (hasCombinations)
    await target.unlessInterrupted(
      runCombinations(tripleChunks(kind, random.seed), target, { runCase, runBatch, ended, milliseconds }),
    )
  // A program that fails in a known way leaves no result that could be blamed for its outage.
  const hasCrash = results.some(({ deviation }) => deviation && isCrash(deviation))
  results.push(...findUnblamedOutages(results.slice(earlier), hasCrash ? [] : outages, kind.isEnsemble))
}

/** A random program has no line in a baseline. The search continues past the problems that it lists, or that an expected failure of this run has shown. */
function recognizeKnown(run: RandomRun, failures: readonly Result[]): (program: Result) => boolean {
  const expected = compared({ ...run, results: failures })
    .flatMap(findingsOf)
    .flatMap((each) => (each.baseline?.standing === 'known' || run.isUpdating ? wayOf(each.deviation!) : []))
  return (program) => {
    const result = compared({ ...run, baseline: undefined, results: [...failures, program] }).at(-1)!
    return findingsOf(result).every(
      (each) =>
        each.isOutsideClass === true ||
        run.baseline?.listsProblem(each.suite!, each.deviation!) === true ||
        [each.deviation!, ...(each.deviation!.symptoms ?? [])].some((found) =>
          expected.includes(wayOf(found)),
        ) ||
        waiverOf(each, run.waivers, violatedRules(each)) !== undefined,
    )
  }
}
