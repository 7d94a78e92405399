/** Indirect evidence for the post-mortem on whether a transaction was committed, if fewer than a quorum of servers (its `holders`) have it. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { Transaction } from '../core/tree/txn.js'
import { counterOf, epochOf, formatHex } from '../core/tree/zxid.js'
import { segmentsOf, transactionsOf } from './files/read-transactions.js'
import { allRuns, type ServerScan } from './files/scan-server.js'
import type { ReadOptions } from './files/server-files.js'
import { settingIn } from './members.js'
import { contains, type Range } from './ranges.js'
import type { ServerEvent } from './server-logs/server-log.js'

/** Milliseconds by which the clocks of two servers may differ. */
export const skew = 2000
/** Milliseconds, as in Apache's sample of zoo.cfg. */
const usualSyncLimit = 10_000

function* transactionsIn(range: Range, holders: readonly ServerScan[], options: ReadOptions) {
  for (const segment of segmentsOf(range, holders.flatMap(allRuns))) yield* transactionsOf(segment, options)
}

/**
 * The sign that the first transactions of a range were committed; undefined if there is none.
 * @param isAlsoLacking whether a later transaction is missing from the others too
 */
export function signOfCommit(
  range: Range,
  holders: readonly ServerScan[],
  isAlsoLacking: (zxid: Zxid) => boolean,
  options: ReadOptions,
): string | undefined {
  for (const server of holders) {
    const snapshots = [...server.snapshotFiles, ...server.droppedSnapshots].map(({ zxid }) => zxid)
    const ends = [...snapshots, ...allRuns(server).map(({ last }) => last)]
    // BROADCAST-58: a serving server's snapshot has only committed writes. Apache also takes one when it is elected, but then
    // logs nothing more of that epoch. So a later zxid of the same epoch shows that the server was serving.
    const served = snapshots.find(
      (zxid) => contains(range, zxid) && ends.some((end) => end > zxid && epochOf(end) === epochOf(zxid)),
    )
    if (served !== undefined)
      return `server ${server.name} took the snapshot ${formatHex(served)} while it served`
    // PROOF-35: an epoch's transactions follow a committed history.
    const next = server.runs.find((_, at) => server.runs[at - 1]?.last === range.last)
    const isContinued =
      next !== undefined &&
      counterOf(next.first) === 1n &&
      !snapshots.some((zxid) => zxid > range.last && zxid < next.first)
    if (isContinued && next.first > range.last && isAlsoLacking(next.first))
      return `server ${server.name} continued from them in epoch ${epochOf(next.first)}`
  }
  return usedSession(range, holders, options)
}

/**
 * Whether proposals continued for more than `syncLimit` after the range's first. That implies a commit: a leader drops followers
 * that don't acknowledge within that time, and would have lost its quorum.
 */
export function outlastsSyncLimit(range: Range, holder: ServerScan, options: ReadOptions): boolean {
  const setting = (key: string) => Number(settingIn(holder.configuration, key))
  const limit = setting('syncLimit') * setting('tickTime') || usualSyncLimit
  const first = timeOf(range, [holder], options) ?? Infinity
  return holder.runs.some((run) => contains(range, run.last) && run.lastTime > first + limit)
}

/**
 * A session that was used proves that its creation was committed, because its client waits for that. The exception is a local
 * session that is upgraded to a global one (SESSION-96).
 */
function usedSession(range: Range, holders: readonly ServerScan[], options: ReadOptions): string | undefined {
  const created = new Set<bigint>()
  let next = range.first
  for (const { header, txn } of transactionsIn(range, holders, options)) {
    // An unreadable record may be the request that made a session global.
    if (header.zxid !== next) created.clear()
    next = header.zxid + 1n
    if (txn.op === 'createSession') created.add(header.clientId)
    else if (created.delete(header.clientId) && !mayUpgrade(txn))
      return `the session ${formatHex(header.clientId)} was created and then used`
  }
  return undefined
}

/** Whether a transaction proves nothing: it may be the ephemeral create of an upgrade, even a failed one, or an expiry. */
const mayUpgrade = (txn: Transaction['txn']): boolean =>
  txn.op === 'multi'
    ? txn.txns.some(mayUpgrade)
    : txn.op === 'error' || txn.op === 'closeSession' || ('ephemeral' in txn && txn.ephemeral)

/**
 * The servers whose own logs show that they never had a proposal. Each role in which one can have got it must end without a restart,
 * because a stopped server's folder can be changed.
 * @param time when the proposal was made
 */
export function provenWithout(zxid: Zxid, time: number, events: readonly ServerEvent[]): string[] {
  const epoch = epochOf(zxid)
  const has = (last: Zxid) => last >= zxid && epochOf(last) === epoch
  const replaced = events.find((event) => event.kind === 'leads' && event.epoch > epoch)?.time ?? Infinity
  const isWithout = (own: readonly ServerEvent[]): boolean => {
    if (!own.some((event) => event.time < time) || own.some(({ isUndated }) => isUndated === true))
      return false
    // `mayHave`: the server has had a leader since its last vote, so it may have the proposal. A vote shows its last zxid, and
    // settles that. A restart, TRUNC or SNAP before that vote may destroy the evidence.
    let [mayHave, hasMovedOn] = [own[0]!.kind !== 'start', false]
    for (const event of own) {
      const { kind } = event
      const joins = kind === 'follows' || kind === 'leads'
      if (event.time < time - skew) {
        if (kind === 'start' || kind === 'looking') mayHave = false
      } else if (kind === 'looking' && event.zxid !== undefined) {
        if (has(event.zxid)) return false
        mayHave = false
      } else if (kind === 'sync' && event.by !== 'DIFF') {
        if (event.from === undefined ? mayHave : has(event.from)) return false
      } else if (kind === 'start' && mayHave) return false
      else if (joins && event.time >= replaced && event.time > time) return true
      hasMovedOn ||= joins && event.time > time
      mayHave ||= joins || kind === 'sync'
    }
    return hasMovedOn
  }
  const names = [...new Set(events.map(({ server }) => server))]
  return names.filter((name) => isWithout(events.filter(({ server }) => server === name)))
}

/** The time of the first transaction of a range; undefined if no log has it. */
export function timeOf(
  range: Range,
  holders: readonly ServerScan[],
  options: ReadOptions,
): number | undefined {
  for (const { header } of transactionsIn(range, holders, options)) return header.time
  return undefined
}

/** The vote with which the leader of an epoch, or of the next one, was elected. It shows where the history before ends. */
export function winningVote(epoch: number, events: readonly ServerEvent[]) {
  const leads = events.find((event) => event.kind === 'leads' && event.epoch >= epoch)
  const votes = events.filter((event) => event.kind === 'looking')
  return votes.findLast(({ server, time }) => server === leads?.server && time <= leads.time)
}
