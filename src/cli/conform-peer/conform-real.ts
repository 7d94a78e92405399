/** `zoospec conform peer --real N`: runs counterexamples of the checker on an ensemble of the user's servers. */
import { existsSync, readdirSync } from 'node:fs'
import { basename } from 'node:path'
import { readSpecEdition } from '../../base/io/read-rules.js'
import { allPeerCases } from '../../conform/peer/cases/index.js'
import type { ScenarioOutcome } from '../../conform/real/io/run-scenario.js'
import {
  listScenarioNames,
  readScenario,
  readShippedScenarios,
  runUntilBroken,
  type ScenarioFile,
} from '../../conform/real/io/scenario-files.js'
import { currentEdition } from '../../conform/suite/baseline/load-baseline.js'
import { findNotTested } from '../../conform/suite/report/not-tested.js'
import { exitCodeOf } from '../../conform/suite/report/report.js'
import { failUnlessWritten } from '../arguments/output-files.js'
import { formatSummary } from '../../conform/suite/report/terminal-report.js'
import type { Result } from '../../conform/suite/result.js'
import { failsRun, waiverOf } from '../../conform/suite/verdict.js'
import { followedJson, formatFollowed } from '../../simulate/on-servers/format-followed.js'
import { baselineOf } from '../conform/baseline-argument.js'
import { waiversOf } from '../conform/waivers-argument.js'
import { compared } from '../../conform/suite/report/build-report.js'
import { validateOrRecord, writeReportFiles } from '../conform/write-report.js'
import { type Output, progress } from '../terminal/output.js'
import { UsageError } from '../usage.js'
import type { PeerFlags } from './conform-peer-syntax.js'
import { formatChanges } from '../../conform/suite/report/format-changes.js'

/** @returns the exit code: 1 if the servers violate a rule that is neither waived nor known, else 0. Throws `UnusableTarget` if they can't be started */
export async function conformReal(servers: number, flags: PeerFlags, output: Output): Promise<number> {
  const { launch, tries, keep } = flags
  const scenarios = scenariosFor(servers, flags.scenario)
  if (keep !== undefined && existsSync(keep) && readdirSync(keep).length > 0)
    throw new UsageError(`--keep: ${keep} has files; expected an empty or a new directory`)
  const waivers = waiversOf(flags.waive)
  const named = scenarios.map(({ file }) => ({ name: basename(file) }))
  const validating = {
    suite: 'real' as const,
    waivers,
    baseline: baselineOf(flags, { real: named }, () => [...named, ...listScenarioNames()]),
  }
  const began = performance.now()
  const results: Result[] = []
  for (const each of scenarios) {
    const { scenario } = each
    const taken = (count: number) => progress(output, `${count} of ${scenario.steps.length} steps`)
    const { outcome, result: own } = await runUntilBroken(each, tries, { launch, taken, keep })
    const result = compared({ ...validating, results: [own] })[0]!
    results.push({ ...own, suite: 'real' })
    progress(output, '')
    const { name } = result.case
    if (flags.json) {
      const { sids, epochsAhead } = outcome
      const waived = result.deviation && waiverOf(result, waivers)
      const validated = {
        edition: currentEdition,
        specEdition: readSpecEdition(),
        waived,
        baseline: result.baseline,
        notTested: findNotTested(results),
      }
      const scenariosLeft = scenarios.length - results.length
      output.write(followedJson(scenario, outcome, { sids, epochsAhead, name, scenariosLeft, ...validated }))
    } else if (failsRun(result, waivers) || flags.scenario !== undefined || flags.details)
      printOutcome(each, outcome, result, output)
    else if (outcome.broken === null)
      output.write(
        `no violation: ${name}, of whose ${scenario.steps.length} steps the servers took ${outcome.matched}\n`,
      )
  }
  const seconds = (performance.now() - began) / 1000
  const report = validateOrRecord(
    {
      subject: launch,
      target: { command: launch },
      results,
      unselected: {
        classes: allPeerCases.map(() => 'Peer'),
        remedy: 'use conform peer without --real',
        isNarrowed: true,
      },
      seconds,
      ...validating,
    },
    flags,
    output,
  )
  const isWritten = writeReportFiles(report, flags, output)
  if (!flags.json)
    output.write(
      [...formatChanges(report, flags.details), formatSummary(report, output.look, flags.details)].join('\n'),
    )
  return failUnlessWritten(exitCodeOf(report), isWritten)
}

function scenariosFor(servers: number, file: string | undefined): ScenarioFile[] {
  if (file === undefined) return shippedScenarios(servers)
  const scenario = readScenario(file)
  const needed = scenario.processes.length
  if (needed === servers) return [{ file, scenario }]
  throw new UsageError(`${file} is a scenario of ${needed} servers; expected --real ${needed}`)
}

/** The scenarios that are run without `--scenario`. */
export function shippedScenarios(servers: number): ScenarioFile[] {
  const playable = readShippedScenarios()
  const found = playable.filter(({ scenario }) => scenario.processes.length === servers)
  if (found.length > 0) return found
  const sizes = [...new Set(playable.map(({ scenario }) => scenario.processes.length))].sort((a, b) => a - b)
  throw new UsageError(
    `docs/findings/ has no scenario for ${servers} servers; expected --real ${sizes.join(' or ')}, or --scenario FILE`,
  )
}

function printOutcome(
  { file, scenario }: ScenarioFile,
  outcome: ScenarioOutcome,
  { baseline }: Result,
  output: Output,
): void {
  const { sids, epochsAhead } = outcome
  const hasOwnIds = sids.some((sid, at) => sid !== at + 1)
  const ids = sids.map((sid, at) => `server ${at + 1} is ${sid}`).join(', ')
  const notes = [
    baseline === undefined ? file : `${file}: ${baseline.text}`,
    "the servers are real processes: their disk writes can't be observed, and count as taken",
    ...(hasOwnIds ? [`ids: ${ids}; the highest id wins a tied election`] : []),
    ...(epochsAhead === 0 ? [] : [`the servers' epochs are ${epochsAhead} higher than in the scenario`]),
  ]
  output.write(`${formatFollowed(scenario, outcome, output.look, { notes, end: 'a crash of all' })}\n`)
}
