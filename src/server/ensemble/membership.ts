/** Derives a server's `Membership` from the ensemble's configuration: its role, ports, quorums and peer addresses, for elections and Zab. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Quorums } from '../../core/broadcast/quorums.js'
import { withSharedNames } from '../../core/election/known-addresses.js'
import type { QuorumVerifier } from '../../core/quorum/quorum-verifier.js'
import { configText, type EnsembleConfig, verifierOf } from '../config/ensemble-config.js'
import { memberText } from '../config/members.js'
import type { Configuration } from './configuration.js'
import type { Membership } from './role.js'

/** The server's own role and ports are fixed at this call. Quorums and peer addresses track later reconfigurations. */
export function currentMembership(sid: bigint, configuration: Configuration): Membership {
  const { active, seen } = configuration
  const own = configuration.memberOf(sid)!
  return {
    sid,
    // RECONFIGURATION-34: an unlisted server is a follower. RECONFIGURATION-47: so is an observer with a pending promotion.
    isObserver: active.members.get(sid)?.role === 'observer' && seen.members.get(sid)?.role !== 'participant',
    quorums: new CurrentQuorums(configuration),
    line: `server.${sid}=${memberText(own)}`,
    electionPorts: own.election.map(({ port }) => port),
    ownQuorumAddresses: own.quorum,
    get voterCount() {
      return verifierOf(configuration.active).voters.size
    },
    get otherVoters() {
      return describeOtherVoters(sid, configuration)
    },
    get configText() {
      return configText(configuration.active)
    },
    get configVersion() {
      return configuration.version
    },
    quorumAddressesOf: (of) => {
      const { active, seen } = configuration
      return withSharedNames((active.members.get(of) ?? seen.members.get(of))?.quorum ?? [])
    },
  }
}

function describeOtherVoters(sid: bigint, { active, first }: Configuration): string | undefined {
  const [counted, listed] = [active, first].map((list) => [...verifierOf(list).voters].join(', '))
  const isUnlisted = !active.members.has(sid)
  if (counted === listed && !isUnlisted) return undefined
  return `${counted}; zoo.cfg had ${listed} at the start${isUnlisted ? '; this server has no vote' : ''}`
}

/** `seen` is the proposed configuration, or else `active`. `now` needs a quorum of `active`, and `both` a quorum of each. */
interface EffectiveConfigs {
  readonly active: EnsembleConfig
  readonly seen: EnsembleConfig
  readonly now: Quorums
  readonly both: Quorums
}

/** The quorums of the configurations that are in force at each moment. */
class CurrentQuorums implements Quorums {
  private kept: EffectiveConfigs | undefined

  constructor(private readonly configuration: Configuration) {}

  isVoter(sid: bigint): boolean {
    return this.inForce().both.isVoter(sid)
  }

  /** RECONFIGURATION-21: a pending configuration decides about later proposals only. */
  isQuorum(sids: ReadonlySet<bigint>, zxid?: Zxid): boolean {
    const { seen, now, both } = this.inForce()
    const isEarlier = zxid !== undefined && zxid < (seen.version ?? 0n)
    return (isEarlier ? now : both).isQuorum(sids)
  }

  get active(): Quorums | undefined {
    const { now, both } = this.inForce()
    return now === both ? undefined : now
  }

  private inForce(): EffectiveConfigs {
    const { active, seen } = this.configuration
    if (this.kept?.active === active && this.kept.seen === seen) return this.kept
    const now = verifierOf(active)
    return (this.kept = { active, seen, now, both: active === seen ? now : bothQuorums(active, seen) })
  }
}

/** BROADCAST-104, QUORUM-30: while a new configuration is proposed, quorums need both. */
export function bothQuorums(
  active: EnsembleConfig,
  seen: EnsembleConfig,
): Pick<QuorumVerifier, 'voters' | 'isVoter' | 'isQuorum' | 'weightOf'> {
  const [now, next] = [verifierOf(active), verifierOf(seen)]
  if (seen === active) return now
  return {
    voters: new Set([...now.voters, ...next.voters].sort((one, other) => Number(one - other))),
    isVoter: (sid) => now.isVoter(sid) || next.isVoter(sid),
    isQuorum: (sids) => now.isQuorum(sids) && next.isQuorum(sids),
    // ELECTION-14: a server with weight in either configuration can be elected.
    weightOf: (sid) => now.weightOf(sid) || next.weightOf(sid),
  }
}
