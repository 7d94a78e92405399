/**
 * Decides the verdict of a run of the model checker, and the exit code for several runs. A variant is a user's change of the
 * spec's machines, and is checked in each model that uses them.
 *
 * The coverage's flag `exercised` says that the variant differed from the spec at least once.
 * `isExercised` is stricter: every part of the variant must have run, too.
 */
import { type CoverageSummary, coveredByAll } from '../coverage/coverage.js'
import { isExercised } from '../coverage/untested-parts.js'
import type { Counterexample } from '../model/counterexample.js'

/**
 * - `holds`: every state within the bounds was checked, without a violation.
 * - `not exercised`: the same, but the variant never behaved differently from the spec, or a part of it never ran.
 * - `found nothing`: random walks found no violation, which proves nothing.
 * - `violated`: there is a counterexample.
 * - `failed`: the model itself is faulty; for example, one of its functions throws.
 * - `unfinished`: the run stopped early, without a violation so far.
 */
export type Verdict = 'holds' | 'not exercised' | 'found nothing' | 'violated' | 'failed' | 'unfinished'

/** The verdict of an exploration. @param isExhausted whether every state was expanded */
export function verdictOf(
  violations: readonly Counterexample[],
  isExhausted: boolean,
  summary: CoverageSummary = { transitions: [] },
): Exclude<Verdict, 'found nothing'> {
  if (violations.length > 0) return ofViolations(violations)
  if (!isExhausted) return 'unfinished'
  return isExercised(summary) ? 'holds' : 'not exercised'
}

/** The verdicts of several models on one variant. A part that one of them leaves untested may be tested by another. */
export function jointVerdicts(
  results: readonly { readonly verdict: Verdict; readonly covered: CoverageSummary }[],
): readonly Verdict[] {
  const isTested = isExercised(coveredByAll(results.map(({ covered }) => covered)))
  return results.map(({ verdict, covered }) =>
    verdict === 'not exercised' && covered.exercised && isTested ? 'holds' : verdict,
  )
}

/** The verdict of random walks. @param isStopped whether they were interrupted */
export function verdictOfWalks(
  violations: readonly Counterexample[],
  isStopped: boolean,
): Exclude<Verdict, 'holds'> {
  if (violations.length === 0) return isStopped ? 'unfinished' : 'found nothing'
  return ofViolations(violations)
}

const ofViolations = (violations: readonly Counterexample[]): 'failed' | 'violated' =>
  violations.every(({ violation }) => violation.kind === 'error') ? 'failed' : 'violated'

/** Exit codes of the verdicts. */
const codes: Readonly<Record<Verdict, number>> = {
  violated: 1,
  failed: 2,
  'not exercised': 3,
  unfinished: 3,
  'found nothing': 0,
  holds: 0,
}

/**
 * The exit code for the verdicts of several models: 0 only if nothing is wrong and the variant was tested. A model's `not
 * exercised` is ignored if another model `holds`, and runs all the changed machines of the first.
 * @param changed for each verdict, the machines of its model that the variant changes
 */
export function exitCodeOf(
  verdicts: readonly Verdict[],
  changed: readonly (readonly string[])[] = [],
): number {
  const changedAt = (at: number) => changed[at] ?? []
  const isTestedElsewhere = (at: number): boolean =>
    verdicts.some(
      (verdict, other) => verdict === 'holds' && changedAt(at).every((id) => changedAt(other).includes(id)),
    )
  const wrong = verdicts
    .filter((verdict, at) => verdict !== 'not exercised' || !isTestedElsewhere(at))
    .map((verdict) => codes[verdict])
  return worstOf(wrong)
}

/** The most severe exit code, which is the smallest above 0. */
export function worstOf(codes: readonly number[]): number {
  const wrong = codes.filter((code) => code > 0)
  return wrong.length === 0 ? 0 : Math.min(...wrong)
}
