/** Derives the voters and quorums from an ensemble's configuration, so that the post-mortem can predict which server would be elected. */
import { QuorumVerifier } from '../core/quorum/quorum-verifier.js'
import type { ServerScan } from './files/scan-server.js'
import type { History } from './history.js'
import { isMajority, observersIn, sidsIn } from './members.js'
import { namesOf } from './server-names.js'

export interface Electorate {
  /** Whether a configuration lists the voters. If not, each server whose data folder was given counts as one. */
  readonly isListed: boolean
  isQuorum(names: readonly string[]): boolean
  /** Not an observer, nor a server of weight 0. */
  mayLead(name: string): boolean
}

const isSid = (name: string): boolean => /^\d+$/.test(name)

/** @param members the text of the newest configuration. Without it, or without ids, each folder has a vote */
export function electorateOf(members: string | undefined, servers: readonly ServerScan[]): Electorate {
  const observers = observersIn(members)
  const names = namesOf(servers)
  if (members === undefined || !names.every(isSid)) {
    const voters = names.filter((name) => !observers.includes(name))
    return {
      isListed: false,
      isQuorum: (some) => isMajority(some, voters),
      mayLead: (name) => voters.includes(name),
    }
  }
  const keys = (kind: string) =>
    [...members.matchAll(new RegExp(`^\\s*${kind}\\.(\\d+)[ \\t=:]+(\\d+(?::\\d+)*)`, 'gm'))].map(
      ([, key, value]) => [BigInt(key!), value!.split(':').map(BigInt)] as const,
    )
  const verifier = new QuorumVerifier({
    voters: sidsIn(members)
      .filter((sid) => !observers.includes(sid))
      .map(BigInt),
    groups: new Map(keys('group')),
    weights: new Map(keys('weight').map(([sid, [weight]]) => [sid, weight!])),
  })
  const isWeightless = (sid: bigint) => verifier.isVoter(sid) && verifier.weightOf(sid) === 0n
  return {
    isListed: true,
    isQuorum: (some) => verifier.isQuorum(new Set(some.map(BigInt))),
    mayLead: (name) => !observers.includes(name) && !isWeightless(BigInt(name)),
  }
}

/** An electable server with the newest writes; undefined if only observers or servers of weight 0 have them. */
export function newestCandidate(
  servers: readonly ServerScan[],
  history: History,
  { mayLead }: Electorate,
): ServerScan | undefined {
  return [history.newest, ...servers.toSorted((a, b) => b.currentEpoch - a.currentEpoch)].find(
    (server) =>
      mayLead(server.name) && (server === history.newest || history.upTo(server.last) >= history.head),
  )
}
