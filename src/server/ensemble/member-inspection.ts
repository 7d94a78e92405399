/** The data behind the four-letter words of a member of an ensemble. */
import type { ServerConfig } from '../config/config.js'
import { readOnlyMode } from '../four-letter/format-answer.js'
import type { MemberView } from '../inspect.js'
import { gauge } from '../metrics/family.js'
import type { Membership, Role } from './role.js'

/** The roles as `srvr` shows them. */
export const modes = {
  leading: 'leader',
  following: 'follower',
  observing: 'observer',
  readOnly: readOnlyMode,
} as const

/** Apache's number of fast leader election. */
const fastLeaderElection = 3

/** @param role undefined in read-only mode */
export function memberView(config: ServerConfig, members: Membership, role: Role | undefined): MemberView {
  return {
    sid: Number(members.sid),
    mode: modes[role?.name ?? 'readOnly'],
    // Clients are served in broadcast alone.
    peerState: role && `${role.name} - broadcast`,
    metrics: () =>
      role === undefined ? [] : [gauge('quorum_size', members.voterCount, 'Voters'), ...role.metrics],
    configuration: () => [
      ['initLimit', config.initLimit],
      ['syncLimit', config.syncLimit],
      ['electionAlg', fastLeaderElection],
      ['electionPort', members.electionPorts.join('|')],
      ['quorumPort', members.ownQuorumAddresses.map(({ port }) => port).join('|')],
      ['peerType', members.isObserver ? 1 : 0],
    ],
    membership: members.configText,
    proposalSizes: role?.proposalSizes,
  }
}
