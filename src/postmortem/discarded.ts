/** Finds logged transactions that later epochs have dropped, for `postmortem.ts`. That is normal for proposals, and data loss for committed ones. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { firstDropped } from '../server/storage/names.js'
import { newConfiguration } from '../core/tree/txn.js'
import { epochOf, makeZxid } from '../core/tree/zxid.js'
import { provenWithout, signOfCommit, timeOf, winningVote } from './commit-evidence.js'
import { transactionAt } from './files/read-transactions.js'
import type { Evidence } from './evidence.js'
import {
  allRuns,
  droppedEnds,
  keptEnds,
  reconfigsOf,
  type Run,
  type ServerScan,
} from './files/scan-server.js'
import { differentLists, isMajority, votersIn } from './members.js'
import { ranStandalone } from './causes/acts.js'
import { byZxid, contains, earlier, later, merged, type Range } from './ranges.js'
import { groupBy } from './group-by.js'
import { inOrder, namesOf } from './server-names.js'
import type { ServerEvent } from './server-logs/server-log.js'

export interface DiscardedRange extends Range {
  /** The servers that had them in their logs. */
  readonly servers: readonly string[]
  /** The epoch that went on without them. */
  readonly epoch: number
  readonly isOnQuorum: boolean
  /** Other evidence that they were committed, as text for the report. */
  readonly sign?: string
  /** Whether the other servers' own logs prove that no quorum had them. */
  readonly isDead?: boolean
}

export const wasCommitted = ({ isOnQuorum, sign }: DiscardedRange): boolean =>
  isOnQuorum || sign !== undefined

/**
 * Splits the discarded zxids into ranges with the same holders. If an epoch ends at 5, server A has up to 7 and server B up to 9,
 * then 6–7 belong to A and B, and 8–9 to B alone.
 */
export function discardedOf(evidence: Evidence): DiscardedRange[] {
  const { history } = evidence
  // A server that has a transaction has had all before it (PROOF-36).
  const held = holdings(evidence)
    .filter(({ last }) => history.excludes(last))
    .map((each) => ({ ...each, first: later(makeZxid(epochOf(each.last), 1), history.upTo(each.last) + 1n) }))
  const parts = groupBy(held, ({ name }) => name).flatMap(merged)
  // The set of holders changes at each of these zxids.
  const ends = [...new Set(parts.map(({ last }) => last))].sort(byZxid)
  const lists = differentLists(evidence.servers)
  const found: DiscardedRange[] = []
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
          ? (signInLogs(part, evidence) ??
            signOfCommit(part, holders, (zxid) => history.excludes(zxid), evidence.reading))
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

/**
 * Ranges in zoospec's folders `dropped.FIRST-LAST` that the history can't judge, because the logs of that epoch's end are purged.
 */
function droppedBefore(evidence: Evidence): DiscardedRange[] {
  const { servers, history, members } = evidence
  return servers.flatMap((server) =>
    server.dropped
      .filter((run) => endsFolder(run) && !history.excludes(run.last) && !isLoggedAgain(run, evidence))
      .map((run) => afterHistory(wholeFolder(run), evidence.events))
      .map((range) => ({
        ...range,
        servers: [server.name],
        epoch: epochOf(range.last) + 1,
        isOnQuorum: false,
        isDead: isDead(range, [server], votersIn(members), evidence),
      })),
  )
}

const endsFolder = ({ file, last }: Run): boolean => file.includes(`-${last.toString(16)}/`)

/** A leader resends the outstanding proposals that its TRUNC has cut (BROADCAST-61). The other copy then decides their fate. */
function isLoggedAgain(cut: Run, { servers, history }: Evidence): boolean {
  const { server, last } = cut
  // Outside the known history, another server's copy may be an uncommitted proposal too.
  const witnesses = history.knownBetween(last - 1n, last).length > 0 ? servers : [server]
  if (witnesses.some(({ runs }) => runs.some((run) => contains(run, last)))) return true
  return server.dropped.some(
    (run) =>
      contains(wholeFolder(run), wholeFolder(cut).first) &&
      (endsFolder(run) ? run.last > last : run.last >= last),
  )
}

/** Extends a run to the first zxid in its folder's name. The earlier transactions may be in a snapshot there, and in no log. */
function wholeFolder({ file, first, last }: Run): Range {
  const begin = later(firstDropped(file) ?? first, makeZxid(epochOf(last), 1))
  return { first: earlier(first, begin), last }
}

/** After a SNAP, a dropped log has committed transactions too. The vote of the next leader shows where they end. */
function afterHistory({ first, last }: Range, events: readonly ServerEvent[]): Range {
  const end = winningVote(epochOf(last) + 1, events)?.zxid
  return { first: end !== undefined && end >= first && end < last ? end + 1n : first, last }
}

/** PROOF-30: a write is dead if each quorum has a server that never acknowledged it. */
function isDead(
  range: Range,
  holders: readonly ServerScan[],
  voters: readonly string[] | undefined,
  { events, reading }: Evidence,
): boolean {
  const time = timeOf(range, holders, reading)
  const wasAlone = holders.some((holder) => ranStandalone(holder, range.first))
  if (time === undefined || voters === undefined || wasAlone) return false
  const without = provenWithout(range.first, time, events)
  const mayHave = voters.filter((sid) => !without.includes(sid) || namesOf(holders).includes(sid))
  return !isMajority(mayHave, voters)
}

/** The zxids that each server is known to have had: by its files, or by the synchronizations in the text logs. */
function holdings({ servers, events }: Evidence): { readonly name: string; readonly last: Zxid }[] {
  const inFiles = servers.flatMap((server) => endsOf(server).map((last) => ({ name: server.name, last })))
  const reported = events.flatMap((event) =>
    event.kind === 'sync' && event.from !== undefined ? [{ name: event.server, last: event.from }] : [],
  )
  return [...inFiles, ...reported, ...committedSyncs(events)]
}

/** The targets of DIFFs after which the learner followed. A leader sends UPTODATE only once that history is committed. */
function committedSyncs(events: readonly ServerEvent[]) {
  return groupBy(events, ({ server }) => server).flatMap((own) =>
    own.flatMap((event, at) => {
      const isDone = event.kind === 'sync' && event.by === 'DIFF' && own[at + 1]?.kind === 'follows'
      return isDone && event.to !== undefined ? { name: event.server, last: event.to } : []
    }),
  )
}

function signInLogs({ last }: Range, { events }: Evidence): string | undefined {
  const sync = committedSyncs(events).find(
    (each) => each.last >= last && epochOf(each.last) === epochOf(last),
  )
  return sync && `server ${sync.name} served them, by its log`
}

/** The last zxid of each of a server's runs and snapshots. */
export const endsOf = (server: ServerScan): Zxid[] => [...keptEnds(server), ...droppedEnds(server)]

/**
 * The sets of voters that had to acknowledge a transaction (RECONFIGURATION-21): the active one, and those of reconfigurations
 * that were pending then. Undefined if any is unknown.
 */
function configurationsAt(zxid: Zxid, holders: readonly string[], evidence: Evidence) {
  const { servers, history, members, reading } = evidence
  const changesOf = (some: readonly ServerScan[]) => [...new Set(some.flatMap(reconfigsOf))].sort(byZxid)
  const version = BigInt(`0x${/^version=([\da-f]+)/m.exec(members ?? '')?.[1] ?? 0}`)
  const own = changesOf(servers.filter(({ name }) => holders.includes(name))).filter((at) => at <= zxid)
  const pending = own.filter((at) => history.excludes(at) && epochOf(at) === epochOf(zxid))
  const active = changesOf(servers).findLast((at) => at <= zxid && !history.excludes(at))
  const runs = servers.flatMap(allRuns)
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
