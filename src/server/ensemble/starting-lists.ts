/** RECONFIGURATION-52: decides the lists of members with which a server starts. The rule's table has the same rows. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import {
  type EnsembleConfig,
  hasSameServers,
  hasSameVotes,
  isFromReconfig,
  versionOf,
} from '../config/ensemble-config.js'
import type { Member } from '../config/members.js'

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
}

/** What a server stores with its active list, to tell an edited `zoo.cfg` from a regenerated one. */
export interface ListHistory {
  /** The lists that this server had before, oldest first. */
  readonly earlier: readonly EnsembleConfig[]
  /** Reconfigs up to this zxid don't count, because a list of `zoo.cfg` has replaced them. */
  readonly overridden: Zxid
  /** The key `reconfigEnabled` at the last start. */
  readonly wasEnabled: boolean
}

export interface StartingLists {
  readonly row: 'chosen' | 'new' | 'copied' | 'current' | 'edited' | 'static' | 'regenerated' | 'outdated'
  readonly active: EnsembleConfig
  readonly pending: EnsembleConfig | undefined
  readonly history: ListHistory
}

/** `zoo.cfg` contradicts `newest`, which is one of the found lists. */
interface Contradiction {
  readonly row: 'contradicted'
  readonly newest: EnsembleConfig
}

export function decideLists(found: FoundLists): StartingLists | Contradiction {
  const { sid, reconfigEnabled, listed, listedNext, active, history } = found
  const later = [found.pending, versionOf(found.logged) > history.overridden ? found.logged : undefined]
    .filter((list) => list !== undefined)
    .filter((list) => versionOf(list) > versionOf(active))
  const inData = active === undefined ? later : [active, ...later]
  const newest = findNewest(inData)

  const keep = (row: StartingLists['row'], list: EnsembleConfig): StartingLists => {
    const proposed = findNewest(listedNext === undefined ? later : [...later, listedNext])
    const isPending = versionOf(proposed) > versionOf(list) && (reconfigEnabled || isFromReconfig(proposed))
    return {
      row,
      active: list,
      pending: isPending ? proposed : undefined,
      history: { ...history, wasEnabled: reconfigEnabled },
    }
  }
  const override = (row: StartingLists['row']): StartingLists => {
    const overridden = versionOf(newest) > history.overridden ? versionOf(newest) : history.overridden
    return {
      row,
      active: listed,
      pending: undefined,
      history: { earlier: [], overridden, wasEnabled: reconfigEnabled },
    }
  }

  if (found.isChosen) return override('chosen')
  if (newest === undefined) return keep('new', listed)

  const servers = [...listed.members.values(), ...(listedNext?.members.values() ?? [])]
  if (versionOf(listed) <= versionOf(newest) && !sharesAddress(servers, [...inData, ...history.earlier]))
    return override('copied')

  if (versionOf(listed) > 0n && versionOf(listed) >= versionOf(active)) return keep('current', listed)

  const isEarlier = history.earlier.some((list) => hasSameServers(list, listed))
  const isKnown = isEarlier || inData.some((list) => hasSameServers(list, listed))
  if (versionOf(listed) === 0n) {
    if (!inData.some(isFromReconfig) && !(reconfigEnabled && isKnown)) return override('edited')
    const isChanged = history.wasEnabled || !isEarlier
    if (!reconfigEnabled && isChanged && inData.every((list) => hasSameVotes(list, listed)))
      return override('static')
  }

  if (isKnown) return keep('regenerated', active ?? listed)

  const others = [...listed.members].flatMap(([of, member]) => (of === sid ? [] : [member]))
  // RECONFIGURATION-48 would hide the log of a server that may have acknowledged writes as a voter.
  const hidesLog = active === undefined && votes(sid, newest) && !votes(sid, listed)
  if (reconfigEnabled && sharesAddress(others, inData) && !hidesLog) return keep('outdated', active ?? listed)

  return { row: 'contradicted', newest }
}

const findNewest = (lists: readonly EnsembleConfig[]): EnsembleConfig | undefined =>
  lists.find((list) => lists.every((other) => versionOf(other) <= versionOf(list)))

const votes = (sid: bigint, { members }: EnsembleConfig): boolean => members.get(sid)?.role === 'participant'

function sharesAddress(servers: readonly Member[], lists: readonly EnsembleConfig[]): boolean {
  const addressesOf = ({ quorum, election }: Member) =>
    [...quorum, ...election].map(({ host, port }) => `${host.toLowerCase()} ${port}`)
  const known = new Set(lists.flatMap(({ members }) => [...members.values()].flatMap(addressesOf)))
  return servers.flatMap(addressesOf).some((address) => known.has(address))
}
