/** Classifies the ensemble models' actions for printing. A counterexample's leading `opening` steps collapse; `story` steps never do. */
import type { ComposedLocal } from '../../../spec/ensemble/composed-server.js'
import { isServing } from '../../../spec/ensemble/ensemble-invariants.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { WorldAction } from '../../../spec/ensemble/ensemble-world.js'
import { serverName } from '../../../spec/quorum/server-name.js'
import type { ActionPhase } from '../model/model.js'

const worldStages: Readonly<Record<WorldAction['do'], ActionPhase>> = {
  elect: 'opening',
  join: 'opening',
  request: 'story',
  snapshot: 'story',
  'give up': 'story',
  'hand over': 'story',
  crash: 'story',
  start: 'story',
  'disk error': 'story',
  cut: 'story',
  heal: 'story',
  silence: 'story',
  hear: 'story',
}

export const ensembleStages: Readonly<Record<string, ActionPhase>> = {
  ...worldStages,
  WRITE: 'opening',
  LOG: 'opening',
  SYNCHRONIZED: 'opening',
}

/** The epoch begins with a choice of disks. How servers start from there is the subject of this model. */
export const broadcastStages: Readonly<Record<string, ActionPhase>> = { ...ensembleStages, find: 'story' }

/** At first all servers are down. */
export const composedStages: Readonly<Record<string, ActionPhase>> = {
  ...ensembleStages,
  start: 'opening',
  SETTLE: 'opening',
  RESEND: 'opening',
}

/** The progress of the ensemble: `elected 3, followers synchronized`. */
export function describeOpening(locals: readonly (Server | ComposedLocal)[]): string {
  const servers = locals.map((local) => ('server' in local ? local.server : local))
  const leaders = servers.filter(({ life }) => life === 'leading').map(({ peer }) => peer.sid)
  if (leaders.length === 0) return 'no leader yet'
  const learners = servers.filter(({ life }) => life === 'following')
  const ready = learners.filter(isServing).map(({ peer }) => serverName(peer.sid, peer.ensemble))
  const isAll = ready.length > 1 && ready.length === learners.length
  const who = isAll ? 'followers' : ready.join(' and ') || 'nobody'
  return `elected ${leaders.join(' and ')}, ${who} synchronized`
}
