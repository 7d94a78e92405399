/** Finds rollbacks in a server's text log for the post-mortem: restarts with a lower zxid than it had logged before, which violate PROOF-38. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { counterOf } from '../../core/tree/zxid.js'
import type { ServerScan } from '../files/scan-server.js'
import { later } from '../ranges.js'

/** A restart at which the server's last zxid fell from `had` to `has`. */
interface Regression {
  readonly name: string
  readonly had: Zxid
  readonly has: Zxid
  /** The first zxid of the newest log file, if the restart didn't reach it. */
  readonly log: Zxid | undefined
  /** Whether only that file is lacking, which a crash may have left empty. */
  readonly mayBeEmpty: boolean
  /** Whether the writes stayed lost: the server then ran standalone, led, or followed a leader that lacked them too. */
  readonly isUnrepaired: boolean
  /** Whether the server had led or followed again between reaching `had` and the restart. */
  readonly hadMovedOn: boolean
}

export const linesOf = ({ log }: ServerScan) => log?.lines.toSorted((a, b) => a.time - b.time) ?? []

export function regressionsOf(server: ServerScan): Regression[] {
  const lines = linesOf(server)
  const found: Regression[] = []
  // `stored` is the newest zxid that was certainly on disk. `newestLogStart` names the newest log file, whose first record may
  // not have been written. Both are 0 if unknown. `isStarted`: the server has restarted since its zxid was last seen.
  let [stored, newestLogStart, isStarted, runsStandalone, hadMovedOn] = [0n, 0n, false, false, false]
  const observeZxid = (has: Zxid, at: number): void => {
    // A zxid with counter 0 marks the start of an epoch, and is no transaction that could be lost.
    const mayBeEmpty = has >= stored || (has > 0n && counterOf(stored) === 0n)
    const [had, log] = [later(stored, newestLogStart), newestLogStart > has ? newestLogStart : undefined]
    if (isStarted && (!mayBeEmpty || log !== undefined)) {
      const next = lines.slice(at).find(({ kind }) => kind === 'leads' || kind === 'sync')
      const isUnrepaired =
        runsStandalone || next?.kind === 'leads' || (next?.kind === 'sync' && (next.to ?? had) < had)
      found.push({ name: server.name, had, has, log, mayBeEmpty, isUnrepaired, hadMovedOn })
    }
    ;[stored, newestLogStart, isStarted, hadMovedOn] = [has, 0n, false, false]
  }
  for (const [at, line] of lines.entries()) {
    if (line.kind === 'start') [isStarted, runsStandalone] = [true, line.isStandalone === true]
    // TRUNC and SNAP may lower the zxid legitimately.
    if (line.kind === 'sync' && line.by !== 'DIFF') stored = newestLogStart = 0n
    if (line.kind === 'follows' || line.kind === 'leads') hadMovedOn = true
    if (line.kind === 'looking' && line.zxid !== undefined) observeZxid(later(line.zxid, 0n), at)
    if (line.kind !== 'new log') continue
    // A standalone server doesn't vote, so its first log shows what it started with.
    if (runsStandalone) observeZxid(line.zxid - 1n, at)
    ;[stored, newestLogStart, hadMovedOn] = [line.zxid - 1n, line.zxid, false]
  }
  return found
}

/** Whether the server once started from an older snapshot than its newest, and had to replay `zxid`. A later SNAP undoes that. */
export function fellBack(server: ServerScan, zxid: Zxid): boolean {
  let [taken, logged, isOlder] = [0n, 0n, false]
  for (const line of linesOf(server)) {
    if (line.kind === 'sync' && line.by !== 'DIFF') taken = 0n
    if (line.kind === 'sync' && line.by === 'SNAP') isOlder = false
    if (line.kind === 'takes snapshot') taken = later(taken, line.zxid)
    if (line.kind === 'new log') logged = line.zxid
    if (line.kind === 'reads snapshot') isOlder ||= line.zxid < taken && line.zxid < zxid && zxid <= logged
  }
  return isOlder
}
