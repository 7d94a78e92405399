/**
 * The mapping from servers to the abstract protocol (PROOF-50 to PROOF-55). It sees disks, proposals and what is served, and no
 * packets. For each change of a server it takes the abstract steps that lead to the same disk, or names the condition that is lacking.
 */
import { epochOf, formatZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import { subsets } from '../notation/subsets.js'
import { isQuorum, type Decision, type QuorumSystem } from '../quorum/quorum.js'
import { after, type Arguments, factsOf, holds, lackedGuard, type State, type Universe } from './evaluate.js'
import type { Protocol } from './protocol.js'

/** What the mapping sees of a server. Lists are ascending. */
export interface Observed {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  /** Snapshot and log. */
  readonly disk: readonly Zxid[]
  /** The server that it follows; itself if it leads, and 0 without a role. */
  readonly leader: Sid
  /** The epoch that it leads, if it has ended discovery; else 0. */
  readonly leads: number
  /** What it has proposed in this step. */
  readonly proposed: readonly Zxid[]
  /** What it has committed in this step. */
  readonly committed: readonly Zxid[]
  /** The writes that its clients can read; null if it doesn't serve. */
  readonly served: readonly Zxid[] | null
}

/** A step of a server that the abstract protocol doesn't have. */
export class Departure {
  constructor(
    /** What happens, and the condition that it lacks. */
    readonly found: string,
    /** The name of the lemma that needs the condition; none for an axiom. */
    readonly lemma?: string,
  ) {}
}

/** The mapping for one ensemble. */
export interface Refinement {
  /** A departure if the quorums don't meet an axiom. */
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
  const universeOf = (state: State, epoch: number, proposed: readonly Zxid[]): Universe => {
    const last = Math.max(epoch, ...servers.map((sid) => factsOf(state, 'accepted', sid).length))
    const zxids = factsOf(state, 'started').flatMap((each) => factsOf(state, 'history', each))
    return {
      elements: {
        Server: servers,
        Epoch: Array.from({ length: last }, (_, at) => at + 1),
        Zxid: [...new Set([...zxids, ...proposed])].sort((a, b) => a - b),
        EpochQuorum: [...quorums.EpochQuorum.keys()],
        WriteQuorum: [...quorums.WriteQuorum.keys()],
      },
      isMember: (sid, sort, quorum) => quorums[sort as keyof typeof quorums][quorum]!.includes(sid),
      epochOf,
    }
  }
  const unmet = Object.values(protocol.axioms).find((axiom) => !holds(axiom.holds, universeOf({}, 0, []), {}))
  return {
    initial:
      unmet === undefined
        ? {}
        : new Departure(`the proof assumes that ${unmet.says} (${unmet.rule}), and these quorums don't`),
    follow(state, sid, seen) {
      const run = new Run(protocol, universeOf(state, seen.acceptedEpoch, seen.proposed), state)
      for (const part of parts) {
        const departure = part(run, sid, seen)
        if (departure !== undefined) return departure
      }
      return run.state
    },
  }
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
    private readonly universe: Universe,
    public state: State,
  ) {}

  facts(relation: string, ...first: readonly number[]): readonly number[] {
    return factsOf(this.state, relation, ...first)
  }

  isInQuorum(sid: Sid): boolean {
    return (['EpochQuorum', 'WriteQuorum'] as const).some((sort) =>
      this.universe.elements[sort].some((quorum) => this.universe.isMember(sid, sort, quorum)),
    )
  }

  /** Takes a step if its guards allow it, with any quorum. */
  tries(name: string, given: Arguments): boolean {
    const step = this.protocol.steps[name]!
    const allowed = this.choices(name, given).find(
      (each) => lackedGuard(step, this.universe, this.state, each) === undefined,
    )
    if (allowed !== undefined) this.state = after(step, this.universe, this.state, allowed)
    return allowed !== undefined
  }

  /** Takes a step that a server has taken. */
  takes(name: string, given: Arguments): Departure | undefined {
    if (this.tries(name, given)) return undefined
    const step = this.protocol.steps[name]!
    const { says, neededBy } = lackedGuard(step, this.universe, this.state, this.choices(name, given)[0]!)!
    return new Departure(
      `${inWords(step.says, given)} (${step.rule}). This condition is false: ${inWords(says, given)}`,
      neededBy,
    )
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
    const value = given[name]!
    return name === 'Z' ? formatZxid(value) : `${'NL'.includes(name) ? 'server' : 'epoch'} ${value}`
  })

const listed = (zxids: readonly Zxid[]): string => zxids.map(formatZxid).join(', ') || 'nothing'
const areSame = (a: readonly Zxid[], b: readonly Zxid[]): boolean =>
  a.length === b.length && a.every((zxid, at) => zxid === b[at])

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
  return leads === 0 || run.facts('leads', N).includes(leads)
    ? undefined
    : run.takes('endDiscovery', { L: N, E: leads })
}

/** PROOF-51 */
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

/** PROOF-52: an observer writes its currentEpoch before its log (BROADCAST-46), and no quorum relies on it. */
const epochs: Part = (run, N, { currentEpoch: E }) => {
  if (!run.isInQuorum(N)) return undefined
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
