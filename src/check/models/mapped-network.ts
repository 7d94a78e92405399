/** Lets a refinement mapping follow a network of servers: the abstract state becomes a history variable of its world. */
import type { Packet, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { isServing, isWithin } from '../../../spec/ensemble/ensemble-invariants.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Event, Server } from '../../../spec/ensemble/ensemble-server.js'
import type { State } from '../../../spec/proof/evaluate.js'
import type { Protocol } from '../../../spec/proof/protocol.js'
import { Departure, type Observed, type Refinement } from '../../../spec/proof/refinement.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Network } from '../model/network.js'
import { refinementRule } from '../proof/within-proof.js'

/** After a departure, the abstract state is replaced by its description. */
export type RefinedWorld<World> = World & { readonly abstract: State | string }
export type MappedNote<Sight> = Seen | { readonly type: 'observed'; readonly seen: Sight }

type Steps<World, Note> = Pick<
  Network<Server, Event, Packet, World, Note, never>,
  'initial' | 'step' | 'recordNote'
>

interface Mapping<Sight> extends Refinement<Sight>, Pick<Protocol, 'lemmas'> {
  observe(server: Server, notes: readonly Seen[], before: Server): Sight
  /** Forgets facts that no later step needs, so that fewer states differ. */
  reduce(state: State): State
}

export function withMapping<World, Sight>(
  network: Steps<World, Seen>,
  mapping: Mapping<Sight>,
): Steps<RefinedWorld<World>, MappedNote<Sight>> {
  const kept = (next: State | Departure) =>
    next instanceof Departure ? describe(next, mapping) : mapping.reduce(next)
  return {
    initial() {
      const { locals, world } = network.initial()
      return { locals, world: { ...world, abstract: kept(mapping.initial) } }
    },
    step(process, server, event) {
      const step = network.step(process, server, event)
      if (step === null) return null
      // A step reports the server's proof-relevant variables in a note. `recordNote` then advances the abstract state to match.
      const seen = mapping.observe(step.local, step.notes, server)
      const isNew = JSON.stringify(seen) !== JSON.stringify(mapping.observe(server, [], server))
      return isNew ? { ...step, notes: [...step.notes, { type: 'observed', seen } as const] } : step
    },
    recordNote(world, process, note) {
      const { abstract } = world
      if (note.type !== 'observed') return { ...network.recordNote(world, process, note), abstract }
      if (typeof abstract === 'string') return world
      const next = mapping.follow(abstract, process + 1, note.seen)
      return next === abstract ? world : { ...world, abstract: kept(next) }
    },
  }
}

/** Replaces the invariants of a mapped network by PROOF-55. */
export const onlyDepartures = (
  { refusalRule }: { readonly refusalRule?: string | undefined },
  variant?: Variant,
) => ({
  replaced: variant?.replaces?.filter((rule) => rule === refusalRule) ?? [],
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
        broken: (world: object) =>
          'abstract' in world && typeof world.abstract === 'string' ? world.abstract : null,
      },
    ],
  },
})

function describe({ found, lemma = '' }: Departure, { lemmas }: Pick<Protocol, 'lemmas'>): string {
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

export function observe(server: Server, notes: readonly Seen[]): Observed {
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
