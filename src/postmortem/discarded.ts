/** Transactions that servers logged and the history lacks. That is regular for proposals, and a loss for what was committed. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { firstDropped } from '../server/storage/names.js'
import { newConfiguration } from '../core/tree/txn.js'
import { epochOf, makeZxid } from '../core/tree/zxid.js'
import { provenWithout, signOfCommit, timeOf } from './commit-evidence.js'
import { transactionAt } from './files/read-transactions.js'
import type { Run, Scanned } from './files/scan-server.js'
import type { Reading } from './files/server-files.js'
import type { History } from './history.js'
import { differentLists, isMajority, votersIn } from './members.js'
import { ranStandalone } from './operator-acts.js'
import { byZxid, contains, earlier, later, merged, type Range } from './ranges.js'
import { inOrder } from './server-names.js'
import type { ServerEvent } from './server-logs/server-log.js'

export interface Discarded extends Range {
  /** The servers that had them in their logs. */
  readonly servers: readonly string[]
  /** The epoch that went on without them. */
  readonly epoch: number
  readonly isOnQuorum: boolean
  /** What else shows that they were committed. */
  readonly sign?: string
  /** Whether the other servers' own logs prove that no quorum had them. */
  readonly isDead?: boolean
}

export const wasCommitted = ({ isOnQuorum, sign }: Discarded): boolean => isOnQuorum || sign !== undefined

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
  // A server that has a transaction has had all before it (PROOF-36).
  const excluded = holdings(evidence)
    .filter(({ last }) => history.excludes(last))
    .map(({ name, last }) => ({
      name,
      first: later(makeZxid(epochOf(last), 1), history.upTo(last) + 1n),
      last,
    }))
  const held = evidence.servers.flatMap(({ name }) =>
    merged(excluded.filter((each) => each.name === name)).map((range) => ({ ...range, name })),
  )
  // Each server's part ends somewhere else.
  const ends = [...new Set(held.map(({ last }) => last))].sort(byZxid)
  const lists = differentLists(evidence.servers)
  const found: Discarded[] = []
  for (const range of merged(held)) {
    let first = range.first
    for (const last of ends.filter((end) => contains(range, end))) {
      const servers = inOrder(held.filter((each) => contains(each, last)).map(({ name }) => name))
      const configurations = configurationsAt(last, servers, evidence)
      const isOnQuorum = configurations?.every((voters) => isMajority(servers, voters)) ?? false
      const holders = evidence.servers.filter(({ name }) => servers.includes(name))
      const part = { first, last }
      const ownList = lists.find(
        (list) => servers.every((name) => list.servers.includes(name)) && isMajority(servers, list.voters),
      )
      const sign = isOnQuorum
        ? undefined
        : ownList === undefined
          ? signOfCommit(part, holders, (zxid) => history.excludes(zxid), evidence.reading)
          : 'a quorum of their own list'
      const proof =
        sign === undefined
          ? { isDead: !isOnQuorum && isDead(part, holders, configurations?.[0], evidence) }
          : { sign }
      found.push({ ...part, servers, epoch: history.excludedBy(last)!, isOnQuorum, ...proof })
      first = last + 1n
    }
  }
  return [...found, ...droppedBefore(evidence)]
}

/** What a leader has had a server drop, where the logs that show the end of that epoch are purged. */
function droppedBefore(evidence: Evidence): Discarded[] {
  const { servers, history, members } = evidence
  return servers.flatMap((server) =>
    server.dropped
      .filter(({ file, last }) => file.includes(`-${last.toString(16)}/`) && !history.excludes(last))
      .filter(({ last }) => !server.runs.some((run) => contains(run, last)))
      .map((run) => afterHistory(wholeFolder(run), evidence.events))
      .map(({ first, last }) => ({
        first,
        last,
        servers: [server.name],
        epoch: epochOf(last) + 1,
        isOnQuorum: false,
        isDead: isDead({ first, last }, [server], votersIn(members), evidence),
      })),
  )
}

/** The name of a folder tells where its transactions begin. A snapshot may have the earlier ones in place of a log. */
function wholeFolder({ file, first, last }: Run): Range {
  const begin = firstDropped(file)
  return {
    first: begin === undefined ? first : earlier(first, later(begin, makeZxid(epochOf(last), 1))),
    last,
  }
}

/** After a SNAP, a dropped log has committed transactions too. The vote of the next leader shows where they end. */
function afterHistory({ first, last }: Range, events: readonly ServerEvent[]): Range {
  const leads = events.find((event) => event.kind === 'leads' && event.epoch > epochOf(last))
  const vote = events.findLast(
    ({ kind, server, time }) => kind === 'looking' && server === leads?.server && time <= leads.time,
  )
  const end = vote?.kind === 'looking' ? vote.zxid : undefined
  return { first: end !== undefined && end >= first && end < last ? end + 1n : first, last }
}

/** PROOF-30: a write is dead if each quorum has a server that never acknowledged it. */
function isDead(
  range: Range,
  holders: readonly Scanned[],
  voters: readonly string[] | undefined,
  { events, reading }: Evidence,
): boolean {
  const time = timeOf(range, holders, reading)
  if (time === undefined || voters === undefined || holders.some(ranStandalone)) return false
  const without = provenWithout(range.first, time, events).filter(
    (name) => !holders.some((holder) => holder.name === name),
  )
  return !isMajority(
    voters.filter((sid) => !without.includes(sid)),
    voters,
  )
}

/** What files have, and what leaders found on a learner before they had it cut its log. */
function holdings({ servers, events }: Evidence): { readonly name: string; readonly last: Zxid }[] {
  const inFiles = servers.flatMap((server) => endsOf(server).map((last) => ({ name: server.name, last })))
  const reported = events.flatMap((event) =>
    event.kind === 'sync' && event.from !== undefined ? [{ name: event.server, last: event.from }] : [],
  )
  return [...inFiles, ...reported]
}

/** The last zxid of each of a server's runs and snapshots. */
export const endsOf = ({ runs, dropped, snapshotFiles, droppedSnapshots }: Scanned): Zxid[] => [
  ...[...runs, ...dropped].map(({ last }) => last),
  ...[...snapshotFiles, ...droppedSnapshots].map(({ zxid }) => zxid),
]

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
