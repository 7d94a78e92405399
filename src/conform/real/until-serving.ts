/** Waits until all reachable servers of an ensemble serve, and restarts those that have ended. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { ServerStatus } from '../../base/io/four-letter-words.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { epochOf } from '../../core/tree/zxid.js'
import { masked } from '../suite/oracle/failure-code.js'

/** Milliseconds in which processes start, on a machine that is busy with them. */
const starting = 120_000
/** Milliseconds in which they have to find a leader then, and all of them it. */
const electionLimitMs = 120_000
/**
 * Milliseconds after which one that runs, and doesn't serve, is killed and started: a tick is long here, and a leader that waits for its
 * quorum, or has lost it, may wait for as long.
 */
const restartAfter = 30_000
/** Starts that may fail. */
const failuresAtMost = 3

/** Starts the servers that don't run and waits. Returns the violated rule if they don't serve. */
export async function untilServing(
  ensemble: ProxiedEnsemble,
  names = ensemble.names,
): Promise<BrokenRule | undefined> {
  const failures = new Map<number, number>()
  const latest = performance.now() + starting
  for (const name of names) ensemble.server(name).start()
  /** When all of them ran, and when the last of them was started. */
  let [begun, changed] = [latest, performance.now()]
  for (; ; await sleep(100)) {
    for (const name of names) {
      const server = ensemble.server(name)
      if (server.isRunning) continue
      server.demandPorts()
      const failed = (failures.get(name) ?? 0) + 1
      failures.set(name, failed)
      if (failed > failuresAtMost) {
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
    const silent = silentOf(names, statuses)
    if (silent.length === 0) return undefined
    const now = performance.now()
    if (!statuses.includes(undefined)) begun = Math.min(begun, now)
    else if (now < latest) changed = now
    if (now > begun + electionLimitMs) {
      const who = silent.length === 1 ? `server ${silent[0]} does` : `servers ${silent.join(', ')} do`
      return {
        rule: 'BROADCAST-85',
        code: `does-not-serve ${silent.length === 1 ? 'one' : 'several'}`,
        found: `${who} not serve clients, ${electionLimitMs / 1000} s after all were started`,
      }
    }
    if (now < changed + restartAfter) continue
    changed = now
    await Promise.all(silent.map((name) => ensemble.server(name).kill()))
    for (const name of silent) {
      ensemble.restarted.add(name)
      ensemble.server(name).start()
    }
  }
}

/** The servers without a leader, and leaders of an old epoch. */
function silentOf(names: readonly number[], words: readonly (ServerStatus | undefined)[]): readonly number[] {
  const leading = words.flatMap((word) => (word?.mode === 'leader' ? [epochOf(word.zxid)] : []))
  const newest = Math.max(...leading)
  return names.filter((_, at) => {
    const word = words[at]
    return word?.mode === undefined || (word.mode === 'leader' && epochOf(word.zxid) !== newest)
  })
}
