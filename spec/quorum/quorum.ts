/** Quorum systems (majority, weighted, hierarchical, listed) as pure functions over server ids, for election and broadcast. */
import { subsets } from '../notation/subsets.js'

/** A server's number in its ensemble. */
export type Sid = number

/** A voter and its weight (QUORUM-20). */
export interface Member {
  readonly sid: Sid
  /** Not negative. */
  readonly weight: number
}

/** How an ensemble decides. */
export type QuorumSystem =
  | { readonly kind: 'majority'; readonly voters: readonly Sid[] }
  | { readonly kind: 'hierarchical'; readonly groups: readonly (readonly Member[])[] }
  /** Every set that contains one of these. Voters that may not lead have weight 0 (QUORUM-24). */
  | {
      readonly kind: 'listed'
      readonly voters: readonly Sid[]
      readonly quorums: readonly (readonly Sid[])[]
      readonly leaders: readonly Sid[]
    }

/** More than half of the voters (QUORUM-12). */
export function majority(voters: readonly Sid[]): QuorumSystem {
  return { kind: 'majority', voters }
}

/** More than half of the weight: a hierarchy of one group (QUORUM-22). */
export function weighted(members: readonly Member[]): QuorumSystem {
  return { kind: 'hierarchical', groups: [members] }
}

/** More than half of the weight in each of more than half of the groups (QUORUM-21). */
export function hierarchical(groups: readonly (readonly Member[])[]): QuorumSystem {
  return { kind: 'hierarchical', groups }
}

/** The quorums of a protocol (QUORUM-35): `epoch` elects a leader and accepts its epoch, `write` has committed writes on disk. */
export type Decision = 'epoch' | 'write'

/** Other quorums than majorities, as a variant defines them. Missing functions keep the default. */
export interface QuorumRules {
  /** Whether some servers can elect a leader and accept its epoch. */
  readonly epoch?: (servers: readonly Sid[], voters: readonly Sid[]) => boolean
  /** Whether some servers are enough to commit a write, or a leader's initial history. */
  readonly write?: (servers: readonly Sid[], voters: readonly Sid[]) => boolean
  /** Whether a server may lead; by default every server may. */
  readonly mayLead?: (server: Sid) => boolean
}

/** The smallest quorums by a rule; every set that contains one is a quorum too (QUORUM-41). */
export function listed(
  voters: readonly Sid[],
  isEnough: (servers: readonly Sid[], voters: readonly Sid[]) => boolean,
  mayLead: (server: Sid) => boolean = () => true,
): QuorumSystem {
  const sets = subsets(voters).filter((servers) => isEnough(servers, voters))
  const isLeast = (set: readonly Sid[]): boolean =>
    !sets.some((other) => other.length < set.length && other.every((sid) => set.includes(sid)))
  return { kind: 'listed', voters, quorums: sets.filter(isLeast), leaders: voters.filter(mayLead) }
}

/** The servers that vote, in ascending order (QUORUM-10). */
export function votersOf(system: QuorumSystem): readonly Sid[] {
  const voters = system.kind === 'hierarchical' ? system.groups.flat().map(({ sid }) => sid) : system.voters
  return [...voters].sort((a, b) => a - b)
}

/** The weight of a server's vote (QUORUM-13); 0 for servers that don't vote. */
export function weightOf(system: QuorumSystem, sid: Sid): number {
  if (system.kind !== 'hierarchical') {
    const { leaders } = system.kind === 'listed' ? system : { leaders: system.voters }
    return leaders.includes(sid) ? 1 : 0
  }
  return system.groups.flat().find((member) => member.sid === sid)?.weight ?? 0
}

/** Whether a set of servers contains a quorum. Servers that don't vote are ignored (QUORUM-11). */
export function isQuorum(system: QuorumSystem, servers: readonly Sid[]): boolean {
  if (system.kind === 'majority') {
    return 2 * system.voters.filter((sid) => servers.includes(sid)).length > system.voters.length
  }
  if (system.kind === 'listed')
    return system.quorums.some((quorum) => quorum.every((sid) => servers.includes(sid)))
  // QUORUM-23: groups without weight are ignored.
  const groups = system.groups.filter((group) => weight(group) > 0)
  const won = groups.filter(
    (group) => 2 * weight(group.filter(({ sid }) => servers.includes(sid))) > weight(group),
  )
  return 2 * won.length > groups.length
}

/** Whether a set is a quorum in each of several systems, for changes of the configuration (QUORUM-30). */
export function isQuorumOfAll(systems: readonly QuorumSystem[], servers: readonly Sid[]): boolean {
  return systems.every((system) => isQuorum(system, servers))
}

function weight(members: readonly Member[]): number {
  return members.reduce((sum, member) => sum + member.weight, 0)
}
