/** The liveness check of `zoospec conform peer --real`: polls until all given servers serve clients, and restarts those that exit or are stuck. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { ServerStatus } from '../../base/io/four-letter-words.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { epochOf } from '../../core/tree/zxid.js'
import { masked } from '../suite/oracle/failure-code.js'

/** Time limit for the processes to start on a busy machine. */
const startLimitMs = 120_000
/** Time limit for all servers to find the leader, once they run. */
const electionLimitMs = 120_000
/** Milliseconds until a server that doesn't serve is restarted. Ticks are long here, and a leader without a quorum may wait a whole one. */
const restartAfter = 30_000
/** How often one server may fail to start. */
const maxFailures = 3

/** Starts the servers that don't run and waits. Returns the violated rule if they don't serve. */
export async function untilServing(
  ensemble: ProxiedEnsemble,
  names = ensemble.names,
): Promise<BrokenRule | undefined> {
  const failures = new Map<number, number>()
  const startDeadline = performance.now() + startLimitMs
  for (const name of names) ensemble.server(name).start()
  // The election limit runs from when all servers first answer, or from the start deadline. Restarts wait for that too.
  let [allRunningAt, lastStartAt] = [startDeadline, performance.now()]
  for (; ; await sleep(100)) {
    for (const name of names) {
      const server = ensemble.server(name)
      if (server.isRunning) continue
      server.demandPorts()
      const failed = (failures.get(name) ?? 0) + 1
      failures.set(name, failed)
      if (failed > maxFailures) {
        // Each start prints the same.
        const lines = [...new Set(server.output.split('\n'))].join('\n')
        const printed = lines === '' ? '' : `: ${lines}`
        return {
          rule: 'BROADCAST-80',
          code: `exits-at-start ${masked(lines.split('\n')[0]!)}`,
          found: `server ${name} ends whenever it is started${printed}`,
        }
      }
      server.start()
    }
    const statuses = await Promise.all(names.map((name) => ensemble.status(name)))
    const notServing = findNotServing(names, statuses)
    if (notServing.length === 0) return undefined
    const now = performance.now()
    if (!statuses.includes(undefined)) allRunningAt = Math.min(allRunningAt, now)
    else if (now < startDeadline) lastStartAt = now
    if (now > allRunningAt + electionLimitMs) {
      const who =
        notServing.length === 1 ? `server ${notServing[0]} does` : `servers ${notServing.join(', ')} do`
      return {
        rule: 'BROADCAST-85',
        code: `does-not-serve ${notServing.length === 1 ? 'one' : 'several'}`,
        found: `${who} not serve clients, ${electionLimitMs / 1000} s after all were started`,
      }
    }
    if (now < lastStartAt + restartAfter) continue
    lastStartAt = now
    await Promise.all(notServing.map((name) => ensemble.server(name).kill()))
    for (const name of notServing) {
      ensemble.restarted.add(name)
      ensemble.server(name).start()
    }
  }
}

/** The servers without a leader, and leaders of an old epoch. */
function findNotServing(
  names: readonly number[],
  statuses: readonly (ServerStatus | undefined)[],
): readonly number[] {
  const leading = statuses.flatMap((status) => (status?.mode === 'leader' ? [epochOf(status.zxid)] : []))
  const newest = Math.max(...leading)
  return names.filter((_, at) => {
    const status = statuses[at]
    return status?.mode === undefined || (status.mode === 'leader' && epochOf(status.zxid) !== newest)
  })
}
