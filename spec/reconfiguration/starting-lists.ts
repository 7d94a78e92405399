/** RECONFIGURATION-52: the lists with which a server starts, as a function of its `zoo.cfg` and its data. */
import { reconfigOf } from '../broadcast/members.js'
import { epochOf, type Sid, type Zxid } from '../broadcast/zxid.js'
import {
  agrees,
  hasSameLines,
  hasSameVoters,
  hasSameVotes,
  knowsOthers,
  type List,
  namesAnother,
  sharesAddress,
} from './compare-lists.js'

/** What an operator has written. */
export interface Written {
  readonly listed: List
  /** The pending list beside a dynamic file. */
  readonly listedNext?: List | undefined
  readonly reconfigEnabled: boolean
  /** RECONFIGURATION-53 */
  readonly isChosen: boolean
}

/** What a data directory contains. */
export interface Folder {
  readonly active?: List | undefined
  readonly pending?: List | undefined
  readonly earlier: readonly List[]
  /** Reconfigs up to this zxid don't count. */
  readonly overridden: Zxid
  /** `reconfigEnabled` at the last start. */
  readonly wasEnabled: boolean
  /** The last reconfig in the snapshot and the log, committed or not. */
  readonly logged?: List | undefined
  readonly currentEpoch?: number | undefined
}

export interface Start {
  readonly row: 'chosen' | 'static' | 'current' | 'stored' | 'edited'
  readonly active: List
  readonly pending: List | undefined
  readonly overridden: Zxid
}

/** Null if the server refuses to start. */
export type Decide = (sid: Sid, written: Written, folder: Folder) => Start | null

const versionOf = (list: List | undefined): Zxid => list?.version ?? 0
const present = (...lists: (List | undefined)[]) => lists.filter((list) => list !== undefined)

export const isFromReconfig = (list: List | null | undefined): boolean => reconfigOf(list?.version ?? 0) > 0

/** The data's lists, oldest first. Each one counts only if it is newer than those before it. */
function listsIn({ active, pending, logged: last, overridden }: Folder) {
  const stored = present(active, versionOf(pending) > versionOf(active) ? pending : undefined)
  const logged = versionOf(last) > Math.max(overridden, versionOf(stored.at(-1))) ? last : undefined
  const data = present(...stored, logged)
  return { stored, logged, data, newest: data.at(-1) }
}

/** RECONFIGURATION-52a: the rule's table. */
export const decide: Decide = (sid, written, folder) => {
  const { listed, reconfigEnabled } = written
  const { active, earlier, currentEpoch = 0 } = folder
  const { stored, logged, data, newest } = listsIn(folder)
  if (written.isChosen) return override('chosen', written, folder)
  if (![listed, ...data].some(isFromReconfig)) return decideWithoutReconfig(sid, written, folder)

  const ours = present(listed, written.listedNext)
  const ownsStored = agrees(sid, ours, stored, earlier)
  const ownsData =
    logged === undefined
      ? ownsStored
      : agrees(sid, ours, [logged]) || (ownsStored && agrees(sid, stored, [logged]))
  const hasListedVoters = (list: List) => hasSameVoters(sid, listed, list)
  const isEarlier = earlier.some((list) => hasSameLines(list, listed))

  const isKeyDropped = !reconfigEnabled && (folder.wasEnabled || !isEarlier)
  if (ownsData && listed.version === 0 && isKeyDropped && data.every(hasListedVoters))
    return knowsOthers(sid, listed, data) ? override('static', written, folder) : null

  const isLater = listed.version > versionOf(active)
  const isActive = listed.version > 0 && listed.version === active?.version && hasSameVotes(listed, active)
  if ((isLater && listed.version >= versionOf(newest)) || (ownsData && (isLater || isActive)))
    return keep('current', listed, written, folder)
  if (ownsData && active !== undefined && stored.length === 1 && logged && hasListedVoters(logged))
    return keep('current', logged, written, folder)

  const kept = active ?? listed
  const votes = ({ participants }: List) => participants.includes(sid)
  const votesAlone = (list: List) => votes(list) && list.participants.length === 1
  const isSoleVoter = data.every(votesAlone)
  const isOutdated =
    isEarlier ||
    data.some(hasListedVoters) ||
    (reconfigEnabled && (isSoleVoter || namesAnother(sid, ours, [...earlier, ...data])))
  const votesOnlyInLog = logged !== undefined && votes(logged) && !votes(kept)
  const addsVoters = !reconfigEnabled && isSoleVoter && !votesAlone(listed)
  const mayBeActive =
    logged !== undefined &&
    !hasListedVoters(logged) &&
    (epochOf(logged.version) < currentEpoch || !hasListedVoters(kept))
  const isDoubtful = votesOnlyInLog || (listed.version === 0 && (addsVoters || mayBeActive))
  if (ownsData && (ownsStored || stored.length === 0) && isOutdated && !isDoubtful)
    return keep('stored', kept, written, folder)

  const listsOnlyItself = listed.version === 0 && votesAlone(listed) && listed.observers.length === 0
  return isSoleVoter && listsOnlyItself ? override('static', written, folder) : null
}

/** RECONFIGURATION-52b */
export const override = (row: Start['row'], { listed }: Written, folder: Folder): Start => ({
  row,
  active: listed,
  pending: undefined,
  overridden: Math.max(folder.overridden, versionOf(listsIn(folder).newest)),
})

/** RECONFIGURATION-52c */
function keep(
  row: Start['row'],
  active: List,
  { listedNext, reconfigEnabled }: Written,
  folder: Folder,
): Start {
  const { newest } = listsIn(folder)
  const last = versionOf(listedNext) > versionOf(newest) ? listedNext : newest
  const isPending = versionOf(last) > active.version && (reconfigEnabled || isFromReconfig(last))
  return { row, active, pending: isPending ? last : undefined, overridden: folder.overridden }
}

/** RECONFIGURATION-52e */
function decideWithoutReconfig(sid: Sid, written: Written, folder: Folder): Start | null {
  const { listed, listedNext, reconfigEnabled } = written
  const { active, earlier } = folder
  const { data, newest } = listsIn(folder)
  if (newest === undefined || listed.version > newest.version) return keep('current', listed, written, folder)
  const known = [...earlier, ...data]
  const isKnown = known.some((list) => hasSameLines(list, listed))
  const stored = keep('stored', active ?? listed, written, folder)
  if (listed.version === 0) return reconfigEnabled && isKnown ? stored : override('edited', written, folder)
  if (!sharesAddress(present(listed, listedNext), known)) return override('edited', written, folder)
  if (listed.version >= versionOf(active)) return keep('current', listed, written, folder)
  return isKnown || (reconfigEnabled && sharesAddress([listed], data, sid)) ? stored : null
}
