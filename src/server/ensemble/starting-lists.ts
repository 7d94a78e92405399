/** RECONFIGURATION-52: decides the lists of members with which a server starts. The rule's table has the same rows. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { epochOf } from '../../core/tree/zxid.js'
import {
  type EnsembleConfig,
  hasSameServers,
  hasSameVotes,
  isFromReconfig,
  verifierOf,
  versionOf,
} from '../config/ensemble-config.js'
import {
  agrees,
  findMoved,
  hasSameVoters,
  knowsOtherServers,
  namesOtherServer,
  sharesAddress,
} from './compare-lists.js'

/** What a server finds at its start. */
export interface FoundLists {
  readonly sid: bigint
  readonly reconfigEnabled: boolean
  /** The list of `zoo.cfg`. */
  readonly listed: EnsembleConfig
  /** `zoo.cfg.dynamic.next`, unless it is only a copy of `pending`. */
  readonly listedNext?: EnsembleConfig | undefined
  /** RECONFIGURATION-53: whether an operator has chosen the list of `zoo.cfg`. */
  readonly isChosen: boolean
  /** The lists in the data directory. */
  readonly active?: EnsembleConfig | undefined
  readonly pending?: EnsembleConfig | undefined
  readonly history: ListHistory
  /** The last reconfig in the snapshot and the log. They don't record whether it is committed. */
  readonly logged?: EnsembleConfig | undefined
  readonly currentEpoch?: number | undefined
}

/** What a server stores with its active list, to recognize a `zoo.cfg` that is generated again. */
export interface ListHistory {
  /** The lists that this server had before, oldest first. */
  readonly earlier: readonly EnsembleConfig[]
  /** Reconfigs up to this zxid don't count, because a list of `zoo.cfg` has replaced them. */
  readonly overridden: Zxid
  /** The key `reconfigEnabled` at the last start. */
  readonly wasEnabled: boolean
}

export interface StartingLists {
  readonly row: 'chosen' | 'edited' | 'static' | 'current' | 'stored'
  readonly active: EnsembleConfig
  readonly pending: EnsembleConfig | undefined
  readonly history: ListHistory
  /** RECONFIGURATION-57: the list whose line for this server has the addresses to listen on. */
  readonly listensBy: EnsembleConfig
}

/** `zoo.cfg` contradicts `newest`, which is one of the found lists. */
interface Contradiction {
  readonly row: 'contradicted'
  readonly newest: EnsembleConfig
}

export function decideLists(found: FoundLists): StartingLists | Contradiction {
  const data = listsInData(found)
  if (found.isChosen) return override('chosen', found, data)
  return [found.listed, ...data.all].some(isFromReconfig)
    ? decideAfterReconfig(found, data)
    : decideFirstList(found, data)
}

/** The data's lists, oldest first. */
interface DataLists {
  readonly stored: readonly EnsembleConfig[]
  /** A reconfig that is only in the log. Somebody else has written it, perhaps another ensemble. */
  readonly logged: EnsembleConfig | undefined
  readonly all: readonly EnsembleConfig[]
  readonly newest: EnsembleConfig | undefined
}

function listsInData({ active, pending, logged: last, history }: FoundLists): DataLists {
  const stored = [active, versionOf(pending) > versionOf(active) ? pending : undefined].filter(isPresent)
  const isLater = versionOf(last) > history.overridden && versionOf(last) > versionOf(stored.at(-1))
  const logged = isLater ? last : undefined
  const all = [...stored, logged].filter(isPresent)
  return { stored, logged, all, newest: all.at(-1) }
}

/** Without a reconfig, operators change the members by editing `zoo.cfg` (RECONFIGURATION-50). */
function decideFirstList(found: FoundLists, data: DataLists): StartingLists | Contradiction {
  const { sid, reconfigEnabled, listed, listedNext, active, history } = found
  const { all, newest } = data
  if (newest === undefined || versionOf(listed) > versionOf(newest))
    return keep('current', listed, found, data)
  const known = [...history.earlier, ...all]
  const isKnown = known.some((list) => hasSameServers(list, listed))
  const hasVersion = versionOf(listed) > 0n
  const isEdited = hasVersion
    ? !sharesAddress([...listed.members.values(), ...(listedNext?.members.values() ?? [])], known)
    : !(reconfigEnabled && isKnown)
  if (isEdited) return override('edited', found, data)
  if (hasVersion && versionOf(listed) >= versionOf(active)) return keep('current', listed, found, data)
  const others = [...listed.members].flatMap(([of, member]) => (of === sid ? [] : [member]))
  return isKnown || (reconfigEnabled && sharesAddress(others, all))
    ? keep('stored', active ?? listed, found, data)
    : { row: 'contradicted', newest }
}

function decideAfterReconfig(found: FoundLists, data: DataLists): StartingLists | Contradiction {
  const { sid, reconfigEnabled, listed, listedNext, active, history, currentEpoch = 0 } = found
  const { stored, logged, all, newest } = data
  const isNewer = versionOf(listed) > versionOf(active)
  if (newest === undefined || (isNewer && versionOf(listed) >= versionOf(newest)))
    return keep('current', listed, found, data)

  const hasVersion = versionOf(listed) > 0n
  const isSoleVoter = all.every((list) => votesAlone(sid, list))
  // A sole voter that lists only itself contacts nobody and outvotes nobody, so its address needn't prove anything.
  const staysAlone = !hasVersion && isSoleVoter && votesAlone(sid, listed) && listed.members.size === 1
  const contradicted = { row: 'contradicted', newest } as const
  const otherwise = staysAlone ? override('static', found, data) : contradicted
  const ours = [listed, listedNext].filter(isPresent)
  const isStoredOwn = agrees(sid, ours, stored, history.earlier)
  const isNewestOwn =
    logged === undefined
      ? isStoredOwn
      : agrees(sid, ours, [logged]) || (isStoredOwn && agrees(sid, stored, [logged]))
  if (!isNewestOwn) return otherwise

  const hasListedVoters = (list: EnsembleConfig) => hasSameVoters(sid, listed, list)
  const isEarlier = history.earlier.some((list) => hasSameServers(list, listed))
  const isChanged = history.wasEnabled || !isEarlier
  if (!hasVersion && !reconfigEnabled && isChanged && all.every(hasListedVoters))
    // An unknown observer may belong to another ensemble, whose reconfigs this server would adopt from its votes.
    return knowsOtherServers(sid, listed, all) ? override('static', found, data) : contradicted

  const isEqual = hasVersion && versionOf(listed) === versionOf(active) && hasSameVotes(listed, active!)
  if (isNewer || isEqual) return keep('current', listed, found, data)
  // Apache has changed the members since this server stored them, and the operator confirms the change.
  if (logged !== undefined && stored.at(-1) === active && active !== undefined && hasListedVoters(logged))
    return keep('current', logged, found, data)

  const kept = active ?? listed
  const isOutdated =
    isEarlier ||
    all.some(hasListedVoters) ||
    (reconfigEnabled && (isSoleVoter || namesOtherServer(sid, ours, [...history.earlier, ...all])))
  // RECONFIGURATION-48 would hide the log of a server that may have acknowledged writes as a voter.
  const hidesLog = logged !== undefined && votes(sid, logged) && !votes(sid, kept)
  // Without reconfig the added servers would never get a vote, so every write would depend on one disk.
  const addsVoters = !reconfigEnabled && isSoleVoter && !votesAlone(sid, listed)
  // The voters of `zoo.cfg` may be the ensemble's although the data lacks them. Apache may have restarted with them after the
  // logged reconfig, or have activated them between the stored list and that reconfig, which may be uncommitted.
  const mayBeActive =
    logged !== undefined &&
    !hasListedVoters(logged) &&
    (epochOf(versionOf(logged)) < currentEpoch || !hasListedVoters(kept))
  const isDoubtful = hidesLog || (!hasVersion && (addsVoters || mayBeActive))
  if (!isOutdated || (stored.length > 0 && !isStoredOwn) || isDoubtful) return otherwise
  // RECONFIGURATION-57: a copy on a machine that the ensemble has left can't listen on the stored address.
  const mayMove = namesOtherServer(sid, ours, all) && !movesWithTooMany(sid, findMoved(listed, all), kept)
  return { ...keep('stored', kept, found, data), listensBy: mayMove ? listed : kept }
}

/** RECONFIGURATION-57b: a moved server can't lead, so the voters that stay must be able to elect a leader on their own. */
function movesWithTooMany(sid: bigint, moved: readonly bigint[], stored: EnsembleConfig): boolean {
  const verifier = verifierOf(stored)
  const staying = new Set([...verifier.voters].filter((voter) => !moved.includes(voter)))
  const isOtherVoter = (other: bigint) => other !== sid && verifier.isVoter(other)
  return moved.includes(sid) && moved.some(isOtherVoter) && !verifier.isQuorum(staying)
}

/** RECONFIGURATION-52c */
function keep(
  row: StartingLists['row'],
  active: EnsembleConfig,
  { reconfigEnabled, listed, listedNext, history }: FoundLists,
  { newest }: DataLists,
): StartingLists {
  const proposed = versionOf(listedNext) > versionOf(newest) ? listedNext : newest
  const isPending = versionOf(proposed) > versionOf(active) && (reconfigEnabled || isFromReconfig(proposed))
  return {
    row,
    active,
    pending: isPending ? proposed : undefined,
    history: { ...history, wasEnabled: reconfigEnabled },
    listensBy: listed,
  }
}

/** RECONFIGURATION-52b */
function override(
  row: StartingLists['row'],
  { reconfigEnabled, listed, history }: FoundLists,
  { newest }: DataLists,
): StartingLists {
  const overridden = versionOf(newest) > history.overridden ? versionOf(newest) : history.overridden
  return {
    row,
    active: listed,
    pending: undefined,
    history: { earlier: [], overridden, wasEnabled: reconfigEnabled },
    listensBy: listed,
  }
}

const isPresent = (list: EnsembleConfig | undefined) => list !== undefined

const votes = (sid: bigint, list: EnsembleConfig): boolean => verifierOf(list).isVoter(sid)

const votesAlone = (sid: bigint, list: EnsembleConfig): boolean =>
  votes(sid, list) && verifierOf(list).voters.size === 1
