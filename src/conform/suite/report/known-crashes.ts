/** The crashes and freezes in a baseline: which ones it accepts, and how to order the cases so that they hide no others. */
import type { Case } from '../case.js'
import { isCrash, notReached } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import type { Part } from '../run-in-parts.js'
import { isProbe } from '../target/failed-probe.js'
import { featuresOf } from '../target/features-of.js'
import { type Feature, features } from '../target/target.js'
import { type EarlierResult, type EarlierRun, failuresOf } from './earlier-run.js'

export class KnownCrashes {
  /** Whether the server stayed down in a run of the baseline. */
  private readonly wasLost: boolean
  /** Whether it stayed down before the suite had tried all operations, and detected its behaviours. */
  readonly hasCutOffProbes: boolean
  /** The names of the cases and probes that crashed the server, or were running when it crashed. */
  private readonly suspects: ReadonlySet<string>

  constructor(private readonly runs: readonly EarlierRun[]) {
    const outages = runs.flatMap((run) => run.outages ?? [])
    const results = runs.flatMap((run) => run.results)
    this.wasLost = outages.some(({ isPermanent }) => isPermanent) || results.some(wasCutOff)
    const crashed = results.filter((each) => failuresOf(each).some(isCrash))
    this.suspects = new Set([...crashed.map(({ name }) => name), ...outages.flatMap(({ cases }) => cases)])
    this.hasCutOffProbes = this.wasLost && !runs.some(({ hasProbed }) => hasProbed)
  }

  /**
   * Whether an unchanged server can crash here, although the baseline doesn't blame this case.
   * @param earlier the case's results in the baseline
   */
  explains({ case: of }: Result, earlier: readonly EarlierResult[]): boolean {
    // Before edition 9, a crash that didn't recur was listed, but failed no case.
    if (of.name === unblamed)
      return this.runs.some(({ edition, outages = [] }) => edition < 9 && outages.length > 0)
    if (isProbe(of)) return this.hasCutOffProbes
    const hasCrashed = earlier.flatMap(failuresOf).some(isCrash)
    return (!hasCrashed && this.suspects.has(of.name)) || (earlier.length > 0 && earlier.every(wasCutOff))
  }

  /**
   * If the server stayed down, the cases that the baseline ran come first. Those that it never reached follow, because one of them
   * may be fatal too. The known fatal ones run last.
   */
  planParts(cases: readonly Case[], findEarlier: (each: Case) => readonly EarlierResult[]): readonly Part[] {
    if (!this.wasLost) return [{ cases }]
    const untried = findFatalFeatures([...this.suspects])
    const isFatal = (each: Case) =>
      this.suspects.has(each.name) || untried.some((feature) => featuresOf(each).has(feature))
    const others = cases.filter((each) => !isFatal(each))
    const isUnknown = (each: Case) => findEarlier(each).every(wasCutOff)
    return [
      { cases: others.filter((each) => !isUnknown(each)), untried },
      { cases: others.filter(isUnknown), untried },
      { cases: cases.filter(isFatal), isFatal: true },
    ].filter((part) => part.cases.length > 0)
  }
}

const unblamed = 'WIRE-44: the server keeps serving'

/** Whether a result is the crash that no case is blamed for. */
export const isUnblamed = ({ case: { name } }: Result): boolean => name === unblamed

/** The features whose probes are among these names of failed results. */
export const findFatalFeatures = (names: readonly string[]): readonly Feature[] =>
  (Object.keys(features) as Feature[]).filter((feature) =>
    names.includes(`WIRE-44: ${features[feature].split(', ')[0]!} is answered`),
  )

/** Whether a case was skipped because the server was down. */
const wasCutOff = ({ why = '' }: EarlierResult): boolean => why.startsWith(notReached('the server '))
