/** The model `reconfiguration`, followed by the mapping to the abstract protocol with changing members. Its only invariant is PROOF-55. */
import { proposedBy } from '../../../spec/broadcast/members.js'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import { lemmas } from '../../../spec/proof/changing-lemmas.js'
import { changingRefinement } from '../../../spec/proof/changing-refinement.js'
import { factsOf, type State } from '../../../spec/proof/evaluate.js'
import type { ObservedMember } from '../../../spec/proof/observed.js'
import { changingNetwork } from '../../../spec/reconfiguration/changing-network.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { changingRefinementName } from '../proof/within-proof.js'
import { observe, onlyDepartures, withMapping } from './mapped-network.js'
import { reconfiguration, type ReconfigurationBounds } from './reconfiguration/reconfiguration-model.js'

/** Quorums and offers are numbers made of sids, so servers can't exchange their names. */
export function changingRefinementNetwork(
  bounds: Partial<ReconfigurationBounds>,
  variant?: Variant,
): ReturnType<typeof reconfiguration> {
  // oxlint-disable-next-line no-unused-vars -- the proof says nothing of goals
  const { goal, ...network } = reconfiguration({ ...bounds, symmetry: false }, variant, mappedChangingNetwork)
  return { ...network, ...onlyDepartures(network, variant), name: changingRefinementName }
}

/** The mapping begins with empty servers, so it also follows the steps that bring the model's ensemble to rest. */
export const mappedChangingNetwork: typeof changingNetwork = (machines, setup) => {
  const network = changingNetwork(machines, setup)
  const sids = network.processes.map((_, at) => at + 1)
  const mapping = {
    ...changingRefinement(sids, setup.members[0]),
    lemmas,
    observe: observeMember,
    reduce: withoutSpent,
  }
  // The cast is safe: the environment copies the world's unknown fields, and hands all notes to `recordNote`.
  return { ...network, ...withMapping(network, mapping) } as unknown as typeof network
}

function observeMember(server: Server, notes: readonly Seen[], before: Server): ObservedMember {
  const observed = observe(server, notes)
  const { sid, ensemble } = server.peer
  const { version: active = 0, pending } = ensemble
  const openings = notes.flatMap((note) => (note.type === 'established' ? [makeZxid(note.epoch, 0)] : []))
  const learners = before.life === 'leading' ? before.peer.learners : []
  const synchronized = learners.filter(({ stage }) => stage === 'acked' || stage === 'uptodate')
  return {
    ...observed,
    committed: [...openings, ...observed.committed],
    active,
    seen: pending?.version ?? active,
    reconfigs: notes.flatMap((note) => (note.type === 'proposed' ? (proposedBy(note.txn) ?? []) : [])),
    inSync: observed.committed.length === 0 ? [] : [sid, ...synchronized.map((each) => each.sid)],
  }
}

/**
 * Forgets promises after their discovery, acknowledgements after their commit, whom an opening has counted, and a skip to a
 * configuration that is active. Without these facts, the guards of `changing-steps.ts` allow no more than with them.
 */
function withoutSpent(state: State): State {
  const has = (relation: string, value: number) => factsOf(state, relation).includes(value)
  const valueOf = (field: string, owner: number) => factsOf(state, field, owner)[0] ?? 0
  const isSpent = (name: string, first: number, last: number): boolean => {
    if (name === 'promised' || name === 'vouched') return has('leads', first)
    if (name === 'acked') return has('committed', last)
    if (name === 'counted') return has('opening', first)
    return name === 'skipped' && valueOf('newConfig', last) <= valueOf('active', first)
  }
  const kept: Record<string, readonly number[]> = {}
  for (const [key, facts] of Object.entries(state)) {
    const [name, first] = key.split(' ')
    const needed = facts.filter((last) => !isSpent(name!, Number(first), last))
    if (needed.length > 0) kept[key] = needed
  }
  return kept
}
