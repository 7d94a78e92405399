/** `zoospec conform --launch COMMAND --all`: runs all suites for servers, with one report. */
import { type CaseGroup, planSuites } from '../../conform/all/plan-suites.js'
import type { SuiteOutage } from '../../conform/suite/report/formats.js'
import type { BehavioursBySuite, Result } from '../../conform/suite/result.js'
import { severalAtOnce } from '../../conform/suite/run/index.js'
import { UnusableTarget } from '../../conform/suite/target/index.js'
import { syntax as peer } from '../conform-peer/conform-peer-syntax.js'
import { type Output, progress } from '../terminal/output.js'
import { baselineOf } from './baseline-argument.js'
import { failurePrinter, withCaseProgress } from './case-progress.js'
import type { ConformArguments } from './conform-arguments.js'
import { describeUnselected, refuseWrongSelection } from './only-argument.js'
import { printReport } from './write-report.js'

/** Suites mostly wait for timeouts and restarts. This number is for two cores. */
const suitesAtOnce = 2

export async function conformAll(parsed: ConformArguments, command: string, output: Output): Promise<number> {
  const { flags, waivers, options } = parsed
  const unusable = new AbortController()
  const signal = AbortSignal.any([unusable.signal, ...(options.signal === undefined ? [] : [options.signal])])
  const ofPeers = {
    command,
    tickTime: peer.flags['tick-time'].default!,
    replyTimeout: 1000 * flags['reply-timeout'],
    atOnce: Math.min(peer.flags['at-once'].default!, flags['at-once']),
  }
  const { planned, omitted, listAll } = refuseWrongSelection(() =>
    planSuites({ ...parsed, options: { ...options, signal } }, flags, ofPeers),
  )
  const suites = [...new Set(planned.map(({ suite }) => suite))]
  const baseline = baselineOf(
    flags,
    Object.fromEntries(planned.map(({ suite, cases }) => [suite, cases])),
    listAll,
  )
  const found = new Map<CaseGroup, readonly Result[]>(planned.map((group) => [group, []]))
  const count = () =>
    [...found]
      .map(([{ suite, cases }, own]) => `${suite} ${own.length}/${cases.length * flags.repeat}`)
      .join(', ')
  let behaviours: BehavioursBySuite = {}
  const outages: SuiteOutage[] = []
  const unconfirmed: string[] = []
  let isPartial = false

  const runPlanned = async (group: CaseGroup): Promise<void> => {
    const { suite, run: runCase } = group
    if (signal.aborted) return
    const printFailure = failurePrinter(output, flags, { ...parsed, suite, baseline })
    const ended = (result: Result): void => {
      found.set(group, [...found.get(group)!, result])
      printFailure(result)
      progress(output, count())
    }
    try {
      const outcome = await runCase(ended, baseline)
      found.set(group, outcome.results)
      unconfirmed.push(...(outcome.unconfirmed ?? []))
      for (const each of outcome.outages ?? []) outages.push({ ...each, suite })
      if (outcome.behaviours !== undefined) behaviours = { ...behaviours, [suite]: outcome.behaviours }
    } catch (error) {
      if (signal.aborted) return
      isPartial = true
      // A command that has served elsewhere can run the other suites.
      const hasServed = [...found.values()].some((own) => own.length > 0)
      if (!hasServed || !(error instanceof UnusableTarget)) unusable.abort()
      if (!(error instanceof UnusableTarget)) throw error
      progress(output, '')
      output.aside.write(`${suite}: ${error.message}\n`)
    }
  }

  const began = performance.now()
  await withCaseProgress(output, count, options.running, () =>
    severalAtOnce(planned, suitesAtOnce, runPlanned),
  )
  progress(output, '')
  const results = [...found].flatMap(([{ suite }, own]) => own.map((each) => ({ ...each, suite })))
  if (results.length === 0 && unusable.signal.aborted) return 2
  isPartial ||= signal.aborted
  if (isPartial) output.aside.write('the run ended early: the report covers the cases played so far\n')
  const seconds = (performance.now() - began) / 1000
  const run = { subject: command, target: { command, suites }, results, waivers, baseline, seconds }
  const selection = {
    args: parsed.args,
    unselected: describeUnselected(omitted, flags),
    without: flags.without,
    isOfEssential: parsed.isOfEssential,
  }
  return printReport({ ...run, ...selection, behaviours, outages, unconfirmed, isPartial }, flags, output)
}
