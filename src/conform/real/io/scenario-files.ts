/** Reads the files of scenarios, and runs one until it shows a violation. */
import { readdirSync } from 'node:fs'
import { join, relative } from 'node:path'
import { findRoot } from '../../../base/io/read-rules.js'
import { locateRequest, readCounterexampleFile } from '../../../check/io/counterexample-files.js'
import { spaceOf } from '../../../check/io/requested-space.js'
import type { Counterexample } from '../../../check/model/counterexample.js'
import { onOtherPorts } from '../../io/retried-process.js'
import type { Result } from '../../suite/result.js'
import { runScenario, type ScenarioOutcome } from './run-scenario.js'
import { scenarioResult } from './scenario-result.js'

export interface ScenarioFile {
  readonly file: string
  readonly scenario: Counterexample
}

/** The findings that real servers can follow, for any number of servers. */
export function readShippedScenarios(): readonly ScenarioFile[] {
  const root = findRoot()
  const folder = join(root, 'docs/findings')
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .map((path) => ({ file: relative(root, path), scenario: readScenario(path) }))
    .filter(({ scenario }) => isPlayable(scenario.request))
}

/** The names that a baseline may have: those of the files that zoospec ships. */
export const listScenarioNames = (): readonly { readonly name: string }[] =>
  ['docs/findings', 'docs/bugs']
    .flatMap((folder) => readdirSync(join(findRoot(), folder)))
    .map((name) => ({ name }))

/** Runs a scenario up to `tries` times. Returns the run that violates a rule, or else the one that matched the most steps. */
export async function runUntilBroken(
  { file, scenario }: ScenarioFile,
  tries: number,
  options: Parameters<typeof runScenario>[2],
): Promise<{ readonly outcome: ScenarioOutcome; readonly result: Result }> {
  const began = performance.now()
  const { plain } = await spaceOf(scenario.request)
  const run = () => onOtherPorts(() => runScenario(scenario, plain, options))
  let outcome = await run()
  for (let left = tries - 1; left > 0 && outcome.broken === null; left--) {
    const again = await run()
    const inAnyRun = (key: 'exited' | 'restarted') => [...new Set([...outcome[key], ...again[key]])]
    const chosen = again.broken !== null || again.matched > outcome.matched ? again : outcome
    outcome = { ...chosen, exited: inAnyRun('exited'), restarted: inAnyRun('restarted') }
  }
  return { outcome, result: scenarioResult(file, outcome, (performance.now() - began) / 1000) }
}

/** Real processes rarely reach the disks of `ensemble` scenarios without a variant, and `composed` ones need a slow disk. */
function isPlayable({ model, variant }: Counterexample['request']): boolean {
  return model === 'broadcast' || (model === 'ensemble' && variant !== undefined)
}

/** Reads a scenario, and resolves the files that it names from the working directory or zoospec's own folder. */
export function readScenario(file: string): Counterexample {
  const read = readCounterexampleFile(file)
  return { ...read, request: locateRequest(read.request, ['.', findRoot()]) }
}
