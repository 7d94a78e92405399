/** Faults that files show without a difference of the trees. */
import { epochOf, formatHex, makeZxid } from '../core/tree/zxid.js'
import { leaderThatCutItsOwn, type Traces } from './causes.js'
import type { Comparison } from './compare-servers.js'
import type { Discarded } from './discarded.js'
import type { Scanned } from './files/scan-server.js'
import { knownBugs as bugs } from './known-bugs.js'
import type { Conflict } from './log-traces.js'
import { evidentAct, possibleActs } from './operator-acts.js'
import type { Overwritten } from './overwritten.js'
import { formatRange } from './ranges.js'
import type { Cause, Report } from './report.js'
import { inOrder, named } from './server-names.js'

const reconfigs = ({ notables }: Scanned) => notables.filter(({ kind }) => kind === 'reconfig')

/** BROADCAST-70: an epoch has one leader. */
export function ofConflict(
  { zxid, sides }: Conflict,
  servers: readonly Scanned[],
  overwritten: readonly Overwritten[],
  storedMembers: string,
): Cause {
  const groups = sides.map((runs) => runs.map(({ server }) => server))
  const names = groups.map((side) => named(side.map(({ name }) => name)))
  const changes = groups.map((side) => side.flatMap(reconfigs).filter((each) => each.zxid < zxid))
  const known = new Set(changes.map((some) => some.at(-1)?.zxid))
  // A server whose history was overwritten counts for the side that it had.
  const earlier = overwritten.find(({ conflict }) => conflict.zxid === zxid)?.conflict.sides ?? sides
  const [fewest, ...rest] = earlier
    .map((runs) => runs.map(({ server }) => server))
    .sort((a, b) => a.length - b.length) as [Scanned[], ...Scanned[][]]
  const act =
    evidentAct(fewest, servers) ??
    evidentAct(rest.flat(), servers) ??
    possibleActs(fewest, rest.flat(), zxid, storedMembers)
  return {
    trace: `epoch ${epochOf(zxid)} had two leaders: ${formatHex(zxid)} is one transaction on ${names.join(', and another on ')}`,
    rule: 'BROADCAST-70',
    servers: inOrder(groups.flat().map(({ name }) => name)),
    zxid,
    // One side never heard of the last change of the members, or it did and went on with the old ones.
    bugs: changes.flat().length === 0 ? [] : [known.size > 1 ? bugs.pendingMembers : bugs.forgottenMembers],
    isLikely: true,
    ...(changes.flat().length === 0
      ? { act, wanted: 'each zoo.cfg as it was then: lists of servers that differ have this effect too' }
      : {}),
  }
}

/** BROADCAST-77: what a quorum has stays. */
export function ofLoss(lost: Discarded, { servers, events }: Traces): Cause {
  const trace = `${formatRange(lost)} was on ${named(lost.servers)}, and epoch ${lost.epoch} began without it`
  const about = { trace, rule: 'BROADCAST-77', servers: lost.servers, zxid: lost.first }
  const changed = servers.filter((server) =>
    reconfigs(server).some(({ zxid }) => zxid < lost.first && epochOf(zxid) === epochOf(lost.first)),
  )
  if (changed.some(({ name }) => !lost.servers.includes(name)))
    return { ...about, bugs: [bugs.forgottenMembers], isLikely: true }
  const cutter = leaderThatCutItsOwn(events, lost.first)
  if (cutter !== undefined)
    return {
      ...about,
      trace: `${trace}: leader ${cutter} had it, and still cut it off the others`,
      rule: 'BROADCAST-16',
      bugs: [bugs.committedLog],
      isLikely: true,
    }
  // The leader that proposed it had a learner cut it off, and still counted that learner.
  const proposer = events.find(
    (event) => event.kind === 'leads' && event.epoch === epochOf(lost.first),
  )?.server
  const isCutByProposer = events.some(
    (event) =>
      event.kind === 'sync' &&
      event.by === 'TRUNC' &&
      event.leader === proposer &&
      (event.from ?? -1n) >= lost.first &&
      event.to! < lost.first,
  )
  if (isCutByProposer) return { ...about, rule: 'BROADCAST-61', bugs: [bugs.lostAck], isLikely: true }
  return {
    ...about,
    bugs: [bugs.earlyEpoch, bugs.earlyAck, bugs.lostAck, bugs.committedLog],
    isLikely: false,
    wanted: 'whether a folder was emptied or restored then',
  }
}

/** BROADCAST-47: a voter that has joined an epoch has that epoch's history on disk. */
export function epochsWithoutHistory(
  { servers, history }: Traces,
  voters: readonly string[] | undefined,
): Cause[] {
  return servers.flatMap(({ name, last, currentEpoch }) => {
    if (currentEpoch <= epochOf(last) || last === 0n || voters?.includes(name) === false) return []
    // An epoch's transactions show what it began with, and so does the newest server if it has joined that epoch.
    const isShown =
      history.newest.currentEpoch === currentEpoch ||
      history.segments.some(({ epoch, first, last: end }) => epoch === currentEpoch && first <= end)
    if (!isShown) return []
    const [missing] = history.between(history.upTo(last), makeZxid(currentEpoch)) ?? []
    if (missing === undefined) return []
    const trace = `server ${name} votes with epoch ${currentEpoch} and lacks ${formatRange(missing)} from before it`
    return [
      {
        trace,
        rule: 'BROADCAST-47',
        servers: [name],
        zxid: missing.first,
        bugs: [bugs.earlyEpoch, bugs.earlyAck],
        isLikely: true,
        doubt: 'a copy that was made while it synchronized looks the same, so copy it again',
      },
    ]
  })
}

/** SERVICE-59: an ephemeral znode ends with its session. */
export function ofOrphan({ path, session, servers }: Report['orphans'][number], zxid: bigint): Cause {
  const trace = `${path} outlives its session ${formatHex(session)} on ${named(servers)}`
  return { trace, rule: 'SERVICE-59', servers, zxid, bugs: [bugs.orphan], isLikely: false }
}

/** Each orphan once, with the servers that have it. */
export function allOrphans({ compared }: Comparison): Report['orphans'] {
  const orphans = new Map<string, Report['orphans'][number]>()
  for (const { server, orphans: own } of compared)
    for (const orphan of own)
      orphans.set(orphan.path, {
        ...orphan,
        servers: inOrder([...(orphans.get(orphan.path)?.servers ?? []), server.name]),
      })
  return [...orphans.values()]
}
