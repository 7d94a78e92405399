/** Prints the outcome of a run of `zoospec simulate`, and shrinks the schedule of a failed one. */
import type { Schedule } from '../../simulate/ensemble/fault.js'
import type { ProofResult } from '../../simulate/ensemble/oracle/proof-steps.js'
import type { Violation } from '../../simulate/ensemble/oracle/violation.js'
import type { RunResult } from '../../simulate/ensemble/run-schedule.js'
import { shrink } from '../../simulate/ensemble/shrink.js'
import type { WaitSummary } from '../../simulate/liveness/deadlines.js'
import type { LivenessResult } from '../../simulate/liveness/liveness.js'
import type { Output } from '../terminal/output.js'

/** The limit of runs for shrinking. */
const maxShrinking = 200

/** A run in one line, for people or as JSON. */
export function reportRun(
  { seed, faults }: Schedule,
  result: RunResult,
  isJson: boolean,
  output: Output,
  more: string,
): void {
  const { violation, time, commits, elections, answers, validated, unvalidated, expired, recovery, events } =
    result
  if (isJson) {
    const broken = violation === undefined ? null : { rule: violation.rule, message: violation.message }
    const line = { seed, faults: faults.length, time: Math.round(time), events, elections, commits, answers }
    const { reconfigurations, proof, liveness } = result
    const counts = { judgedReads: validated, unjudgedReads: unvalidated, expired, reconfigurations }
    const end = { recovery: Math.round(recovery), proof, liveness, violation: broken }
    return output.write(`${JSON.stringify({ ...line, ...counts, ...end })}\n`)
  }
  const verdict = violation === undefined ? 'no rule broken' : `${ruleOf(violation)} broken`
  const reads =
    unvalidated === 0 ? `${validated} reads checked` : `${validated} reads checked, ${unvalidated} not`
  output.write(
    `seed ${seed}: ${verdict}; ${faults.length} faults, ${elections} elections, ${commits} writes, ` +
      `${answers} answers, ${reads}, ${expired} sessions expired${more}\n`,
  )
  if (result.proof !== undefined) output.write(`  ${describeProof(result.proof)}\n`)
  if (result.liveness !== undefined)
    for (const line of describeLiveness(result.liveness)) output.write(`  ${line}\n`)
}

function describeLiveness(result: LivenessResult): readonly string[] {
  const { quorum, faults, probes, waits, hungSyncs, droppedConnections, failedLookups, reusedXids } = result
  const list = (names: readonly (string | number)[]) => names.join(', ') || 'none'
  const timed = (what: string, { count, longest }: WaitSummary) =>
    count === 0
      ? `no ${what}`
      : `${count} ${what} (longest wait: ${longest} ${longest === 1 ? 'tick' : 'ticks'})`
  return [
    `quorum: ${list(quorum)}; permanent faults: ${list(faults)}; probes: ${list(probes)}`,
    `exercised: ${hungSyncs} hung fsyncs, ${droppedConnections} dropped connections, ${failedLookups} failed look-ups, ${reusedXids} reused xids, socket buffers of ${result.socketBuffer} bytes`,
    `timed: ${timed('rounds of writes', waits.commit)}, ${timed('expiries', waits.expiry)}, ${timed('replies', waits.answer)}`,
    ...(result.unboundedMs > 0
      ? [`not timed: ${result.unboundedMs / 1000} s, for which BROADCAST-86 gives no bound`]
      : []),
  ]
}

function describeProof(result: ProofResult): string {
  const { steps, epochs, truncations, snapshots, reconfigs, departure, excluded } = result
  const changes = reconfigs === undefined ? '' : `, ${reconfigs} reconfigs`
  const followed = `within the proof: ${steps} steps, ${epochs} epochs, ${truncations} truncations, ${snapshots} snapshots${changes}`
  if (departure !== undefined) return `${followed}; then a step leaves it: ${departure}`
  return excluded === undefined
    ? followed
    : `${followed}; the rest is not compared: ${excluded}, which the proof excludes (PROOF-12)`
}

export const shortened = (schedule: Schedule, result: RunResult, output: Output) =>
  shrink(schedule, result, maxShrinking, (runs, faults) => {
    if (process.stderr.isTTY) output.aside.write(`\rshortening: run ${runs}, ${faults} faults `)
  })

export function ruleOf({ rule }: Violation): string {
  return rule === 'none' ? 'an internal error of the server' : rule
}
