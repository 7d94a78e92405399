/** The ensemble that a `zoo.cfg` describes: its members and quorums. */
import { QuorumVerifier } from '../../core/quorum/quorum-verifier.js'
import { counterOf } from '../../core/tree/zxid.js'
import { type Member, memberText } from './members.js'

export interface EnsembleConfig {
  /** By sid, ascending. */
  readonly members: ReadonlyMap<bigint, Member>
  /** Members of groups, by the group's number. */
  readonly groups: ReadonlyMap<bigint, readonly bigint[]>
  readonly weights: ReadonlyMap<bigint, bigint>
  /** BROADCAST-100: 0, or the zxid with which it was established. */
  readonly version?: bigint
}

/** The first problem of an ensemble as a whole; undefined if there is none. Follows the file's name in the message. */
export function problemOf({ members, groups, weights }: EnsembleConfig): string | undefined {
  const voters = votersOf(members)
  if (voters.length === 0) return 'every server is an observer; expected a participant'
  const addresses = new Map<string, bigint>()
  for (const [sid, { quorum, election }] of members)
    for (const { host, port } of [...quorum, ...election]) {
      const address = `${host}:${port}`
      const other = addresses.get(address)
      if (other !== undefined)
        return `server.${other} and server.${sid} both have ${address}; expected a different address for each port`
      addresses.set(address, sid)
    }
  for (const [sid, weight] of weights) {
    if (!members.has(sid)) return `weight.${sid} has no server; expected a line server.${sid}`
    if (weight < 0n) return `weight.${sid} is ${weight}; expected 0 or more` // QUORUM-20
  }
  return problemOfGroups(voters, groups, weights)
}

// QUORUM-20: each voter is in exactly one group.
function problemOfGroups(
  voters: readonly bigint[],
  groups: EnsembleConfig['groups'],
  weights: EnsembleConfig['weights'],
): string | undefined {
  if (groups.size === 0)
    return weights.size === 0 ? undefined : 'there are weights but no groups; expected a line group.N'
  const voting = new Set(voters)
  const groupOf = new Map<bigint, bigint>()
  for (const [group, sids] of groups)
    for (const sid of sids) {
      if (!voting.has(sid))
        return `group.${group} has server ${sid}, an observer or unknown; expected participants`
      const other = groupOf.get(sid)
      if (other !== undefined)
        return `server ${sid} is in group.${other} and group.${group}; expected it in one group`
      groupOf.set(sid, group)
    }
  const without = voters.filter((sid) => !groupOf.has(sid))
  return without.length === 0
    ? undefined
    : `server ${without.join(', ')} is in no group; expected every participant in a group`
}

/** Whose votes count. */
export function verifierOf({ members, groups, weights }: EnsembleConfig): QuorumVerifier {
  return new QuorumVerifier({ voters: votersOf(members), groups, weights })
}

/** The ensemble as text, for other servers and for `/zookeeper/config` (RECONFIGURATION-60). */
export function configText({ members, groups, weights, version = 0n }: EnsembleConfig): string {
  const lines = [
    ...[...members].map(([sid, member]) => `server.${sid}=${memberText(member)}`),
    ...[...groups].map(([group, sids]) => `group.${group}=${sids.join(':')}`),
    ...(groups.size === 0 ? [] : votersOf(members).map((sid) => `weight.${sid}=${weights.get(sid) ?? 1n}`)),
    `version=${version.toString(16)}`,
  ]
  return lines.join('\n')
}

/** The ensemble in one line, without its version. */
export const serversText = (ensemble: EnsembleConfig): string =>
  configText(ensemble).split('\n').slice(0, -1).join(' ')

/** The sids of the voters, for messages. */
export const formatVoters = ({ members }: EnsembleConfig): string => votersOf(members).join(', ')

export const hasSameServers = (one: EnsembleConfig, other: EnsembleConfig): boolean =>
  serversText(one) === serversText(other)

export const versionOf = (ensemble: EnsembleConfig | undefined): bigint => ensemble?.version ?? 0n

/** BROADCAST-101: the versions of first lists have the counter 0. */
export const isFromReconfig = (ensemble: EnsembleConfig | undefined): boolean =>
  counterOf(versionOf(ensemble)) !== 0n

/** Whether the same servers decide in both, each with the same weight. */
export function hasSameVotes(one: EnsembleConfig, other: EnsembleConfig): boolean {
  const votesOf = ({ members, groups, weights }: EnsembleConfig) =>
    [
      ...[...groups].map(([group, sids]) => `${group}=${sids.join(':')}`),
      // Weights count only in groups.
      ...votersOf(members).map((sid) => `${sid}*${groups.size === 0 ? 1n : (weights.get(sid) ?? 1n)}`),
    ].join()
  return votesOf(one) === votesOf(other)
}

function votersOf(members: EnsembleConfig['members']): bigint[] {
  return [...members].filter(([, { role }]) => role === 'participant').map(([sid]) => sid)
}
