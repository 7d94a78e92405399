/** The lists of members that a simulated operator writes to a `zoo.cfg`. */
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { Member } from '../../server/config/members.js'
import { copyHost, respell, wildcard } from './addresses.js'
import { parseLines } from './config-file.js'
import type { ListEdit } from './fault.js'

/** The edited list, with the version of the one that it is made from. @param had the ensemble's lists so far, oldest first */
export function editList(edit: ListEdit, had: readonly EnsembleConfig[]): EnsembleConfig {
  const sid = BigInt(edit.sid)
  const list = withOwnLine(sid, chooseServers(edit, had))
  switch (edit.spelling) {
    case 'same':
      return list
    case 'respelled':
      return mapHosts(list, respell)
    case 'ownRespelled':
      return mapHosts(list, (host, of) => (of === sid ? respell(host) : host))
    case 'wildcard':
      return withWildcard(sid, list)
  }
}

function chooseServers({ sid, list, pick }: ListEdit, had: readonly EnsembleConfig[]): EnsembleConfig {
  const [own, first, current] = [BigInt(sid), had[0]!, had.at(-1)!]
  const ownVoter = [own, { ...lineOf(own, current), role: 'participant' }] as const
  const others = [...current.members].filter(([of]) => of !== own)
  switch (list) {
    case 'first':
      return first
    case 'stale':
      return had[Math.max(0, had.length - 2 - pick)]!
    case 'current':
      return current
    case 'shorter':
      return withLines(current, [ownVoter, ...others.filter((_, at) => at !== pick % others.length)])
    case 'alone':
      return withLines(current, [ownVoter])
    case 'demoted':
      return withLines(current, [
        ownVoter,
        ...others.map(([of, line]) => [of, { ...line, role: 'observer' }] as const),
      ])
    case 'longer': {
      // The last of these machines doesn't exist.
      const all = parseLines([...first.members.keys(), first.members.size + 1].map(Number), [])
      return withLines(current, [...all.members, ...current.members])
    }
    case 'foreign':
      return mapHosts(current, (host, of) => (of === own ? host : copyHost(of)))
    case 'partlyForeign':
      return mapHosts(current, (host, of) => (of === others[pick % others.length]?.[0] ? copyHost(of) : host))
  }
}

/** RECONFIGURATION-36: a server needs its own line, so the operator adds a removed one as an observer. */
export function withOwnLine(sid: bigint, list: EnsembleConfig): EnsembleConfig {
  return list.members.has(sid) ? list : withLines(list, [...list.members, [sid, lineOf(sid, list)]])
}

export const withWildcard = (sid: bigint, list: EnsembleConfig): EnsembleConfig =>
  mapHosts(list, (host, of) => (of === sid ? wildcard : host))

/** The lines `server.N` alone, as `zoo.cfg` has them without a dynamic file. */
export const withoutVersion = (list: EnsembleConfig): EnsembleConfig => ({ ...list, version: 0n })

export function mapHosts(list: EnsembleConfig, map: (host: string, sid: bigint) => string): EnsembleConfig {
  const lines = [...list.members].map(([sid, line]) => {
    const move = (addresses: Member['quorum']) => addresses.map((at) => ({ ...at, host: map(at.host, sid) }))
    return [sid, { ...line, quorum: move(line.quorum), election: move(line.election) }] as const
  })
  return withLines(list, lines)
}

const lineOf = (sid: bigint, { members }: EnsembleConfig): Member =>
  members.get(sid) ?? { ...parseLines([Number(sid)], []).members.get(sid)!, role: 'observer' }

/** A later line replaces an earlier one of the same server. */
const withLines = (list: EnsembleConfig, lines: readonly (readonly [bigint, Member])[]): EnsembleConfig => ({
  ...list,
  members: new Map([...new Map(lines)].sort(([a], [b]) => Number(a - b))),
})
