/** The type of a test case of `zoospec conform client`: a script that drives the client library and injects faults, and the rules it tests. */
import { type ScriptedCase, rulesOf } from '../suite/scripted-cases.js'
import type { ClientStage } from './client-stage.js'

export interface ClientCase extends ScriptedCase {
  /** Throws `DeviationError` if the client violates a rule. */
  readonly run: (stage: ClientStage) => Promise<void>
}

/** Cases of a file by their names, which begin with their rules. */
export function clientCases(
  file: string,
  runs: Readonly<Record<string, ClientCase['run']>>,
): readonly ClientCase[] {
  return Object.entries(runs).map(([name, run]) => ({
    name,
    rules: rulesOf(name),
    file: `src/conform/client/cases/${file}`,
    run,
  }))
}
