/**
 * The checker's model for refinement: `ensemble`, with the state of the proved abstract protocol as a history variable. Its only
 * invariant is that the abstract protocol allows each step. A step that it doesn't allow is a "departure".
 */
import { quorumsBy } from '../../../spec/broadcast/ensemble-quorums.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import type { Event, Server } from '../../../spec/ensemble/ensemble-server.js'
import type { View } from '../../../spec/ensemble/ensemble-world.js'
import { factsOf, type State } from '../../../spec/proof/evaluate.js'
import { changedProtocol } from '../../../spec/proof/protocol.js'
import { Departure, type Observed, type Refinement, refinementOf } from '../../../spec/proof/refinement.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Network, WorldSteps } from '../model/network.js'
import { refinementName } from '../proof/within-proof.js'
import { type EnsembleBounds, type BudgetedWorld, defaultBounds } from './ensemble-bounds.js'
import { renamedSid } from './ensemble-symmetry.js'
import { ensemble } from './ensemble-model.js'
import { type MappedNote, observe, onlyDepartures, type RefinedWorld, withMapping } from './mapped-network.js'

export function refinement(
  bounds: Partial<EnsembleBounds>,
  variant?: Variant,
): Network<Server, Event, Packet, RefinedWorld<BudgetedWorld>, MappedNote<Observed>, View> {
  const { servers, observers } = { ...defaultBounds, ...bounds }
  // oxlint-disable-next-line no-unused-vars -- the proof says nothing of goals
  const { goal, symmetry, ...network } = ensemble(bounds, variant)
  const protocol = changedProtocol(zab, variant?.proof)
  const sids = Array.from({ length: servers + observers }, (_, at) => at + 1)
  const mapping = refinementOf(protocol, sids, quorumsBy(variant?.quorums ?? {}, sids.slice(0, servers)))
  const mapped = withMapping(network, {
    ...mapping,
    initial: firstState(mapping, network.initial().locals),
    lemmas: protocol.lemmas,
    observe,
    reduce: variant?.proof === undefined ? withoutSpent : (state) => state,
  })

  return {
    ...network,
    ...mapped,
    ...onlyDepartures(network, variant),
    name: refinementName,
    // The cast is safe: the environment's steps copy unknown fields, so they keep `abstract`.
    worldSteps: network.worldSteps as unknown as WorldSteps<Event, RefinedWorld<BudgetedWorld>, View>,
    ...(symmetry && {
      symmetry: {
        ...symmetry,
        world: (world: RefinedWorld<BudgetedWorld>, to: readonly number[]): RefinedWorld<BudgetedWorld> => ({
          ...symmetry.world(world, to),
          abstract: typeof world.abstract === 'string' ? world.abstract : renamed(world.abstract, to),
        }),
      },
    }),
  }
}

/** The abstract state for servers that start with data. Replays an epoch 1: all join server 1, it proposes, and all log. */
function firstState({ initial, follow }: Refinement, locals: readonly Server[]): State | Departure {
  const all = locals.map((server) => observe(server, []))
  const empty = { currentEpoch: 0, disk: [], leader: 1 }
  const steps: readonly (readonly [Sid, Observed])[] = [
    ...all.map((seen, at) => [at + 1, { ...seen, ...empty }] as const),
    [1, { ...all[0]!, proposed: all[0]!.disk }],
    ...all.map((seen, at) => [at + 1, seen] as const),
  ]
  return steps.reduce(
    (state, [sid, seen]) => (state instanceof Departure ? state : follow(state, sid, seen)),
    initial,
  )
}

/**
 * Forgets facts that no guard of `zab-steps.ts` can need again, so that fewer states differ: promises for a discovery that is over,
 * a leader that has left, and an overwritten currentEpoch. Without a fact, these guards allow no more than with it.
 */
function withoutSpent(state: State): State {
  const hasLeft = (sid: string, epoch: number) => factsOf(state, 'left', Number(sid)).includes(epoch)
  const entries = Object.entries(state).map(([key, facts]): readonly [string, readonly number[]] => {
    const [relation, first = '', second = ''] = key.split(' ')
    if (relation === 'current') return [key, facts.slice(-1)]
    if (relation === 'leads') return [key, facts.filter((epoch) => !hasLeft(first, epoch))]
    if (relation !== 'promised') return [key, facts]
    return [
      key,
      facts.filter((epoch) => !hasLeft(second, epoch) && !factsOf(state, 'started').includes(epoch)),
    ]
  })
  return Object.fromEntries(entries.filter(([, facts]) => facts.length > 0))
}

const serversOf = new Map(zab.relations.map(({ id, sorts }) => [id, sorts.map((sort) => sort === 'Server')]))

/** Permutes the server ids of a state. They occur only in its keys, since no relation has a server as its last argument. */
function renamed(state: State, to: readonly number[]): State {
  const entries = Object.entries(state).map(([key, facts]) => {
    const [relation, ...first] = key.split(' ')
    const isServer = serversOf.get(relation!)!
    return [
      [relation, ...first.map((each, at) => (isServer[at] ? renamedSid(Number(each), to) : each))].join(' '),
      facts,
    ] as const
  })
  return Object.fromEntries(entries)
}
