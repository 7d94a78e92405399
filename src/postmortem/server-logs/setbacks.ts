/** Finds rollbacks in a server's text log for the post-mortem: restarts with a lower zxid than it had logged before, which violate PROOF-38. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { counterOf } from '../../core/tree/zxid.js'
import type { Scanned } from '../files/scan-server.js'
import { later } from '../ranges.js'

/** A restart at which the server's last zxid fell from `had` to `has`. */
interface Regression {
  readonly name: string
  readonly had: Zxid
  readonly has: Zxid
  /** The newest log file that the start lacked. */
  readonly log: Zxid | undefined
  /** Whether only that file is lacking, which a crash may have left empty. */
  readonly mayBeEmpty: boolean
  /** Whether it then led, or followed a leader that had less too. */
  readonly isUnrepaired: boolean
  /** Whether it had served under another leader since it had that zxid. */
  readonly hadMovedOn: boolean
}

export const linesOf = ({ log }: Scanned) => log?.lines.toSorted((a, b) => a.time - b.time) ?? []

export function regressionsOf(server: Scanned): Regression[] {
  const lines = linesOf(server)
  const found: Regression[] = []
  let [stored, newestLogStart, isStarted, runsStandalone, hadMovedOn] = [0n, 0n, false, false, false]
  const observeZxid = (has: Zxid, at: number): void => {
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

/** Whether its tree stems from a start that passed over its newest snapshot, and so needed the logs at a zxid. */
export function fellBack(server: Scanned, zxid: Zxid): boolean {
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
