/** Parses the ensemble's membership from the servers' configurations for the post-mortem, and finds conflicting lists and absent members. */
import type { ServerScan } from './files/scan-server.js'
import { groupBy } from './group-by.js'
import { namesOf } from './server-names.js'

const lines = (text = '') => [...text.matchAll(/^\s*server\.(\d+)\s*[=:](.*)$/gm)]

export const sidsIn = (text: string | undefined): string[] => lines(text).map(([, sid]) => sid!)

/** The quorum and election ports of each member. */
export const portsIn = (text: string | undefined): Map<string, string | undefined> =>
  new Map(lines(text).map(([, sid, rest]) => [sid!, /(\d+:\d+)(?::[a-z]+)?\s*(?:[;|]|$)/.exec(rest!)?.[1]]))

export const settingIn = (text: string | undefined, key: string): string | undefined =>
  new RegExp(`^\\s*${key}[ \\t=:]+(\\S+)`, 'm').exec(text ?? '')?.[1]

/** The ids of the voters in a configuration's text; undefined if it has none, or weights decide. */
export function votersIn(text: string | undefined): readonly string[] | undefined {
  if (lines(text).length === 0 || /^\s*group\./m.test(text!)) return undefined
  const observers = observersIn(text)
  return sidsIn(text).filter((sid) => !observers.includes(sid))
}

export const observersIn = (text: string | undefined): string[] =>
  lines(text)
    .filter(([, , rest]) => rest!.includes(':observer'))
    .map(([, sid]) => sid!)

export const isMajority = (servers: readonly string[], voters: readonly string[]): boolean =>
  2 * voters.filter((sid) => servers.includes(sid)).length > voters.length

export const isStandalone = ({ configuration: text }: ServerScan): boolean =>
  text !== undefined && lines(text).length === 0 && !text.includes('dynamicConfigFile')

/** A list that an operator has written. One with a version was written by `reconfig`. */
const staticList = ({ configuration }: ServerScan): string | undefined =>
  lines(configuration).length > 0 &&
  !/^\s*(version=(?!0\s*$)|reconfigEnabled\s*=\s*true)/m.test(configuration!)
    ? configuration
    : undefined

/**
 * The text of the newest configuration. Without `reconfig`, zoo.cfg counts: `/zookeeper/config` in a snapshot may be older.
 * @param stored the text of that znode
 */
export function currentMembers(newest: ServerScan, servers: readonly ServerScan[], stored: string) {
  const written = [newest, ...servers].map(({ configuration }) => configuration)
  return [staticList(newest), stored, ...written].find((text) => lines(text).length > 0)
}

/** The servers by their lists of voters, if those differ (RECONFIGURATION-50). */
export function differentLists(servers: readonly ServerScan[]) {
  // With `reconfig`, a server that is behind has an older list.
  if (servers.some(({ notables }) => notables.some(({ kind }) => kind === 'reconfig'))) return []
  const votersOf = (server: ServerScan) => votersIn(staticList(server))?.toSorted()
  const lists = groupBy(servers.filter(votersOf), (server) => String(votersOf(server)))
  return lists.length < 2 ? [] : lists.map((all) => ({ voters: votersOf(all[0])!, servers: namesOf(all) }))
}

/** Members that have no folder here. Without ids, the folders can only be counted. */
export function absentMembers(servers: readonly ServerScan[], members: string | undefined): string[] {
  const absent = sidsIn(members).filter((sid) => !servers.some(({ name }) => name === sid))
  const unknown = servers.filter(({ name }) => !/^\d+$/.test(name)).length
  return unknown >= absent.length ? [] : absent.sort((a, b) => Number(a) - Number(b))
}
