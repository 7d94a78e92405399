/**
 * Soundness checks of the refinement mapping (`refinement.ts`) when a user has changed the abstract protocol. They verify each
 * abstract step's postcondition, and each mapped state (PROOF-65, PROOF-66).
 */
import { epochOf, type Sid } from '../broadcast/zxid.js'
import { type AnyUniverse, type Arguments, factsOf, holds, type State, type Universe } from './evaluate.js'
import type { Formula, Sort } from './logic.js'
import { refusedAxiom, refusedStep } from './meaning.js'
import { Departure, type Observed } from './observed.js'
import type { Protocol } from './protocol.js'
import { records } from './zab-lemmas.js'
import { accepted, acked, committed, current, E, history, L, leads, N, started, Z } from './zab-steps.js'

/** The postcondition of each step. Disks are compared as a whole instead (PROOF-52). */
const results: Readonly<Record<string, readonly Formula[]>> = {
  accept: [accepted(N, E)],
  promise: [accepted(N, E)],
  endDiscovery: [leads(L, E), started(E)],
  writeCurrentEpoch: [current(N, E)],
  acknowledge: [acked(N, E, Z)],
  propose: [history(E, Z)],
  commit: [committed(E, Z)],
}

/** PROOF-65: whether a step's postcondition holds in the next state. */
export const isRecorded = (step: string, universe: AnyUniverse, next: State, given: Arguments): boolean =>
  (results[step] ?? []).every((fact) => holds(fact, universe, next, given))

/** PROOF-62: a changed effect can put an epoch or a zxid into any relation. 0 is the vote of a server that has none. */
export function elementsInUse(
  { relations }: Protocol,
  state: State,
  seen?: Observed,
): Pick<Universe['elements'], 'Epoch' | 'Zxid'> {
  const zxids = new Set(
    seen && [...seen.disk, ...seen.proposed, ...seen.committed, ...(seen.served ?? [])],
  ).add(0)
  const epochs = new Set(seen && [seen.acceptedEpoch, seen.currentEpoch, seen.leads])
  const used: Partial<Record<Sort, Set<number>>> = { Epoch: epochs, Zxid: zxids }
  for (const [key, facts] of Object.entries(state)) {
    // A state's key is a relation with all but its last argument, such as `acked 1 2`. Its value lists the last arguments.
    const [relation, ...first] = key.split(' ')
    const { sorts } = relations.find(({ id }) => id === relation)!
    first.forEach((value, at) => used[sorts[at]!]?.add(Number(value)))
    for (const last of facts) used[sorts.at(-1)!]?.add(last)
  }
  const latest = Math.max(...epochs, ...[...zxids].map(epochOf))
  return { Epoch: Array.from({ length: latest + 1 }, (_, at) => at), Zxid: [...zxids].sort((a, b) => a - b) }
}

export function auditStart(protocol: Protocol, universe: Universe): Departure | undefined {
  const refusal = refusedAxiom(protocol) ?? refusedStep(protocol)
  if (refusal !== undefined) return new Departure(refusal)
  // The solver's sorts are never empty.
  if (Object.values(universe.elements).some((all) => all.length === 0))
    return new Departure('the proof assumes that there is a quorum of each kind')
  return falseStatement(protocol, universe, {})
}

/** The abstract states before and after a step of a server. */
export interface Mapped {
  readonly state: State
  readonly next: State
  readonly sid: Sid
  readonly seen: Observed
}

export const auditStep = (protocol: Protocol, universe: Universe, mapped: Mapped): Departure | undefined =>
  sideEffect(universe, mapped) ??
  (mapped.next === mapped.state
    ? undefined
    : (lostRecord(mapped) ?? falseStatement(protocol, universe, mapped.next)))

const storedIn = (state: State, sid: Sid) => ({
  disk: factsOf(state, 'disk', sid),
  acceptedEpoch: factsOf(state, 'accepted', sid).at(-1) ?? 0,
  currentEpoch: factsOf(state, 'current', sid).at(-1) ?? 0,
})

/** PROOF-65: the guarantees are about abstract disks, so these must be the real ones. */
function sideEffect(universe: Universe, { state, next, sid, seen }: Mapped): Departure | undefined {
  for (const server of universe.elements.Server) {
    const [real, abstract] = [server === sid ? seen : storedIn(state, server), storedIn(next, server)]
    for (const part of ['disk', 'acceptedEpoch', 'currentEpoch'] as const)
      if (String(real[part]) !== String(abstract[part]))
        return new Departure(
          `the abstract steps give server ${server} another ${part} than it has (PROOF-65)`,
        )
  }
  return undefined
}

/** PROOF-63: history relations (`records`) may only grow, or a guarantee could hold just because a fact was deleted. */
function lostRecord({ state, next }: Mapped): Departure | undefined {
  for (const [key, facts] of Object.entries(state)) {
    const record = records.find(({ id }) => id === key.split(' ')[0])
    if (record !== undefined && !facts.every((fact) => next[key]?.includes(fact)))
      return new Departure(`an abstract step removes a fact from ${record.id} (PROOF-63)`)
  }
  return undefined
}

/** PROOF-66: evaluates each guarantee and lemma on the mapped state, and reports the first false one. */
function falseStatement(
  { guarantees, lemmas }: Protocol,
  universe: Universe,
  state: State,
): Departure | undefined {
  for (const [kind, statements] of Object.entries({ guarantee: guarantees, lemma: lemmas }))
    for (const [name, statement] of Object.entries(statements))
      if (!holds(statement.holds, universe, state))
        return new Departure(
          `the ${kind} ${name} (${statement.rule}) is false in the mapped state: ${statement.says}`,
        )
  return undefined
}
