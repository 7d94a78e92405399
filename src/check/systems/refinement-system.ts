/**
 * The checker's model for refinement: `ensemble`, with the state of the proved abstract protocol as a history variable. Its only
 * invariant is that the abstract protocol allows each step. A step that it doesn't allow is a "departure".
 */
import { quorumsBy } from '../../../spec/broadcast/ensemble-quorums.js'
import type { Packet, Txn } from '../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import { isServing, isWithin } from '../../../spec/ensemble/ensemble-invariants.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Event, Server } from '../../../spec/ensemble/ensemble-server.js'
import type { View } from '../../../spec/ensemble/ensemble-world.js'
import { factsOf, type State } from '../../../spec/proof/evaluate.js'
import { changedProtocol, type Protocol } from '../../../spec/proof/protocol.js'
import { Departure, type Observed, type Refinement, refinementOf } from '../../../spec/proof/refinement.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Network, WorldSteps } from '../model/network.js'
import { refinementName, refinementRule } from '../proof/within-proof.js'
import { type Bounds, type BudgetedWorld, defaultBounds } from './ensemble-bounds.js'
import { renamedSid } from './ensemble-symmetry.js'
import { ensemble } from './ensemble-system.js'

/** After a departure, the abstract state is replaced by its description. */
type RefinedWorld = BudgetedWorld & { readonly abstract: State | string }
type Note = Seen | { readonly type: 'observed'; readonly seen: Observed }

export function refinement(
  bounds: Partial<Bounds>,
  variant?: Variant,
): Network<Server, Event, Packet, RefinedWorld, Note, View> {
  const { servers, observers } = { ...defaultBounds, ...bounds }
  // oxlint-disable-next-line no-unused-vars -- the proof says nothing of goals
  const { goal, symmetry, ...network } = ensemble(bounds, variant)
  const protocol = changedProtocol(zab, variant?.proof)
  const sids = Array.from({ length: servers + observers }, (_, at) => at + 1)
  const mapping = refinementOf(protocol, sids, quorumsBy(variant?.quorums ?? {}, sids.slice(0, servers)))
  const kept = (next: State | Departure): State | string => {
    if (next instanceof Departure) return describe(next, protocol)
    return variant?.proof === undefined ? withoutSpent(next) : next
  }

  return {
    ...network,
    name: refinementName,
    replaced: variant?.replaces?.filter((rule) => rule === network.refusalRule) ?? [],
    // The cast is safe: the environment's steps copy unknown fields, so they keep `abstract`.
    worldSteps: network.worldSteps as unknown as WorldSteps<Event, RefinedWorld, View>,
    initial() {
      const { locals, world } = network.initial()
      return { locals, world: { ...world, abstract: kept(firstState(mapping, locals)) } }
    },
    step(process, server, event) {
      const step = network.step(process, server, event)
      if (step === null) return null
      // A step reports the server's proof-relevant variables in a note. `learn` then advances the abstract state to match.
      const seen = observe(step.local, step.notes)
      const isNew = JSON.stringify(seen) !== JSON.stringify(observe(server, []))
      return isNew ? { ...step, notes: [...step.notes, { type: 'observed', seen } as const] } : step
    },
    learn(world, process, note) {
      const { abstract } = world
      if (note.type !== 'observed') return { ...network.learn(world, process, note), abstract }
      if (typeof abstract === 'string') return world
      const next = mapping.follow(abstract, process + 1, note.seen)
      return next === abstract ? world : { ...world, abstract: kept(next) }
    },
    invariants: {
      each: [],
      pair: [],
      known: [],
      views: [],
      all: [],
      world: [
        {
          rule: refinementRule,
          name: 'each step maps to steps of the proved protocol',
          broken: ({ abstract }: RefinedWorld) => (typeof abstract === 'string' ? abstract : null),
        },
      ],
    },
    ...(symmetry && {
      symmetry: {
        ...symmetry,
        world: (world: RefinedWorld, to: readonly number[]): RefinedWorld => ({
          ...symmetry.world(world, to),
          abstract: typeof world.abstract === 'string' ? world.abstract : renamed(world.abstract, to),
        }),
      },
    }),
  }
}

function describe({ found, lemma = '' }: Departure, { lemmas }: Protocol): string {
  const needing = lemmas[lemma]
  return needing === undefined ? found : `${found}. The lemma ${needing.rule} needs it: ${needing.says}`
}

const zxidsOf = (txns: readonly Txn[]): readonly number[] =>
  [...new Set(txns.map(({ zxid }) => zxid))].sort((a, b) => a - b)

/** A log may repeat the writes of its snapshot. A write that it has twice counts twice, since a start would apply it twice. */
function writesOn({ snapshot, log }: Server['peer']['disk']): readonly number[] {
  const saved = zxidsOf(snapshot.txns)
  const logged = log.map(({ zxid }) => zxid).filter((zxid) => !saved.includes(zxid))
  return [...saved, ...logged].sort((a, b) => a - b)
}

function observe(server: Server, notes: readonly Seen[]): Observed {
  const { sid, disk, database } = server.peer
  const noted = (type: 'proposed' | 'committed') =>
    notes.flatMap((note) => (note.type === type ? [note.txn.zxid] : []))
  const isPastDiscovery =
    server.life === 'leading' && (isServing(server) || isWithin(server.state, 'synchronization'))
  return {
    acceptedEpoch: disk.acceptedEpoch,
    currentEpoch: disk.currentEpoch,
    disk: writesOn(disk),
    leader: server.life === 'following' ? server.peer.leader : server.life === 'leading' ? sid : 0,
    leads: isPastDiscovery ? server.peer.epoch : 0,
    proposed: noted('proposed'),
    committed: noted('committed'),
    served: isServing(server) ? zxidsOf(database.txns) : null,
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
