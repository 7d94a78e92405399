/** Names what an operator has likely done, when the protocol can't have left the servers' disks. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { counterOf, epochOf, makeZxid } from '../core/tree/zxid.js'
import type { Scanned } from './files/scan-server.js'
import type { Hole } from './log-traces.js'
import { differentLists, isMajority, sidsIn, votersIn } from './members.js'
import { contains } from './ranges.js'
import { doing, named, namesOf } from './server-names.js'

/** Milliseconds by which the clocks of two servers may differ. */
const skew = 2000

/** A start after which a server had less than before, by its own log. */
export interface Regression {
  readonly server: string
  readonly had: Zxid
  readonly has: Zxid
  /** Whether it then led, or followed a leader that had less too. */
  readonly isUnrepaired: boolean
}

/** PROOF-38: a server keeps on disk what it has logged. */
export function regressionsOf({ name, log }: Scanned): Regression[] {
  const lines = log?.lines.toSorted((a, b) => a.time - b.time) ?? []
  const found: Regression[] = []
  let [had, isStarted, isAlone] = [0n, false, false]
  for (const [at, line] of lines.entries()) {
    if (line.kind === 'start') [isStarted, isAlone] = [true, line.isStandalone === true]
    if (line.kind === 'new log') {
      // A standalone server doesn't vote, so its first log shows what it started with.
      if (isAlone && isStarted && line.zxid <= had)
        found.push({ server: name, had, has: line.zxid - 1n, isUnrepaired: true })
      // The first record of a new file may be lost in a crash.
      had = line.zxid - 1n
      isStarted &&= !isAlone
    }
    if (line.kind === 'sync' && line.by !== 'DIFF') had = 0n
    if (line.kind !== 'looking' || line.zxid === undefined) continue
    const has = line.zxid > 0n ? line.zxid : 0n
    if (isStarted && has < had && (has === 0n || counterOf(had) !== 0n)) {
      const next = lines.slice(at).find(({ kind }) => kind === 'leads' || kind === 'sync')
      const isUnrepaired = next?.kind === 'leads' || (next?.kind === 'sync' && (next.to ?? had) < had)
      found.push({ server: name, had, has, isUnrepaired })
    }
    ;[had, isStarted] = [has, false]
  }
  return found
}

export function actOfRegressions(regressions: readonly Regression[]): string | undefined {
  const emptied = regressions.filter(({ has }) => has === 0n).map(({ server }) => server)
  if (emptied.length > 0) return `${doing(emptied, 'was', 'were')} emptied`
  return regressions.length === 0 ? undefined : rolledBack(regressions.map(({ server }) => server))
}

export const rolledBack = (names: readonly string[]): string =>
  `${doing(names, 'was', 'were')} rolled back, restored from a backup, or lost log files`

/**
 * The acts after which some servers lack what others have, if the files show no act for certain.
 * @param from the first transaction that only the holders have
 * @param stored the members in `/zookeeper/config`, which keeps an earlier list when zoo.cfg changes
 */
export function possibleActs(
  holders: readonly Scanned[],
  others: readonly Scanned[],
  from: Zxid,
  stored: string,
): string {
  const names = namesOf(others.length > 0 ? others : holders)
  const [before, now] = [stored, others[0]?.configuration].map((text) => votersIn(text)?.toSorted())
  if (before !== undefined && now !== undefined && !isMajority(names, before) && isMajority(names, now))
    return `the members were changed from ${before.join(', ')} to ${now.join(', ')} too early, or ${rolledBack(names)}`
  // A standalone server continues its epoch in a new log. The others would rarely be rolled back to just that place.
  const [holder] = holders
  const firstRuns = holder!.runs.filter(({ file }, at, runs) => file !== runs[at - 1]?.file)
  const beginsLog = counterOf(from) > 1n && firstRuns.some(({ first }) => first === from)
  const showsStarts = holder!.log?.lines.some(({ kind }) => kind === 'start') === true
  return holders.length === 1 && others.length > 0 && beginsLog && !showsStarts
    ? `server ${holder!.name} ran standalone, or ${rolledBack(names)}`
    : rolledBack(names)
}

/** Apache takes zeros for the end of a log. A server that has joined a later epoch may have done so without the rest. */
export function startFromDamage(zxid: Zxid, holes: readonly Hole[]): string | undefined {
  const damaged = holes
    .filter((hole) => hole.cause === 'damage' && contains(hole, zxid))
    .flatMap(({ server }) => (server.currentEpoch > epochOf(zxid) ? server.name : []))
  return damaged.length === 0 ? undefined : `${named(damaged)} started from a log that is damaged there`
}

/** Whether a server has run without the others, by its zoo.cfg, its own log or its zxids. */
export const ranStandalone = ({ configuration, log, runs }: Scanned): boolean =>
  (configuration !== undefined &&
    sidsIn(configuration).length === 0 &&
    !configuration.includes('dynamicConfigFile')) ||
  log?.lines.some((line) => line.kind === 'start' && line.isStandalone === true) === true ||
  runs.some(({ first }) => epochOf(first) === 0)

/** The groups of folders that have the same file `myid`. */
export function sharingIds(servers: readonly Scanned[]): Scanned[][] {
  const sids = new Set(servers.flatMap(({ sid }) => sid ?? []))
  return [...sids]
    .map((sid) => servers.filter((server) => server.sid === sid))
    .filter((group) => group.length > 1)
}

/** Whether folders with one `myid` lie side by side in a folder that has no other server. */
export function areOfOneServer(twins: readonly Scanned[], servers: readonly Scanned[]): boolean {
  const homeOf = ({ snapshots }: Scanned) => snapshots.replace(/[^/\\]+[/\\][^/\\]+$/, '')
  const home = homeOf(twins[0]!)
  return (
    twins.length < servers.length &&
    servers.every((server) =>
      twins.includes(server) ? homeOf(server) === home : !homeOf(server).startsWith(home),
    )
  )
}

/**
 * The act that the files show, where some servers have transactions that the others lack; undefined if they show none.
 * @param holders those that have them, or had them
 * @param isOverwritten whether the holders have joined the others since
 */
export function evidentAct(
  holders: readonly Scanned[],
  servers: readonly Scanned[],
  isOverwritten = false,
): string | undefined {
  const others = servers.filter(({ name }) => !namesOf(holders).includes(name))
  const alone = servers.length > 1 ? holders.filter(ranStandalone) : []
  if (alone.length > 0 && alone.length < servers.length)
    return `${named(namesOf(alone))} ran standalone, without the other members`
  const [unused] = holders.flatMap(({ unusedLogs = [] }) => unusedLogs)
  if (unused !== undefined) return `dataLogDir was changed, and the logs stayed in ${unused}`
  const lists = differentLists(servers)
  if (lists.length > 0) return formatLists(lists)
  const [twins] = sharingIds(servers)
  if (twins !== undefined && areOfOneServer(twins, servers))
    return `dataDir was changed, so that server ${twins[0]!.sid} has several`
  if (twins !== undefined) return `${doing(namesOf(twins), 'has', 'have')} the same myid`
  const unrepaired = servers.flatMap(regressionsOf).filter(({ isUnrepaired }) => isUnrepaired)
  const emptied = actOfRegressions(unrepaired.filter(({ has }) => has === 0n))
  return emptied ?? otherOrigin(holders, others, isOverwritten) ?? actOfRegressions(unrepaired)
}

export const formatLists = (lists: ReturnType<typeof differentLists>): string =>
  `the lists of members differ: ${lists.map(({ servers, voters }) => `${doing(servers, 'lists', 'list')} ${voters.join(', ')}`).join('; ')}`

/** The time of the first transaction of all, if the server still has it. */
const originOf = ({ runs }: Scanned): number | undefined =>
  runs.find(({ first }) => first === makeZxid(1, 1))?.firstTime

/** Two groups of servers whose histories began at different times. */
function otherOrigin(
  holders: readonly Scanned[],
  others: readonly Scanned[],
  isOverwritten: boolean,
): string | undefined {
  const begunAfter = (some: readonly Scanned[], rest: readonly Scanned[]) =>
    some.filter((server) => {
      const origin = originOf(server)
      const isEarlier = (other: Scanned) =>
        originOf(other) !== origin &&
        other.runs.some(({ first, firstTime }) => firstTime < origin! - (first === makeZxid(1, 1) ? 0 : skew))
      return origin !== undefined && rest.some(isEarlier)
    })
  const [newOthers, newHolders] = [begunAfter(others, holders), begunAfter(holders, others)]
  if (newOthers.length + newHolders.length === 0) return undefined
  // An empty quorum begins a history of its own. Fewer servers can only have brought one.
  const later = newOthers.length > 0 ? newOthers : isOverwritten ? [] : newHolders
  if (2 * later.length > holders.length + others.length)
    return `${doing(namesOf(later), 'was', 'were')} emptied`
  const foreign = holders.length < others.length ? holders : others
  return `${named(namesOf(foreign))} got the folder of another ensemble`
}
