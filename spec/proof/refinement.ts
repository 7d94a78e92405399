/**
 * The refinement mapping from servers to the proved abstract Zab (PROOF-50 to PROOF-55), for the model checker and the
 * simulation. It observes disks, proposals and served writes, but no packets. For each change of a server, it takes the abstract
 * steps that lead to the same disk, or returns a `Departure` that names the failed guard.
 */
import { epochOf, formatZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import { subsets } from '../notation/subsets.js'
import { isQuorum, type Decision, type QuorumSystem } from '../quorum/quorum.js'
import { auditStart, auditStep, elementsInUse, isRecorded } from './audit.js'
import { after, type Arguments, factsOf, holds, lackedGuard, type State, type Universe } from './evaluate.js'
import { Departure, type Observed } from './observed.js'
import { listChanges, type Protocol } from './protocol.js'
import { zab } from './zab-lemmas.js'

export { Departure, type Observed }

/** The mapping for one ensemble. */
export interface Refinement {
  /** A departure if the quorums don't meet an axiom, or if a changed protocol is refused. */
  readonly initial: State | Departure
  /** The abstract state after a step of a server. */
  follow(state: State, sid: Sid, seen: Observed): State | Departure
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
      const run = new Run(protocol, universeOf(state, seen), state)
      for (const part of parts) {
        const departure = part(run, sid, seen)
        if (departure !== undefined) return departure
      }
      const next = run.state
      return isChanged ? (auditStep(protocol, run.universe, { state, next, sid, seen }) ?? next) : next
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

function unmetAxiom({ axioms }: Protocol, universe: Universe): Departure | undefined {
  const unmet = Object.values(axioms).find((axiom) => !holds(axiom.holds, universe, {}))
  return (
    unmet && new Departure(`the proof assumes that ${unmet.says} (${unmet.rule}), and these quorums don't`)
  )
}

const smallestQuorums = (servers: readonly Sid[], system: QuorumSystem): readonly (readonly Sid[])[] =>
  subsets(servers).filter(
    (sids) =>
      isQuorum(system, sids) &&
      !sids.some((one) =>
        isQuorum(
          system,
          sids.filter((sid) => sid !== one),
        ),
      ),
  )

/** Takes abstract steps, one after the other. */
class Run {
  constructor(
    private readonly protocol: Protocol,
    readonly universe: Universe,
    public state: State,
  ) {}

  facts(relation: string, ...first: readonly number[]): readonly number[] {
    return factsOf(this.state, relation, ...first)
  }

  /** Takes a step if its guards allow it and its effects record it, with any quorum. */
  tries(name: string, given: Arguments): boolean {
    const step = this.protocol.steps[name]!
    for (const each of this.choices(name, given)) {
      if (lackedGuard(step, this.universe, this.state, each) !== undefined) continue
      const next = after(step, this.universe, this.state, each)
      if (!isRecorded(name, this.universe, next, each)) continue
      this.state = next
      return true
    }
    return false
  }

  /** Like `tries`, but the step is required: if it is disabled, the result says why. */
  takes(name: string, given: Arguments): Departure | undefined {
    if (this.tries(name, given)) return undefined
    const step = this.protocol.steps[name]!
    const taken = `${inWords(step.says, given)} (${step.rule})`
    const lacked = this.choices(name, given).map((each) => lackedGuard(step, this.universe, this.state, each))
    if (lacked.length === 0) return new Departure(`${taken}, but there is no quorum`)
    if (lacked.includes(undefined))
      return new Departure(`${taken}, but the effects of the step ${name} don't record that (PROOF-65)`)
    const { says, neededBy } = lacked[0]!
    return new Departure(`${taken}. This condition is false: ${inWords(says, given)}`, neededBy)
  }

  private choices(name: string, given: Arguments): readonly Arguments[] {
    const open = this.protocol.steps[name]!.parameters.find(
      (parameter) => given[parameter.name] === undefined,
    )
    return open === undefined
      ? [given]
      : this.universe.elements[open.sort].map((value) => ({ ...given, [open.name]: value }))
  }
}

const inWords = (says: string, given: Arguments): string =>
  says.replaceAll(/\b[NLECZ]\b/g, (name) => {
    const value = given[name]
    if (value === undefined) return name
    return name === 'Z' ? formatZxid(value) : `${'NL'.includes(name) ? 'server' : 'epoch'} ${value}`
  })

const listed = (zxids: readonly Zxid[]): string => zxids.map(formatZxid).join(', ') || 'nothing'
const areSame = (a: readonly Zxid[], b: readonly Zxid[]): boolean =>
  a.length === b.length && a.every((zxid, at) => zxid === b[at])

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
  if (departure) return departure
  const allowed = run.facts('disk', N)
  return areSame(allowed, disk)
    ? undefined
    : new Departure(
        `the disk of server ${N} has ${listed(disk)}, where the history has ${listed(allowed)}`,
        'disksMatch',
      )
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

/** PROOF-54: clients read a beginning of a history; at a leader, at least the writes with which its epoch began. */
const reads: Part = (run, N, { served, leads }) => {
  if (served === null) return undefined
  const begun = run.facts('history', leads).filter((zxid) => epochOf(zxid) < leads)
  const last = Math.max(served.at(-1) ?? 0, begun.at(-1) ?? 0)
  const due = run.facts('history', epochOf(last)).filter((zxid) => zxid <= last)
  return areSame(served, due)
    ? undefined
    : new Departure(
        `server ${N} serves ${listed(served)}, where the history has ${listed(due)}`,
        'historiesMatch',
      )
}

const parts: readonly Part[] = [discovery, proposals, writes, epochs, acks, commits, reads]
