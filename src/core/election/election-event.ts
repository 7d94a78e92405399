/** The events of `election-machine.ts`. `election.ts` derives them from the server's inputs and from the time. */
import type { PeerState } from '../wire/peer/notification.js'
import type { OwnHistory, Vote } from './vote.js'

/** What a candidate's history shows: it lacks the receiver's last committed change (HISTORY-22), or no write was committed without it (HISTORY-32). */
export type Candidate = 'lacksCommitted' | 'isInEveryQuorum'

export interface PeerNotification {
  readonly from: bigint
  readonly state: PeerState
  readonly vote: Vote
  readonly round: bigint
  readonly candidate?: Candidate | undefined
}

export type ElectionEvent =
  | { readonly type: 'LOOK'; readonly history: OwnHistory }
  /** The set of voters has changed while this server is looking for a leader (ELECTION-77). */
  | { readonly type: 'RECONFIGURED'; readonly history: OwnHistory }
  | { readonly type: 'NOTIFICATION'; readonly heard: PeerNotification }
  /** No notification has arrived for a while (ELECTION-35). */
  | { readonly type: 'RESEND' }
  /** A quorum agrees, and either the wait for a better vote is over (ELECTION-46), or no better vote can arrive (ELECTION-49). */
  | { readonly type: 'SETTLE' }
  /** The leader's epoch is established (ELECTION-58). */
  | { readonly type: 'ESTABLISHED'; readonly peerEpoch: bigint }
  /** In a reconfiguration, the outgoing leader has chosen its successor (RECONFIGURATION-32). */
  | { readonly type: 'NAMED'; readonly leader: bigint }
