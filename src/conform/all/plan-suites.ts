/** The plan of `zoospec conform --all`: the four suites for servers, each with its cases and a function that runs them. */
import { basename } from 'node:path'
import type { ConformanceClass } from '../../base/rules/rule-clauses.js'
import { allPeerCases } from '../peer/cases/index.js'
import { runPeerSuite } from '../peer/run-peer-suite.js'
import { listScenarioNames, readShippedScenarios, runUntilBroken } from '../real/io/scenario-files.js'
import type { Baseline } from '../suite/baseline/baseline.js'
import { classOfCase } from '../suite/case-class.js'
import { type Case, serverActionsOf, serversOf } from '../suite/case.js'
import { confirmCases } from '../suite/confirm-failures.js'
import { readCases } from '../suite/io/read-cases.js'
import { repeatCases } from '../suite/merge-repeats.js'
import type { Result, Suite } from '../suite/result.js'
import { planSpares, withLaunched } from '../suite/run/launch-target.js'
import { Interrupted } from '../suite/run/open-target.js'
import { runOnTarget, type TargetRun } from '../suite/run/run-on-target.js'
import type { Outage } from '../suite/run/supervisor.js'
import { type CaseSelection, combinationsFor, listKnownCases, selected } from '../suite/select-cases.js'
import type { Behaviours } from '../suite/target/behaviours.js'

const ensembleSize = 3
/** Suites mostly wait for timeouts and restarts. These numbers are for two cores. */
const spareTargets = { server: 1, ensemble: 2 }

/** A group of cases with servers of its own. A suite may have several. */
export interface CaseGroup {
  readonly suite: Suite
  readonly cases: readonly { readonly name: string }[]
  /** Rejects with `Interrupted` if the signal ends it early. */
  readonly run: (ended: (result: Result) => void, baseline: Baseline | undefined) => Promise<GroupOutcome>
}

interface GroupOutcome {
  readonly results: readonly Result[]
  readonly behaviours?: Behaviours
  readonly unconfirmed?: readonly string[] | undefined
  readonly outages?: readonly Outage[]
}

/** Plans the four suites, and drops those in which `--class`, `--only` and `--except` select no case. */
export function planSuites(
  run: TargetRun,
  flags: CaseSelection,
  peerOptions: Parameters<typeof runPeerSuite>[1],
): {
  planned: readonly CaseGroup[]
  omitted: readonly ConformanceClass[]
  listAll: (suite: Suite) => CaseGroup['cases']
} {
  const { command } = peerOptions
  const { signal, repeat = 1 } = run.options
  const scenarios = readShippedScenarios()
    .filter(({ scenario }) => scenario.processes.length === ensembleSize)
    .map((each) => ({ ...each, name: basename(each.file), rules: [] }))
  const cases = readCases()
  const [alone, inEnsemble] = [combinationsFor(flags, 1), combinationsFor(flags, ensembleSize)]
  const ofClients = [...cases, ...alone, ...inEnsemble]
  const ofPeers = [...allPeerCases, ...scenarios]
  const ofClass = [...ofClients, ...(flags.class === undefined ? ofPeers : [])]
  const chosen = new Set(selected(ofClass, flags))
  const isChosen = (each: Case | (typeof allPeerCases | typeof scenarios)[number]) => chosen.has(each)
  const stopIfAborted = (): void => {
    if (signal?.aborted === true) throw new Interrupted('interrupted', [])
  }

  const onServers = (suite: keyof typeof spareTargets, servers: number, own: readonly Case[]): CaseGroup => {
    const setup = { ...run, servers, cases: own }
    const spares = planSpares(setup, command, spareTargets[suite])
    return {
      suite,
      cases: own,
      run: (ended, baseline) =>
        withLaunched(setup, command, undefined, (main) =>
          runOnTarget(main, { ended, suite, baseline }, spares),
        ),
    }
  }
  const peerCases = allPeerCases.filter(isChosen)
  const runPeer: CaseGroup['run'] = async (ended, baseline) => {
    const runAll = (own: typeof allPeerCases, listener?: typeof ended) =>
      runPeerSuite(own, {
        ...peerOptions,
        ended: (result) => {
          stopIfAborted()
          listener?.(result)
        },
      })
    const results = await repeatCases(repeat, () => runAll(peerCases, ended))
    return confirmCases(peerCases, results, { ...run, suite: 'peer', baseline }, runAll)
  }
  const runReal: CaseGroup['run'] = async (ended) => {
    const results: Result[] = []
    for (const each of scenarios.filter(isChosen)) {
      const { result } = await runUntilBroken(each, repeat, {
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
    omitted,
    listAll: (suite) =>
      suite === 'peer' ? allPeerCases : suite === 'real' ? listScenarioNames() : listKnownCases(flags),
  }
}
