/** RECONFIGURATION-52: compares lists of members by their addresses as written. Two spellings of a host count as two machines. */
import { type EnsembleConfig, hasSameServers, hasSameVotes } from '../config/ensemble-config.js'
import { isEverywhere, isLoopback, type Member, type MemberAddress } from '../config/members.js'

type Lists = readonly EnsembleConfig[]

/**
 * Whether `ours` agree with `theirs`, so that both describe one ensemble.
 * @param earlier the lists that this server had before `theirs`
 */
export function agrees(sid: bigint, ours: Lists, theirs: Lists, earlier: Lists = []): boolean {
  if (theirs.length === 0) return false
  if (namesOtherServer(sid, ours, theirs)) return true
  if (theirs.every((list) => ours.some((own) => hasSameServers(own, list)))) return true
  const known = linesOf([...earlier, ...theirs])
  const shared = linesOf(ours).filter(([of]) => known.some(([other]) => other === of))
  const identifies = identifiesIn(theirs)
  // A list without other servers makes a copy contact nobody, so a former member is evidence enough.
  const isAlone = linesOf(theirs).every(([of]) => of === sid)
  const isMember = (of: bigint) => isAlone || of === sid || theirs.some(({ members }) => members.has(of))
  const named = shared.flatMap((line) =>
    isMember(line[0]) && isAmong(line, known, identifies) ? [line[0]] : [],
  )
  // Where reconfigs use IP addresses, the name of an added server is in no earlier list.
  if (named.includes(sid) && named.some((of) => of !== sid)) return true
  return named.length > 0 && shared.every((line) => isWildcard(line[1]) || isAmong(line, known))
}

/** Whether `ours` have another server of `theirs`, with its number and an address that identifies a machine. */
export function namesOtherServer(sid: bigint, ours: Lists, theirs: Lists): boolean {
  const [known, identifies] = [linesOf(theirs), identifiesIn(theirs)]
  return linesOf(ours).some((line) => line[0] !== sid && isAmong(line, known, identifies))
}

/** Whether a server of `ours` has an address of `theirs`, whatever its number and even if that is a wildcard. */
export function sharesAddress(ours: readonly Member[], theirs: Lists): boolean {
  return linesOf(theirs).some(([, other]) => ours.some((member) => hasAddressOf(member, other)))
}

/** Whether two lists have the same votes, and the same addresses for the other voters. */
export function hasSameVoters(sid: bigint, ours: EnsembleConfig, theirs: EnsembleConfig): boolean {
  const known = linesOf([theirs])
  const others = linesOf([ours]).filter(([of, { role }]) => of !== sid && role === 'participant')
  return hasSameVotes(ours, theirs) && others.every((line) => isAmong(line, known))
}

/** Whether `theirs` have each other server of `ours`, at its address. */
export function knowsOtherServers(sid: bigint, ours: EnsembleConfig, theirs: Lists): boolean {
  const known = linesOf(theirs)
  return linesOf([ours]).every((line) => line[0] === sid || isAmong(line, known))
}

/** The servers that `ours` list at another address than `theirs` do. A wildcard could be the same address. */
export function findMoved(ours: EnsembleConfig, theirs: Lists): readonly bigint[] {
  const known = linesOf(theirs)
  return linesOf([ours]).flatMap((line) => (isWildcard(line[1]) || isAmong(line, known) ? [] : [line[0]]))
}

export const hasAddressOf = (one: Member, other: Member): boolean =>
  addressesOf(one).some((address) => addressesOf(other).some((each) => isSameAddress(each, address)))

export const isWildcard = (member: Member): boolean =>
  addressesOf(member).every(({ host }) => isEverywhere(host))

type Line = readonly [sid: bigint, member: Member]

const linesOf = (lists: Lists): readonly Line[] => lists.flatMap(({ members }) => [...members])

const addressesOf = ({ quorum, election }: Member): readonly MemberAddress[] =>
  [...quorum, ...election].map(({ host, port }) => ({ host: normalize(host), port }))

/** Apache writes every group of an IPv6 address, such as `0:0:0:0:0:0:0:1` for `::1`. */
function normalize(host: string): string {
  const url = `http://[${host}]`
  return host.includes(':') && URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : host.toLowerCase()
}

const isSameAddress = (one: MemberAddress, other: MemberAddress): boolean =>
  one.host === other.host && one.port === other.port

/** Every machine has the wildcard and a loopback address. The latter still tells apart ensembles that run on one machine. */
function identifiesIn(lists: Lists): (host: string) => boolean {
  const hosts = linesOf(lists).flatMap(([, member]) => addressesOf(member).map(({ host }) => host))
  const isLocal = hosts.every((host) => isLoopback(host) || isEverywhere(host))
  return (host) => !isEverywhere(host) && (isLocal || !isLoopback(host))
}

function isAmong(
  [sid, member]: Line,
  lines: readonly Line[],
  counts: (host: string) => boolean = () => true,
): boolean {
  const known = lines.flatMap(([of, other]) => (of === sid ? addressesOf(other) : []))
  return addressesOf(member).some(
    (address) => counts(address.host) && known.some((each) => isSameAddress(each, address)),
  )
}
