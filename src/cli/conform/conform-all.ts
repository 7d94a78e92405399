/** `zoospec conform --launch COMMAND --all`: runs all suites for servers, with one report. */
import { basename } from 'node:path'
import { UnusableTarget } from '../../conform/io/unusable-target.js'
import { allPeerCases } from '../../conform/peer/cases/index.js'
import { runPeerSuite } from '../../conform/peer/run-peer-suite.js'
import { classOfCase } from '../../conform/suite/case-class.js'
import { type Case, serverActionsOf, serversOf } from '../../conform/suite/case.js'
import { readCases } from '../../conform/suite/io/read-cases.js'
import { severalAtOnce } from '../../conform/suite/scripted-cases.js'
import type { Baseline } from '../../conform/suite/baseline/baseline.js'
import type { Behaviours } from '../../conform/suite/target/behaviours.js'
import type { SuiteOutage, UnselectedCases } from '../../conform/suite/report/report.js'
import type { Result, Suite } from '../../conform/suite/result.js'
import type { Outage } from '../../conform/suite/target/outages.js'
import type { SpareTarget } from '../../conform/suite/target/target.js'
import { Interrupted } from '../../conform/suite/visit-target.js'
import { syntax as peer } from '../conform-peer/conform-peer-syntax.js'
import { runUntilBroken, shippedScenarios } from '../conform-peer/conform-real.js'
import { type Output, progress } from '../terminal/output.js'
import { withCaseProgress } from './case-progress.js'
import { baselineOf } from './baseline-argument.js'
import { combinationsFor, type ConformArguments, selected } from './conform-arguments.js'
import { describeUnselected } from './only-argument.js'
import { failurePrinter, runOnTarget, withLaunched } from './run-on-target.js'
import { printReport } from './write-report.js'
import { repeatCases } from '../../conform/suite/merge-repeats.js'

const ensembleSize = 3
/** Suites mostly wait for timeouts and restarts. These numbers are for two cores. */
const suitesAtOnce = 2
const spareTargets = { server: 1, ensemble: 2 }

/** A group of cases with servers of its own. A suite may have several. */
interface CaseGroup {
  readonly suite: Suite
  readonly cases: readonly { readonly name: string }[]
  /** Rejects with `Interrupted` if the signal ends it early. */
  readonly run: (ended: (result: Result) => void, baseline: Baseline | undefined) => Promise<Outcome>
}

interface Outcome {
  readonly results: readonly Result[]
  readonly behaviours?: Behaviours
  readonly outages?: readonly Outage[]
}

export async function conformAll(parsed: ConformArguments, command: string, output: Output): Promise<number> {
  const { flags, waivers, options } = parsed
  const unusable = new AbortController()
  const signal = AbortSignal.any([unusable.signal, ...(options.signal === undefined ? [] : [options.signal])])
  const { planned, unselected } = planSuites({ ...parsed, options: { ...options, signal } }, command, signal)
  const suites = [...new Set(planned.map(({ suite }) => suite))]
  const baseline = baselineOf(flags, Object.fromEntries(planned.map(({ suite, cases }) => [suite, cases])))
  const found = new Map<CaseGroup, readonly Result[]>(planned.map((group) => [group, []]))
  const count = () =>
    [...found]
      .map(([{ suite, cases }, own]) => `${suite} ${own.length}/${cases.length * flags.repeat}`)
      .join(', ')
  const behaviours: Partial<Record<Suite, Behaviours>> = {}
  const outages: SuiteOutage[] = []
  let isPartial = false

  const runPlanned = async (group: CaseGroup): Promise<void> => {
    const { suite, run: runCase } = group
    if (signal.aborted) return
    const printFailure = failurePrinter(output, flags, { suite, waivers, baseline })
    const ended = (result: Result): void => {
      found.set(group, [...found.get(group)!, result])
      printFailure(result)
      progress(output, count())
    }
    try {
      const outcome = await runCase(ended, baseline)
      found.set(group, outcome.results)
      for (const each of outcome.outages ?? []) outages.push({ ...each, suite })
      if (outcome.behaviours !== undefined) behaviours[suite] = outcome.behaviours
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
    unselected,
    without: flags.without,
    isOfEssential: flags.class !== undefined,
  }
  return printReport({ ...run, ...selection, behaviours, outages, isPartial }, flags, output)
}

/** Plans the four suites, and drops those in which `--class`, `--only` and `--except` select no case. */
function planSuites(
  parsed: ConformArguments,
  command: string,
  signal: AbortSignal,
): { planned: readonly CaseGroup[]; unselected: UnselectedCases } {
  const scenarios = shippedScenarios(ensembleSize).map((each) => ({
    ...each,
    name: basename(each.file),
    rules: [],
  }))
  const cases = readCases()
  const [alone, inEnsemble] = [combinationsFor(parsed.flags, 1), combinationsFor(parsed.flags, ensembleSize)]
  const ofClients = [...cases, ...alone, ...inEnsemble]
  const ofPeers = [...allPeerCases, ...scenarios]
  const ofClass = [...ofClients, ...(parsed.flags.class === undefined ? ofPeers : [])]
  const chosen = new Set(selected(ofClass, parsed.flags))
  const isChosen = (each: Case | (typeof allPeerCases | typeof scenarios)[number]) => chosen.has(each)
  const stopIfAborted = (): void => {
    if (signal.aborted) throw new Interrupted('interrupted', [])
  }

  const onServers = (suite: keyof typeof spareTargets, servers: number, own: readonly Case[]): CaseGroup => {
    const launch = <T>(work: (launched: ConformArguments) => Promise<T>) =>
      withLaunched({ ...parsed, servers, cases: own }, command, undefined, work)
    const spare: SpareTarget = (work) => launch(({ addresses, options }) => work(addresses, options.control!))
    const spares = Array.from({ length: spareTargets[suite] }, () => spare)
    return {
      suite,
      cases: own,
      run: (ended, baseline) => launch((main) => runOnTarget(main, { ended, suite, baseline }, spares)),
    }
  }
  const peerCases = allPeerCases.filter(isChosen)
  const runPeer: CaseGroup['run'] = async (ended) => ({
    results: await repeatCases(parsed.flags.repeat, () =>
      runPeerSuite(peerCases, {
        command,
        tickTime: peer.flags['tick-time'].default!,
        replyTimeout: 1000 * parsed.flags['reply-timeout'],
        atOnce: Math.min(peer.flags['at-once'].default!, parsed.flags['at-once']),
        ended: (result) => {
          stopIfAborted()
          ended(result)
        },
      }),
    ),
  })
  const runReal: CaseGroup['run'] = async (ended) => {
    const results: Result[] = []
    for (const each of scenarios.filter(isChosen)) {
      const { result } = await runUntilBroken(each, parsed.flags.repeat, {
        launch: command,
        taken: stopIfAborted,
      })
      stopIfAborted()
      results.push(result)
      ended(result)
    }
    return { results }
  }

  const ofServer = cases.filter((each) => isChosen(each) && serversOf(each) === 1)
  const ofEnsemble = cases.filter(
    (each) => isChosen(each) && (serversOf(each) > 1 || !serverActionsOf(each).includes('pause')),
  )
  const all: readonly CaseGroup[] = [
    onServers('server', 1, [...ofServer, ...alone.filter(isChosen)]),
    onServers('ensemble', ensembleSize, [...ofEnsemble, ...inEnsemble.filter(isChosen)]),
    { suite: 'peer', cases: peerCases, run: runPeer },
    { suite: 'real', cases: scenarios.filter(isChosen), run: runReal },
  ]
  const omitted = [
    ...cases.filter((each) => !isChosen(each)).map((each) => classOfCase(each)),
    ...ofPeers.filter((each) => !isChosen(each)).map(() => 'Peer' as const),
  ]
  return {
    planned: all.filter((group) => group.cases.length > 0),
    unselected: describeUnselected(omitted, parsed.flags),
  }
}
