/** Starts a server or an ensemble, and runs cases and random programs on it. */
import { LaunchedTarget } from '../../conform/io/launched-target.js'
import { onOtherPorts } from '../../conform/io/retried-process.js'
import { StartupExitError, UnusableTarget } from '../../conform/io/unusable-target.js'
import { defaultReplyTimeout } from '../../conform/suite/ask-within.js'
import { symptomOf } from '../../conform/suite/causes.js'
import { levelOf } from '../../conform/suite/oracle/clauses.js'
import { isCrash, wayOf } from '../../conform/suite/oracle/deviation.js'
import { findUnblamedOutages } from '../../conform/suite/outage-results.js'
import { runRandomPrograms } from '../../conform/suite/random-programs.js'
import type { Behaviours } from '../../conform/suite/target/behaviours.js'
import { findingsOf, type Result } from '../../conform/suite/result.js'
import { type Part, runInParts } from '../../conform/suite/run-in-parts.js'
import { runSuite } from '../../conform/suite/run-suite.js'
import type { SpareTarget } from '../../conform/suite/target/target.js'
import { tripleRounds } from '../../conform/suite/combinations/combination-cases.js'
import { runCombinations } from '../../conform/suite/combinations/run-combinations.js'
import { connectWhenReady, disconnect } from '../../conform/suite/suite-sessions.js'
import type { Outage } from '../../conform/suite/target/outages.js'
import { excuseOf, violatedRules, waiverOf } from '../../conform/suite/verdict.js'
import { Interrupted, visitTarget } from '../../conform/suite/visit-target.js'
import { type Output, progress } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { type ConformArguments, targetKind } from './conform-arguments.js'
import { compared, type Run, type ReportFlags } from './write-report.js'

/**
 * Starts servers by the user's command, and stops them after the work.
 * @param output gets the progress of a slow start
 */
export async function withLaunched<T>(
  parsed: ConformArguments,
  command: string,
  output: Output | undefined,
  work: (launched: ConformArguments) => Promise<T>,
): Promise<T> {
  const target = await onOtherPorts(() => launchUntilServing(parsed, command, output))
  const withObserver: SpareTarget = async (other) => {
    const observed = await onOtherPorts(() => launchUntilServing(parsed, command, undefined, true))
    await other(observed.addresses, observed).finally(() => observed.remove())
  }
  const canObserve = parsed.servers > 1 && target.configure !== undefined
  try {
    return await work({
      ...parsed,
      addresses: target.addresses,
      options: { ...parsed.options, control: target, ...(canObserve && { withObserver }) },
    })
  } finally {
    await target.remove()
  }
}

async function launchUntilServing(
  parsed: ConformArguments,
  command: string,
  output: Output | undefined,
  hasObserver = false,
): Promise<LaunchedTarget> {
  const target = await LaunchedTarget.launch(command, parsed.servers, parsed.lines, hasObserver).catch(
    (error: Error) => {
      throw new StartupExitError(error.message)
    },
  )
  const { addresses } = target
  const { replyTimeout = defaultReplyTimeout, signal } = parsed.options
  try {
    for (const [at, address] of addresses.entries()) {
      const hasEnded = () => target.hasEnded(at + 1)
      const openSession = () => connectWhenReady(address, { hasEnded, replyTimeout, signal })
      const starting = () => `waiting until server ${at + 1} of ${addresses.length} creates sessions`
      const opened = output === undefined ? openSession() : withProgressLines(output, starting, openSession)
      const client = await opened.catch((error: Error) => {
        target.demandPorts()
        const why = hasEnded() ? 'the command ended' : `${error.message}\nIt printed`
        const message = `${why}: ${target.outputOf(at + 1) || 'nothing'}`
        throw hasEnded() ? new StartupExitError(message) : new UnusableTarget(message)
      })
      target.noteAnswer(at + 1)
      await disconnect(client)
    }
    return target
  } catch (error) {
    await target.remove()
    throw error
  }
}

export interface Listeners {
  readonly ended: (result: Result) => void
  /** Called with the number of random programs so far. */
  readonly programEnded?: (programs: number) => void
}

type Outcome = Pick<Run, 'target' | 'results' | 'repeats'> & {
  readonly behaviours: Behaviours
  readonly outages: readonly Outage[]
  readonly isPartial: boolean
}

export async function runOnTarget(
  parsed: ConformArguments,
  { ended, programEnded = () => {}, ...validating }: Listeners & Pick<Run, 'suite' | 'baseline'>,
  spares: readonly SpareTarget[] = [],
): Promise<Outcome> {
  const { addresses, cases, waivers, random } = parsed
  const isOfEssential = parsed.flags.class !== undefined
  const outages: Outage[] = []
  const onOutage = (outage: Outage): void => {
    // Ctrl-C ends the servers too.
    if (parsed.options.signal?.aborted !== true) outages.push(outage)
  }
  const measured = { behaviours: {}, notificationDelay: 0 }
  const options = { ...parsed.options, onOutage, measured }
  let known: Omit<Outcome, 'isPartial'> = { target: {}, behaviours: {}, outages, results: [] }
  /** The results of `--minutes`. */
  const further: Result[] = []
  try {
    const { baseline, suite = 'server' } = validating
    // A run that may become a baseline repeats the races, so that it has the failures which a later run meets by chance.
    const isRecording =
      parsed.flags.update || (baseline === undefined && (parsed.flags.quick || parsed.flags.repeat > 1))
    const raceRounds = isRecording ? 10 : 1
    const runPart = ({ cases: own, untried = [], isOneAtATime }: Part) => {
      const without = [...(options.without ?? []), ...untried]
      return runSuite(
        addresses,
        own,
        { ...options, without, raceRounds, ...(isOneAtATime && { atOnce: 1 }), ended },
        spares,
      )
    }
    const parts = baseline?.planParts(cases, suite) ?? [{ cases }]
    const { target, faults, results, repeats } = await runInParts(cases, parts, parsed.flags.repeat, runPart)
    const { minSessionTimeout, maxSessionTimeout } = target.settings
    known = {
      target: { minSessionTimeout, maxSessionTimeout, missing: [...target.missing] },
      behaviours: measured.behaviours,
      outages,
      results: [...faults, ...results],
      repeats: parsed.flags.repeat > 1 ? repeats : undefined,
    }
    if (random.milliseconds === 0) return { ...known, isPartial: false }
    const failures = known.results.filter(({ outcome }) => outcome === 'failed')
    // A random program has no line in a baseline. The search continues past what an expected failure of this run has shown.
    const expected = compared({ ...validating, waivers, isOfEssential, results: failures })
      .flatMap(findingsOf)
      .flatMap((each) =>
        each.baseline?.standing === 'known' || parsed.flags.update ? wayOf(each.deviation!) : [],
      )
    const isKnown = (program: Result) => {
      const result = compared({ suite, waivers, isOfEssential, results: [...failures, program] }).at(-1)!
      return findingsOf(result).every(
        (each) =>
          each.isOutsideClass === true ||
          [each.deviation!, ...(each.deviation!.symptoms ?? [])].some((found) =>
            expected.includes(wayOf(found)),
          ) ||
          waiverOf(each, waivers, violatedRules(each)) !== undefined,
      )
    }
    const hasCombinations = cases.some(({ combination }) => combination !== undefined)
    // Random programs and generated combinations each get half of `--minutes`.
    const milliseconds = random.milliseconds / (hasCombinations ? 2 : 1)
    const programs = {
      ...random,
      milliseconds,
      destructive: options.destructive,
      isKnown,
      ended: programEnded,
    }
    const earlierOutages = outages.length
    await visitTarget(addresses, options, async (visit) => {
      further.push(await runRandomPrograms(visit, programs))
      if (!hasCombinations) return
      await runCombinations(visit, tripleRounds(targetKind(parsed.flags, addresses.length), random.seed), {
        ...options,
        atOnce: parsed.flags['at-once'],
        milliseconds,
        ended: (result) => {
          if (options.signal?.aborted === true) return
          if (baseline !== undefined && result.deviation !== undefined && isKnown(result)) return
          further.push(result)
          ended(result)
        },
      })
    })
    // A program that fails in a known way leaves no result that could be blamed for its outage.
    const hasCrash = [...failures, ...further].some(({ deviation }) => deviation && isCrash(deviation))
    const unblamed = findUnblamedOutages(
      further,
      hasCrash ? [] : outages.slice(earlierOutages),
      addresses.length > 1,
    )
    return { ...known, results: [...known.results, ...further, ...unblamed], isPartial: false }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    return { ...known, results: [...known.results, ...further, ...error.results], isPartial: true }
  }
}

/** Prints failed cases to the standard error output as they occur, one line for each cause. With `--json` or `--update` it prints nothing. */
export function failurePrinter(
  output: Output,
  flags: ReportFlags & { readonly class?: string | undefined },
  run: Pick<Run, 'suite' | 'waivers' | 'baseline'>,
): (result: Result) => void {
  const printed = new Set<string>()
  return (ended) => {
    if (flags.json || flags.update || ended.deviation === undefined) return
    const result = compared({ ...run, isOfEssential: flags.class !== undefined, results: [ended] })[0]!
    const { case: of, deviation } = result
    if (
      deviation === undefined ||
      result.isOutsideClass === true ||
      excuseOf(result, run.waivers) !== undefined
    )
      return
    const cause = symptomOf(deviation)
    if (printed.has(cause)) return
    printed.add(cause)
    progress(output, '')
    output.aside.write(`${levelOf(result).toUpperCase()} ${of.name}: ${deviation.why}\n`)
  }
}
