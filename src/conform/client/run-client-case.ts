/** Runs one case of `zoospec conform client` in a new fixture (`ClientStage`), and passes the recorded history to the test oracle. */
import { DeviationError } from '../suite/oracle/deviation.js'
import { resultOf, SkippedCase } from '../suite/scripted-cases.js'
import { type Result, skipped } from '../suite/result.js'
import type { ClientCase } from './client-case.js'
import { ClientStage, type ClientStageOptions } from './client-stage.js'
import { fireWatches } from './fire-watches.js'
import { findFatal, validate, type OracleVerdict } from './oracle/validate-run.js'
import { sessionTimeout } from './server-values.js'
import { clipped, shortened } from './transcript.js'
import { unsuitable } from '../suite/skip.js'

export interface ClientCaseOutcome {
  /** The result without the oracle's findings. The caller adds those, because which of them count depends on the other cases. */
  readonly result: Result
  /** The oracle's findings. Undefined if the case was skipped, or if a fatal finding is already the result. */
  readonly verdict?: OracleVerdict
  readonly strayLine: string | undefined
}

/** Milliseconds. If the suite stalls for longer, a client may react as if the server had fallen silent. */
const maxStall = 1000
/** After this many silent milliseconds a client disconnects, which can look like the reaction that a case expects. */
const silence = (2 / 3) * sessionTimeout
const tries = 3

export const suiteStalled = unsuitable('the suite itself stalled; run it on a less busy machine')

/** A case in which the suite has stalled is run again. If it stalls each time, it has no verdict. */
export async function runClientCase(
  each: ClientCase,
  options: ClientStageOptions,
): Promise<ClientCaseOutcome> {
  for (let tried = 1; ; tried++) {
    const stage = new ClientStage(options)
    let [stall, hasLeft] = [0, false]
    const outcome = await runOnce(each, stage).finally(() => {
      hasLeft = stage.connections.some(({ isLeftByClient }) => isLeftByClient)
      stall = stage.finishMeasuring()
      return stage.clear()
    })
    const { result, verdict, strayLine } = outcome
    // The oracle's findings don't depend on timing, so they count despite a stall.
    if (result.outcome === 'failed' ? verdict === undefined : verdict?.findings.length) return outcome
    // A pass tolerates a longer stall, unless the client disconnected: calls and events lost with the connection can hide a
    // mistake.
    if (stall < (result.outcome === 'passed' && !hasLeft ? silence : maxStall)) return outcome
    if (tried < tries) continue
    return result.outcome === 'skipped' ? outcome : { result: skipped(result.case, suiteStalled), strayLine }
  }
}

async function runOnce(each: ClientCase, stage: ClientStage): Promise<ClientCaseOutcome> {
  let verdict: OracleVerdict | undefined
  const run = async (): Promise<void> => {
    let deviation: DeviationError | undefined
    try {
      await each.run(stage)
      await fireWatches(stage)
    } catch (error) {
      if (!(error instanceof DeviationError)) throw error
      deviation = error
    }
    const history = stage.history()
    const fatal = findFatal(history)
    if (fatal !== undefined) throw new DeviationError(fatal.rule, fatal.code!, fatal.why, fatal.allowed)
    verdict = validate(history, deviation === undefined)
    if (deviation ?? verdict.findings[0]) stage.skipIfGarbled()
    // The case has waited for a client that was free to stop.
    if (deviation?.rule === 'CLIENT-66' && history.isTimedOutByFault && verdict.findings.length === 0)
      throw new SkippedCase('the client has ended its session by its own clock (CLIENT-85)')
    if (deviation !== undefined) throw deviation
  }
  const result = await resultOf(each, run, { transcript: [], choices: stage.choices })
  if (result.outcome === 'skipped') return { result, strayLine: stage.strayLine }
  const printed = stage.adapter.output.split('\n').filter(Boolean).slice(-3)
  const transcript = [...shortened(stage.lines), ...printed.map((line) => `stderr: ${clipped(line)}`)]
  return { result: { ...result, transcript }, ...(verdict && { verdict }), strayLine: stage.strayLine }
}
