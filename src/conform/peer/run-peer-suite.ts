/** The test runner of `zoospec conform peer`: runs cases concurrently, each on its own server process. */
import { onOtherPorts } from '../io/retried-process.js'
import { resultOf, type RunOptions, runScriptedCases } from '../suite/scripted-cases.js'
import type { Result } from '../suite/result.js'
import type { PeerCase } from './peer-case.js'
import { Stage, type StageOptions } from './stage.js'

interface PeerSuiteOptions extends StageOptions, RunOptions {}

/** Results in the order of the cases. Throws `UnusableTarget` if the command starts no server that votes. */
export function runPeerSuite(
  cases: readonly PeerCase[],
  options: PeerSuiteOptions,
): Promise<readonly Result[]> {
  return runScriptedCases(cases, options, (each) => onOtherPorts(() => runPeerCase(each, options)))
}

async function runPeerCase(each: PeerCase, options: StageOptions): Promise<Result> {
  const stage = await Stage.set(each, options)
  return resultOf(each, () => stage.run(() => each.run(stage)), { transcript: stage.transcript.lines })
}
