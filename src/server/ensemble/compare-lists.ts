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
  const isMember = (of: bigint) => of === sid || theirs.some(({ members }) => members.has(of))
  return (
    shared.every((line) => isWildcard(line[1]) || isAmong(line, known)) &&
    shared.some((line) => isMember(line[0]) && isAmong(line, known, identifies))
  )
}

/** Whether `ours` have another server of `theirs`, with its number and an address that identifies a machine. */
export function namesOtherServer(sid: bigint, ours: Lists, theirs: Lists): boolean {
  const [known, identifies] = [linesOf(theirs), identifiesIn(theirs)]
  return linesOf(ours).some((line) => line[0] !== sid && isAmong(line, known, identifies))
}

/** Whether two lists have the same votes, and the same addresses for the other voters. */
export function hasSameVoters(sid: bigint, ours: EnsembleConfig, theirs: EnsembleConfig): boolean {
  const known = linesOf([theirs])
  const others = linesOf([ours]).filter(([of, { role }]) => of !== sid && role === 'participant')
  return hasSameVotes(ours, theirs) && others.every((line) => isAmong(line, known))
}

export const isWildcard = ({ quorum }: Member): boolean => quorum.every(({ host }) => isEverywhere(host))

type Line = readonly [sid: bigint, member: Member]

const linesOf = (lists: Lists): readonly Line[] => lists.flatMap(({ members }) => [...members])

const addressesOf = ({ quorum, election }: Member): readonly MemberAddress[] => [...quorum, ...election]

/** Every machine has the wildcard and a loopback address. The latter still tells apart ensembles that run on one machine. */
function identifiesIn(lists: Lists): (host: string) => boolean {
  const hosts = linesOf(lists).flatMap(([, member]) => addressesOf(member).map(({ host }) => host))
  const isLocal = hosts.every((host) => isLoopback(host) || isEverywhere(host))
  return (host) => !isEverywhere(host) && (isLocal || !isLoopback(host))
}

function isAmong([sid, member]: Line, lines: readonly Line[], counts = (_host: string) => true): boolean {
  const known = lines.flatMap(([of, other]) => (of === sid ? addressesOf(other) : []))
  return addressesOf(member).some(
    ({ host, port }) =>
      counts(host) &&
      known.some((each) => each.port === port && each.host.toLowerCase() === host.toLowerCase()),
  )
}
