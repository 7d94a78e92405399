/**
 * ENSEMBLE-47: the invariants of `composed-network.ts`: those of election and of broadcast, and that both agree on a server's
 * role. ELECTION-83 is missing: it compares with a voter's history at the time of its vote, which changes here.
 */
import {
  type PairInvariant,
  pairInvariants,
  serverInvariants,
  stepRules,
  wholeInvariants,
} from '../election/election-invariants.js'
import { isLooking } from '../election/process-state.js'
import type { Server as Voter } from '../election/election-types.js'
import type { VoteOrder } from '../election/vote.js'
import type { ComposedLocal } from './composed-server.js'
import type { Invariant } from '../notation/invariant.js'
import { type Each as OfServer, noted, ofEach, ofKnown, ofPairs, ofWorld } from './ensemble-invariants.js'
import type { World } from './ensemble-world.js'
import { ofTheirServers } from './server-invariants.js'

export type Each = OfServer<ComposedLocal>

export interface All {
  readonly locals: readonly ComposedLocal[]
  readonly world: World
}

/** A step that violates an election rule records that in the global history (`World`). These invariants report it. */
export const ofSteps: readonly Invariant<[World]>[] = Object.entries(stepRules).map(([rule, name]) =>
  noted(rule, name),
)

/** The state of a server's life that corresponds to its election's state. */
function lifeOf({ election: { value } }: ComposedLocal): string {
  if (isLooking({ value })) return 'looking'
  const outer = value.split('.')[0]!
  return outer === 'observing' ? 'following' : outer
}

export const agreeing: Invariant<[Each]> = {
  rule: 'ENSEMBLE-41',
  name: 'a server has the role on which it has settled, and the leader',
  broken({ local }) {
    const { election, server } = local
    if (election.value === 'stopped')
      return server.life === 'down' || server.life === 'looking'
        ? null
        : `it is ${server.life}, and has no election`
    if (lifeOf(local) !== server.life) return `it is ${server.life}, and its election says ${election.value}`
    if (server.life !== 'following' || server.peer.leader === election.vote?.leader) return null
    return `it follows ${server.peer.leader}, and has settled on ${election.vote?.leader}`
  },
}

/** ELECTION-86 doesn't apply to votes with replaced epochs, and so not after a leader was established. */
function untilEstablished({ rule, name, broken }: PairInvariant): Invariant<[All]> {
  return {
    rule,
    name,
    broken({ locals, world }) {
      if (world.established.length > 0) return null
      for (const [at, one] of locals.entries())
        for (const other of locals.slice(at + 1)) {
          const found = broken(one.election, other.election)
          if (found !== null) return found
        }
      return null
    },
  }
}

/** The invariants by what they read: `each` one server, `pair` two, `known` a server and the history, `all` the whole state. */
export function composedInvariants(voters: readonly Voter[], order?: VoteOrder) {
  const ofServers = ofTheirServers<ComposedLocal>({ each: ofEach, pair: ofPairs, known: ofKnown })
  const each: readonly Invariant<[Each]>[] = [
    ...ofServers.each,
    ...serverInvariants.map(({ rule, name, broken }) => ({
      rule,
      name,
      broken: ({ process, local }: Each) => broken(voters[process]!, local.election, order),
    })),
    agreeing,
  ]
  const all: readonly Invariant<[All]>[] = [
    ...pairInvariants.map(untilEstablished),
    ...wholeInvariants.map(({ rule, name, broken }) => ({
      rule,
      name,
      broken: ({ locals }: All) =>
        broken(
          voters,
          locals.map(({ election }) => election),
        ),
    })),
  ]
  return { ...ofServers, world: [...ofWorld, ...ofSteps], each, all }
}
