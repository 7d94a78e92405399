/** The type of a test case of `zoospec conform peer`: a script for the other members of the ensemble, and the rules that it tests. */
import { type ScriptedCase, rulesOf } from '../suite/scripted-cases.js'
import type { Limit, Setup, Stage } from './stage.js'

export interface PeerCase extends ScriptedCase, Setup {
  /** Throws `DeviationError` if the server violates a rule. */
  readonly run: (stage: Stage) => Promise<void>
}

/** Cases of a file by their names, which begin with their rules. */
export function peerCases(
  file: string,
  runs: Readonly<Record<string, Script | CaseScript>>,
  servers = 3,
  setup: Partial<Setup> = {},
): readonly PeerCase[] {
  return Object.entries(runs).map(([name, run]) => ({
    name,
    rules: rulesOf(name),
    file: `src/conform/peer/cases/${file}`,
    servers,
    ...setup,
    ...(typeof run === 'function' ? { run } : run),
  }))
}

type Script = PeerCase['run']
type CaseScript = Pick<PeerCase, 'awaited' | 'run'>

/** A case that waits for one of the server's limits to pass. */
export const awaiting = (limit: Limit, run: Script): CaseScript => ({ awaited: [limit], run })
