/** Compatibility shim for the old imports `zoospec/spec/election/{invariants,network,network-words,words}`. */
import {
  formatNotification,
  formatServer,
  formatVote,
  formatZxid,
} from '../../spec/election/format-election.js'
import { formatAction, type ElectionWorldAction } from '../../spec/election/format-election-step.js'
import type { StepElection } from '../../spec/election/step-election.js'
import { boundedElection, type ElectionBounds } from '../check/systems/bounded-election.js'

export * from '../../spec/election/election-invariants.js'
export type * from '../../spec/election/election-network.js'
export type { BrokenByStep, ElectionWorld } from '../../spec/election/election-world.js'
export type { Shown } from '../../spec/election/format-election.js'
export type { ElectionBounds, ElectionWorldAction }

/** The network within bounds. */
export const electionNetwork = (bounds: ElectionBounds, step?: StepElection) => boundedElection(bounds, step)

export const actionText = (action: ElectionWorldAction, sids: readonly number[]): string =>
  formatAction(
    action,
    sids.map((sid) => `server ${sid}`),
  )
export const notificationText = formatNotification
export const serverText = formatServer
export const voteText = formatVote
export const zxidText = formatZxid
