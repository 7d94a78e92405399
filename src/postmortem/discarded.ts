/** Transactions that servers logged and the history lacks. That is regular for a minority; what a quorum had was probably acknowledged. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { newConfiguration } from '../core/tree/txn.js'
import { epochOf, makeZxid } from '../core/tree/zxid.js'
import { transactionAt } from './files/read-transactions.js'
import type { Scanned } from './files/scan-server.js'
import type { Reading } from './files/server-files.js'
import type { History } from './history.js'
import { byZxid, contains, later, merged, type Range } from './ranges.js'
import { inOrder } from './server-names.js'
import type { ServerEvent } from './server-logs/server-log.js'

export interface Discarded extends Range {
  /** The servers that had them in their logs. */
  readonly servers: readonly string[]
  /** The epoch that went on without them. */
  readonly epoch: number
  readonly isOnQuorum: boolean
}

/** The ids of the voters in a configuration's text; undefined if it has none, or weights decide. */
export function votersIn(text: string | undefined): readonly string[] | undefined {
  if (text === undefined || /^\s*group\./m.test(text)) return undefined
  const lines = [...text.matchAll(/^\s*server\.(\d+)\s*[=:](.*)$/gm)]
  return lines.length === 0
    ? undefined
    : lines.filter(([, , rest]) => !rest!.includes(':observer')).map(([, sid]) => sid!)
}

interface Evidence {
  readonly servers: readonly Scanned[]
  readonly history: History
  readonly events: readonly ServerEvent[]
  /** The text of the newest configuration, if a file has it. */
  readonly members: string | undefined
  readonly reading: Reading
}

export function discardedOf(evidence: Evidence): Discarded[] {
  const { history } = evidence
  const held = holdings(evidence).flatMap(({ name, first, last }) =>
    history.excludes(last) ? [{ name, first: later(first, history.upTo(last) + 1n), last }] : [],
  )
  // Each server's part ends somewhere else.
  const ends = [...new Set(held.map(({ last }) => last))].sort(byZxid)
  const found: Discarded[] = []
  for (const range of merged(held)) {
    let first = range.first
    for (const last of ends.filter((end) => contains(range, end))) {
      const servers = inOrder(held.filter((each) => contains(each, last)).map(({ name }) => name))
      const isOnQuorum =
        configurationsAt(last, servers, evidence)?.every((voters) => isMajority(servers, voters)) ?? false
      found.push({ first, last, servers, epoch: history.excludedBy(last)!, isOnQuorum })
      first = last + 1n
    }
  }
  return found
}

const isMajority = (servers: readonly string[], voters: readonly string[]): boolean =>
  2 * voters.filter((sid) => servers.includes(sid)).length > voters.length

/** What files have, and what leaders found on a learner before they had it cut its log. */
function holdings({ servers, events }: Evidence): (Range & { readonly name: string })[] {
  const inFiles = servers.flatMap(({ name, runs, dropped }) =>
    [...runs, ...dropped].map(({ first, last }) => ({ name, first, last })),
  )
  const reported = events.flatMap((event) =>
    event.kind === 'sync' && event.from !== undefined
      ? [{ name: event.server, first: makeZxid(epochOf(event.from), 1), last: event.from }]
      : [],
  )
  return [...inFiles, ...reported]
}

/** The voters that had to acknowledge a transaction (RECONFIGURATION-21); undefined if they aren't known. */
function configurationsAt(
  zxid: Zxid,
  holders: readonly string[],
  evidence: Evidence,
): (readonly string[])[] | undefined {
  const { servers, history, members, reading } = evidence
  const changesOf = (some: readonly Scanned[]) =>
    [
      ...new Set(
        some.flatMap(({ notables }) =>
          notables.filter(({ kind }) => kind === 'reconfig').map((each) => each.zxid),
        ),
      ),
    ].sort(byZxid)
  const version = BigInt(`0x${/^version=([\da-f]+)/m.exec(members ?? '')?.[1] ?? 0}`)
  const own = changesOf(servers.filter(({ name }) => holders.includes(name))).filter((at) => at <= zxid)
  const pending = own.filter((at) => history.excludes(at) && epochOf(at) === epochOf(zxid))
  const active = changesOf(servers).findLast((at) => at <= zxid && !history.excludes(at))
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  const votersAt = (at: Zxid) => {
    const transaction = transactionAt(at, runs, reading)
    return votersIn(Buffer.from((transaction && newConfiguration(transaction)) ?? []).toString())
  }
  const hasChangedSince = version > zxid || changesOf(servers).some((at) => !history.excludes(at))
  const unchanged = members === undefined ? servers.map(({ name }) => name) : votersIn(members)
  const all = [
    active !== undefined ? votersAt(active) : hasChangedSince ? undefined : unchanged,
    ...pending.map(votersAt),
  ]
  return all.every((voters) => voters !== undefined) ? all : undefined
}
