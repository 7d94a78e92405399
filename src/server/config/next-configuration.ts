/** The configuration that a `reconfig` asks for (RECONFIGURATION-10). */
import { ErrorCode, type Request, type Zxid } from '../../../spec/vocabulary/index.js'
import { ConfigError } from './config-error.js'
import { type EnsembleConfig, problemOf } from './ensemble-config.js'
import { isEverywhere, isLoopback, type Member, parseMember } from './members.js'
import { parseProperties, type Property } from './properties.js'
import { greatestSid, readEnsemble } from './read-members.js'

export type ReconfigRequest = Extract<Request, { readonly op: 'reconfig' }>

interface NextOptions {
  /** `standaloneEnabled`: an ensemble needs two voters then. */
  readonly standaloneEnabled: boolean
  /** The version of the new configuration. */
  readonly zxid: Zxid
}

/** The new configuration, or the error's code (RECONFIGURATION-12, RECONFIGURATION-15). */
export function nextConfiguration(
  active: EnsembleConfig,
  request: ReconfigRequest,
  { standaloneEnabled, zxid }: NextOptions,
): EnsembleConfig | number {
  const fewestVoters = standaloneEnabled ? 2 : 1
  return request.newMembers === null
    ? changedList(active, request, fewestVoters, zxid)
    : wholeList(request.newMembers, fewestVoters, zxid)
}

/** RECONFIGURATION-13: a non-incremental reconfig, which names all members. */
function wholeList(text: string, fewestVoters: number, version: Zxid): EnsembleConfig | number {
  const properties = parseProperties(text.replaceAll(',', '\n'))
  if (properties.some(hasUnreadableNumber)) return ErrorCode.MarshallingError
  // Clients may pass the text of `/zookeeper/config`, whose `version` line is ignored.
  const lines = properties.filter(({ key }) => key !== 'version')
  const servers = lines.filter(({ key }) => key.startsWith('server.'))
  const members = new Map(servers.map(({ key, value }) => [key, parseMember(value)]))
  if ([...members.values()].includes(undefined)) return ErrorCode.BadArguments
  const voters = votersAmong(members)
  if (voters < fewestVoters)
    return members.size > voters ? ErrorCode.MarshallingError : ErrorCode.BadArguments
  try {
    return readEnsemble(lines, 'the new list', version)
  } catch (error) {
    if (error instanceof ConfigError) return ErrorCode.BadArguments
    throw error
  }
}

/** RECONFIGURATION-14: an incremental reconfig, which names the joining and leaving servers. */
function changedList(
  active: EnsembleConfig,
  { joiningServers, leavingServers }: ReconfigRequest,
  fewestVoters: number,
  version: Zxid,
): EnsembleConfig | number {
  if (active.groups.size > 0) return ErrorCode.BadArguments
  const members = new Map(active.members)
  for (const sid of partsOf(leavingServers, ',')) {
    if (!isWholeNumber(sid)) return ErrorCode.MarshallingError
    members.delete(BigInt(sid))
  }
  // WIRE-85: counts the servers at each address, so that a joining one isn't compared with all others.
  const users = new Map<string, number>()
  const count = (member: Member | undefined, change: 1 | -1): void => {
    for (const address of member === undefined ? [] : addressesOf(member))
      users.set(address, (users.get(address) ?? 0) + change)
  }
  for (const member of members.values()) count(member, 1)
  for (const joining of partsOf(joiningServers, ',')) {
    const [name = '', value, ...rest] = partsOf(joining, '=')
    if (value === undefined || rest.length > 0) return ErrorCode.BadArguments
    const number = name.slice(name.lastIndexOf('.') + 1)
    if (hasUnreadableNumber({ key: `server.${number}`, value, line: 1 })) return ErrorCode.MarshallingError
    const member = parseMember(value)
    if (member === undefined || !hasClientPort(member) || !isSid(number)) return ErrorCode.BadArguments
    const sid = BigInt(number)
    count(members.get(sid), -1)
    if (addressesOf(member).some((address) => (users.get(address) ?? 0) > 0)) return ErrorCode.BadArguments
    count(member, 1)
    members.set(sid, member)
  }
  const bySid = new Map([...members].sort(([one], [other]) => Number(one - other)))
  const next = { ...active, members: bySid, version }
  const isValid = votersAmong(members) >= fewestVoters && problemOf(next) === undefined
  return isValid ? next : ErrorCode.BadArguments
}

function partsOf(text: string | null, separator: string): readonly string[] {
  const parts = (text ?? '').split(separator).map((part) => part.trim())
  return parts.filter((part) => part !== '')
}

/** Whether a line has a sid, weight or the like that is no number, or too great a port. */
function hasUnreadableNumber({ key, value }: Property): boolean {
  if (key === 'version') return !/^[\da-f]+$/i.test(value)
  const [, kind, number] = /^(server|group|weight)\.(.*)$/.exec(key) ?? []
  if (number === undefined) return false
  if (!isWholeNumber(number)) return true
  if (kind !== 'server') return !value.split(':').every(isWholeNumber)
  return value.split(/[:;|]/).some((part) => /^\d+$/.test(part) && Number(part) > 65_535)
}

function isWholeNumber(text: string): boolean {
  return /^-?\d+$/.test(text)
}

function isSid(text: string): boolean {
  return /^\d+$/.test(text) && BigInt(text) <= greatestSid
}

function hasClientPort({ client, secureClient }: Member): boolean {
  return client !== undefined || secureClient !== undefined
}

/** RECONFIGURATION-12: the addresses that no two servers may share. Wildcard and loopback client addresses are exempt. */
function addressesOf({ quorum, election, client, secureClient }: Member): readonly string[] {
  const forClients = [client, secureClient]
    .filter((address) => address !== undefined)
    .filter(({ host }) => !isEverywhere(host) && !isLoopback(host))
  return [...quorum, ...election, ...forClients].map(({ host, port }) => `${host}:${port}`)
}

function votersAmong(members: ReadonlyMap<unknown, Member | undefined>): number {
  return [...members.values()].filter((member) => member?.role === 'participant').length
}
