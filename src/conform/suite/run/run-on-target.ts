/** All that `zoospec conform` does with one server or ensemble: the cases, and then the random programs of `--minutes`. */
import type { Baseline } from '../baseline/baseline.js'
import type { Case } from '../case.js'
import type { Result, Suite } from '../result.js'
import type { Behaviours } from '../target/behaviours.js'
import type { SpareTarget } from '../target/target.js'
import type { Waivers } from '../verdict.js'
import type { TargetSetup } from './launch-target.js'
import { Interrupted } from './open-target.js'
import { type RandomRun, runRandom } from './run-random.js'
import { runSuite } from './run-suite.js'
import type { Outage } from './supervisor.js'

export interface TargetRun extends TargetSetup, Pick<RandomRun, 'random'> {
  readonly isUpdating: boolean
  readonly isOfEssential: boolean
  readonly cases: readonly Case[]
  readonly waivers: Waivers
}

export interface Listeners {
  readonly ended: (result: Result) => void
  /** Called with the number of random programs so far. */
  readonly programEnded?: (programs: number) => void
}

interface TargetOutcome {
  /** Properties of the server, for the JSON report. */
  readonly target: Readonly<Record<string, unknown>>
  readonly results: readonly Result[]
  readonly repeats?: number | undefined
  readonly behaviours: Behaviours
  readonly unconfirmed?: readonly string[] | undefined
  readonly outages: readonly Outage[]
  readonly isPartial: boolean
}

export async function runOnTarget(
  run: TargetRun,
  {
    suite = 'server',
    baseline,
    ...listeners
  }: Listeners & { readonly suite?: Suite; readonly baseline?: Baseline | undefined },
  spares: readonly SpareTarget[] = [],
): Promise<TargetOutcome> {
  const outages: Outage[] = []
  const onOutage = (outage: Outage): void => {
    // Ctrl-C ends the servers too.
    if (run.options.signal?.aborted !== true) outages.push(outage)
  }
  const options = { ...run.options, onOutage }
  const criteria = { ...run, suite, baseline, without: options.without }
  const results: Result[] = []
  let known: Omit<TargetOutcome, 'isPartial'> = { target: {}, behaviours: {}, outages, results }
  try {
    const found = await runSuite(
      run.addresses,
      run.cases,
      { ...options, criteria, measuresLimits: true, ended: listeners.ended },
      spares,
    )
    const { minSessionTimeout, maxSessionTimeout } = found.target.settings
    results.push(...found.faults, ...found.results)
    known = {
      ...known,
      target: { minSessionTimeout, maxSessionTimeout, missing: [...found.target.missing] },
      behaviours: { ...found.measured!.behaviours },
      unconfirmed: found.unconfirmed,
      repeats: (options.repeat ?? 1) > 1 ? found.repeats : undefined,
    }
    if (run.random.milliseconds > 0)
      await runRandom(
        { ...criteria, ...listeners, options: { ...options, measured: found.measured! } },
        results,
      )
    return { ...known, isPartial: false }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    return { ...known, results: [...results, ...error.results], isPartial: true }
  }
}
