/** The parts that both refinement mappings use: they take abstract steps, and compare the result with a server. */
import { epochOf, formatZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import { subsets } from '../notation/subsets.js'
import { isQuorum, type QuorumSystem } from '../quorum/quorum.js'
import {
  after,
  type AnyUniverse,
  type Arguments,
  factsOf,
  holds,
  lackedGuard,
  type State,
} from './evaluate.js'
import type { AnySort } from './logic.js'
import { Departure, type Observed } from './observed.js'
import type { Protocol } from './protocol.js'

/** What a run must know about its protocol, besides the steps. */
export interface Conventions {
  /** Puts the values of a step's parameters into a sentence. */
  readonly inWords: (says: string, given: Arguments) => string
  /** PROOF-65: needed only if a variant can change the effects. */
  readonly isRecorded?: (step: string, universe: AnyUniverse, next: State, given: Arguments) => boolean
}

/** Takes abstract steps, one after the other. */
export class Run {
  constructor(
    private readonly steps: Protocol<AnySort>['steps'],
    private readonly conventions: Conventions,
    readonly universe: AnyUniverse,
    public state: State,
  ) {}

  facts(relation: string, ...first: readonly number[]): readonly number[] {
    return factsOf(this.state, relation, ...first)
  }

  value(field: string, owner: number): number {
    return this.facts(field, owner)[0] ?? 0
  }

  /** Takes a step if its guards allow it and its effects record it, with any quorum. */
  tries(name: string, given: Arguments): boolean {
    const step = this.steps[name]!
    for (const each of this.choices(name, given)) {
      if (lackedGuard(step, this.universe, this.state, each) !== undefined) continue
      const next = after(step, this.universe, this.state, each)
      if (this.conventions.isRecorded?.(name, this.universe, next, each) === false) continue
      this.state = next
      return true
    }
    return false
  }

  /** Like `tries`, but the step is required: if it is disabled, the result says why. */
  takes(name: string, given: Arguments): Departure | undefined {
    if (this.tries(name, given)) return undefined
    const step = this.steps[name]!
    const { inWords } = this.conventions
    const taken = `${inWords(step.says, given)} (${step.rule})`
    const lacked = this.choices(name, given).map((each) => lackedGuard(step, this.universe, this.state, each))
    if (lacked.length === 0) return new Departure(`${taken}, but there is no quorum`)
    if (lacked.includes(undefined))
      return new Departure(`${taken}, but the effects of the step ${name} don't record that (PROOF-65)`)
    const { says, neededBy } = lacked[0]!
    return new Departure(`${taken}. This condition is false: ${inWords(says, given)}`, neededBy)
  }

  private choices(name: string, given: Arguments): readonly Arguments[] {
    const open = this.steps[name]!.parameters.find((parameter) => given[parameter.name] === undefined)
    return open === undefined
      ? [given]
      : this.universe.elements[open.sort]!.map((value) => ({ ...given, [open.name]: value }))
  }
}

export const smallestQuorums = (servers: readonly Sid[], system: QuorumSystem): readonly (readonly Sid[])[] =>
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

export function unmetAxiom(
  { axioms }: Protocol<AnySort>,
  universe: AnyUniverse,
  state: State = {},
): Departure | undefined {
  const unmet = Object.values(axioms).find((axiom) => !holds(axiom.holds, universe, state))
  return (
    unmet && new Departure(`the proof assumes that ${unmet.says} (${unmet.rule}), and these quorums don't`)
  )
}

const listed = (zxids: readonly Zxid[]): string => zxids.map(formatZxid).join(', ') || 'nothing'
export const areSame = (a: readonly Zxid[], b: readonly Zxid[]): boolean =>
  a.length === b.length && a.every((zxid, at) => zxid === b[at])

/** PROOF-52: the abstract disk must equal the server's. */
export function compareDisk(run: Run, N: Sid, disk: readonly Zxid[]): Departure | undefined {
  const allowed = run.facts('disk', N)
  return areSame(allowed, disk)
    ? undefined
    : new Departure(
        `the disk of server ${N} has ${listed(disk)}, where the history has ${listed(allowed)}`,
        'disksMatch',
      )
}

/** PROOF-54: clients read a beginning of a history; at a leader, at least the writes with which its epoch began. */
export function compareServed(run: Run, N: Sid, { served, leads }: Observed): Departure | undefined {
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
