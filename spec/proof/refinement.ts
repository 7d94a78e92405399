/**
 * The refinement mapping from servers to the proved abstract Zab (PROOF-50 to PROOF-55), for the model checker and the
 * simulation. It observes disks, proposals and served writes, but no packets. For each change of a server, it takes the abstract
 * steps that lead to the same disk, or returns a `Departure` that names the failed guard.
 */
import { epochOf, formatZxid, type Sid } from '../broadcast/zxid.js'
import type { Decision, QuorumSystem } from '../quorum/quorum.js'
import { auditStart, auditStep, elementsInUse, isRecorded } from './audit.js'
import { factsOf, type State, type Universe } from './evaluate.js'
import {
  areSame,
  compareDisk,
  compareServed,
  type Conventions,
  Run,
  smallestQuorums,
  unmetAxiom,
} from './mapping.js'
import { Departure, type Observed } from './observed.js'
import { listChanges, type Protocol } from './protocol.js'
import { zab } from './zab-lemmas.js'

export { Departure, type Observed }

/** The mapping for one ensemble. */
export interface Refinement<Server = Observed> {
  /** A departure if the quorums don't meet an axiom, or if a changed protocol is refused. */
  readonly initial: State | Departure
  /** The abstract state after a step of a server. */
  follow(state: State, sid: Sid, seen: Server): State | Departure
}

/** @param servers all of them, observers too */
export function refinementOf(
  protocol: Protocol,
  servers: readonly Sid[],
  systems: Readonly<Record<Decision, QuorumSystem>>,
): Refinement {
  const quorums = {
    EpochQuorum: smallestQuorums(servers, systems.epoch),
    WriteQuorum: smallestQuorums(servers, systems.write),
  }
  const isChanged = listChanges(zab, protocol).length > 0
  const universeOf = (state: State, seen?: Observed): Universe => ({
    elements: {
      Server: servers,
      ...(isChanged ? elementsInUse(protocol, state, seen) : elementsOfZab(servers, state, seen)),
      EpochQuorum: [...quorums.EpochQuorum.keys()],
      WriteQuorum: [...quorums.WriteQuorum.keys()],
    },
    isMember: (sid, sort, quorum) => quorums[sort as keyof typeof quorums][quorum]!.includes(sid),
    epochOf,
  })
  const empty = universeOf({})
  return {
    initial: (isChanged ? auditStart(protocol, empty) : undefined) ?? unmetAxiom(protocol, empty) ?? {},
    follow(state, sid, seen) {
      const universe = universeOf(state, seen)
      const run = new Run(protocol.steps, conventions, universe, state)
      for (const part of parts) {
        const departure = part(run, sid, seen)
        if (departure !== undefined) return departure
      }
      const next = run.state
      return isChanged ? (auditStep(protocol, universe, { state, next, sid, seen }) ?? next) : next
    },
  }
}

/** In the unchanged protocol, a server has accepted each epoch of the state, and a history has each zxid. */
function elementsOfZab(servers: readonly Sid[], state: State, seen?: Observed) {
  const last = Math.max(
    seen?.acceptedEpoch ?? 0,
    ...servers.map((sid) => factsOf(state, 'accepted', sid).length),
  )
  const zxids = factsOf(state, 'started').flatMap((each) => factsOf(state, 'history', each))
  return {
    Epoch: Array.from({ length: last }, (_, at) => at + 1),
    Zxid: [...new Set([...zxids, ...(seen?.proposed ?? [])])].sort((a, b) => a - b),
  }
}

const conventions: Conventions = {
  isRecorded,
  inWords: (says, given) =>
    says.replaceAll(/\b[NLECZ]\b/g, (name) => {
      const value = given[name]
      if (value === undefined) return name
      return name === 'Z' ? formatZxid(value) : `${'NL'.includes(name) ? 'server' : 'epoch'} ${value}`
    }),
}

/** Maps one aspect of server N's change. As in `zab-steps.ts`, L is a leader, E an epoch, C a currentEpoch and Z a zxid. */
type Part = (run: Run, N: Sid, seen: Observed) => Departure | undefined

/** PROOF-50: a new acceptedEpoch is a promise if it can be one. Discovery ends as early as it may, or when the leader says so. */
const discovery: Part = (run, N, { acceptedEpoch: E, leader: L, leads }) => {
  const known = run.facts('accepted', N).at(-1) ?? 0
  if (E < known)
    return new Departure(`the acceptedEpoch of server ${N} falls from ${known} to ${E}`, 'epochsRise')
  if (E > known) {
    const vote = { C: run.facts('current', L).at(-1) ?? 0, Z: run.facts('disk', L).at(-1) ?? 0 }
    const isOpen = L !== 0 && !run.facts('started').includes(E)
    if (isOpen && run.tries('promise', { N, L, E, ...vote })) run.tries('endDiscovery', { L, E })
    else {
      const departure = run.takes('accept', { N, E })
      if (departure !== undefined) return departure
    }
  }
  return leads === 0 || isRecorded('endDiscovery', run.universe, run.state, { L: N, E: leads })
    ? undefined
    : run.takes('endDiscovery', { L: N, E: leads })
}

/** PROOF-51: each new proposal is one `propose` step. */
const proposals: Part = (run, L, { proposed }) => {
  for (const Z of proposed) {
    const departure = run.takes('propose', { L, E: epochOf(Z), Z })
    if (departure !== undefined) return departure
  }
  return undefined
}

/** PROOF-52: a disk that has changed was cut, or has a new last write. */
const writes: Part = (run, N, { acceptedEpoch: E, disk }) => {
  const known = run.facts('disk', N)
  if (areSame(known, disk)) return undefined
  const last = disk.at(-1) ?? 0
  const cut = known.find((zxid) => zxid > last)
  const isCut = last === 0 || known.includes(last)
  const departure = isCut
    ? cut && run.takes('truncate', { N, E, Z: cut })
    : run.takes('copy', { N, E, Z: last })
  return departure || compareDisk(run, N, disk)
}

/** PROOF-52: a new currentEpoch needs the writes with which that epoch began. */
const epochs: Part = (run, N, { currentEpoch: E }) => {
  const known = run.facts('current', N).at(-1) ?? 0
  if (E < known)
    return new Departure(`the currentEpoch of server ${N} falls from ${known} to ${E}`, 'acksStay')
  return E === known ? undefined : run.takes('writeCurrentEpoch', { N, E })
}

/** PROOF-53: a server acknowledges as early as it may, so the mapping needs no packets. */
const acks: Part = (run, N, { acceptedEpoch: E, disk }) => {
  const known = new Set(run.facts('acked', N, E))
  for (const Z of disk) if (!known.has(Z)) run.tries('acknowledge', { N, E, Z })
  return undefined
}

/** PROOF-54: a write is committed when a leader says so or a client can read it. Any epoch with a quorum will do. */
const commits: Part = (run, _, { acceptedEpoch, committed, served }) => {
  const started = run.facts('started')
  const known = new Set(started.flatMap((epoch) => run.facts('committed', epoch)))
  for (const Z of new Set([...committed, ...(served ?? [])]))
    if (!known.has(Z) && !started.some((E) => run.tries('commit', { E, Z })))
      return run.takes('commit', { E: acceptedEpoch, Z })
  return undefined
}

const parts: readonly Part[] = [discovery, proposals, writes, epochs, acks, commits, compareServed]
