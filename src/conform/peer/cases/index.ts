/** All test cases of `zoospec conform peer`, which tests one server against scripted ensemble members. */
import type { PeerCase } from '../peer-case.js'
import { discoveryCases } from './discovery-cases.js'
import { electionCases } from './election-cases.js'
import { electionPortCases } from './election-port-cases.js'
import { evenElectionCases, evenLeaderCases } from './even-ensemble-cases.js'
import { followerCases } from './follower-cases.js'
import { followerClientCases } from './follower-client-cases.js'
import { joiningCases } from './joining-cases.js'
import { leaderCases } from './leader-cases.js'
import { leaderDiscoveryCases } from './leader-discovery-cases.js'
import { learnerSyncCases } from './learner-sync-cases.js'
import { localFollowerCases, localLeaderCases } from './local-session-cases.js'
import { lostLeaderCases } from './lost-leader-cases.js'
import { observerCases } from './observer-cases.js'
import { changingFollowerCases, changingLeaderCases } from './reconfiguration-cases.js'
import { seenZxidCases } from './seen-zxid-cases.js'
import { storageCases } from './storage-cases.js'
import { synchronizationCases } from './synchronization-cases.js'
import { truncationCases } from './truncation-cases.js'

/** The groups of cases, in the order in which a new implementation needs them. */
export const peerLevels = ['election', 'follower', 'leader', 'features'] as const
export type PeerLevel = (typeof peerLevels)[number]

const byLevel: Readonly<Record<PeerLevel, readonly PeerCase[]>> = {
  election: [...electionCases, ...joiningCases, ...electionPortCases, ...evenElectionCases],
  follower: [
    ...discoveryCases,
    ...synchronizationCases,
    ...truncationCases,
    ...storageCases,
    ...followerCases,
    ...followerClientCases,
    ...lostLeaderCases,
  ],
  leader: [
    ...leaderDiscoveryCases,
    ...learnerSyncCases,
    ...leaderCases,
    ...seenZxidCases,
    ...evenLeaderCases,
  ],
  features: [
    ...observerCases,
    ...localFollowerCases,
    ...localLeaderCases,
    ...changingFollowerCases,
    ...changingLeaderCases,
  ],
}

export const allPeerCases: readonly PeerCase[] = peerLevels.flatMap((level) => byLevel[level])

/** The cases of one level. Some of a follower continue with it as the leader: what it passes on to learners (BROADCAST-16). */
export function casesOfLevel(level: PeerLevel): readonly PeerCase[] {
  const leads = ({ rules }: PeerCase): boolean => rules.includes('BROADCAST-16')
  if (level === 'follower') return byLevel.follower.filter((each) => !leads(each))
  return level === 'leader' ? [...byLevel.follower.filter(leads), ...byLevel.leader] : byLevel[level]
}
