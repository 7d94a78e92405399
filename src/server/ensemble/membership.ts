/** Derives a server's `Membership` from the ensemble's configuration: its role, ports, quorums and peer addresses, for elections and Zab. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Quorums } from '../../core/broadcast/quorums.js'
import { withSharedNames } from '../../core/election/known-addresses.js'
import type { QuorumVerifier } from '../../core/quorum/quorum-verifier.js'
import { configText, formatVoters, verifierOf } from '../config/ensemble-config.js'
import { memberText } from '../config/members.js'
import type { Configuration, CountedLists } from './configuration.js'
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
  const [counted, listed] = [active, first].map(formatVoters)
  const isUnlisted = !active.members.has(sid)
  if (counted === listed && !isUnlisted) return undefined
  return `${counted}; zoo.cfg had ${listed} at the start${isUnlisted ? '; this server has no vote' : ''}`
}

/** `now` ignores the proposed configuration, and `both` needs a quorum of it too. */
interface EffectiveConfigs extends CountedLists {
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

  isNewVoter(sid: bigint): boolean {
    return this.configuration.isNewVoter(sid)
  }

  get active(): Quorums | undefined {
    const { now, both } = this.inForce()
    return now === both ? undefined : now
  }

  private inForce(): EffectiveConfigs {
    const { active, seen, previous } = this.configuration
    const { kept } = this
    if (kept?.active === active && kept.seen === seen && kept.previous === previous) return kept
    const both = jointQuorums({ active, seen, previous })
    return (this.kept = { active, seen, previous, both, now: active === seen ? both : verifierOf(active) })
  }
}

/**
 * BROADCAST-104, QUORUM-30: while a new configuration is proposed, quorums need both. They also need each list of an earlier
 * leader (HISTORY-31), but that gives no further server a vote.
 */
export function jointQuorums({
  active,
  seen,
  previous,
}: CountedLists): Pick<QuorumVerifier, 'voters' | 'isVoter' | 'isQuorum' | 'weightOf'> {
  const [now, next] = [verifierOf(active), verifierOf(seen)]
  if (seen === active && previous.length === 0) return now
  const all = [now, next, ...previous.map(verifierOf)]
  return {
    voters: new Set([...now.voters, ...next.voters].sort((one, other) => Number(one - other))),
    isVoter: (sid) => now.isVoter(sid) || next.isVoter(sid),
    isQuorum: (sids) => all.every((each) => each.isQuorum(sids)),
    // ELECTION-14: a server with weight in either configuration can be elected.
    weightOf: (sid) => now.weightOf(sid) || next.weightOf(sid),
  }
}
