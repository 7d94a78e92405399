/** Trace validation of an ensemble's server: dispatches its `election`, `learner` and `leader` events to their validators. */
import type { AnyStateNode } from 'xstate'
import { wireMachine } from '../../../spec/wire/wire-machine.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { MemberDeadlines } from './deadlines/member-deadlines.js'
import { ElectionValidator } from './election-validator.js'
import type { EnsembleInput } from '../../server/trace/member-input.js'
import { leaderRejection, LeaderValidator } from './leader-validator.js'
import { LearnerValidator } from './learner-validator.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import { StatedReasons } from './stated-reasons.js'

export class MemberValidator {
  private readonly election: ElectionValidator
  private readonly learner: LearnerValidator
  private readonly reasons: StatedReasons
  private readonly deadlines: MemberDeadlines
  /** A new one for each BEGIN event. */
  private leader: LeaderValidator | undefined
  private ensemble: EnsembleInput | undefined

  /**
   * @param coverage counts the rules that decide each step
   * @param hasFaultyPeers validates only this server, and not the order of its leader's packets
   */
  constructor(
    private readonly coverage?: Coverage,
    hasFaultyPeers = false,
  ) {
    this.election = new ElectionValidator(coverage)
    this.learner = new LearnerValidator(coverage, hasFaultyPeers)
    this.reasons = new StatedReasons(coverage)
    this.deadlines = new MemberDeadlines(coverage)
  }

  /** Checks an event. Must not be called again after a rejection. */
  accept(event: TraceEvent): Rejection | undefined {
    return this.election.checkTimers(event) ?? this.replay(event) ?? this.checkDeadlines(event)
  }

  /** Lists the duties that the end of the trace leaves open. */
  end(): void {
    this.deadlines.end()
  }

  private checkDeadlines(event: TraceEvent): Rejection | undefined {
    const { subsystem, input } = event
    if (input.type !== 'BEGIN') return this.deadlines.accept(event, this.election.peerEpoch)
    if (subsystem === 'leader' || subsystem === 'learner')
      this.deadlines.begin({ ...event, input }, this[subsystem]!.duties)
    return undefined
  }

  private replay(event: TraceEvent): Rejection | undefined {
    const { subsystem, input } = event
    if (subsystem === 'election' && (input.type === 'ENSEMBLE' || input.type === 'RECONFIGURED'))
      this.ensemble = input
    if (subsystem === 'election') return this.election.accept(event)
    if (subsystem === 'learner')
      return this.learner.accept(event, this.ensemble) ?? this.reasons.accept(event)
    if (subsystem === 'leader') return this.acceptOfLeader(event) ?? this.reasons.accept(event)
    if (input.type === 'LATE') this.coverage?.recordUnchecked('whether a handshake was overdue')
    return checkTransition(event)
  }

  private acceptOfLeader(event: TraceEvent<'leader'>): Rejection | undefined {
    if (event.input.type === 'BEGIN') {
      if (this.ensemble === undefined) return leaderRejection(event, 'the trace has no ENSEMBLE event')
      this.leader = new LeaderValidator(event.input, this.ensemble, this.coverage)
      return undefined
    }
    if (this.leader === undefined)
      return leaderRejection(event, 'the trace has no BEGIN event for the leader')
    return this.leader.accept(event)
  }
}

/** The spec's names for the implementation's. A name that is not listed means the same in both. */
type Names = Readonly<Record<string, readonly string[]>>

const states: Names = {
  finishing: ['finishing', 'closing'],
  closing: ['closing', 'closed'],
}

const events: Names = {
  CONNECT: ['HANDSHAKE'],
  ALIVE: ['REVALIDATED'],
  NOT_ALIVE: ['REVALIDATED'],
  BAD_INPUT: ['BAD_LENGTH', 'HANDSHAKE', 'REQUEST', 'END'],
  LATE: ['IDLE'],
  FINISH: ['REQUEST'],
  ANSWERED: ['REPLY', 'SESSION_CLOSED'],
}

/**
 * Maps a connection's states and events to the spec's machine, and checks that the spec allows a recorded transition. An
 * implementation's state may stand for several of the spec's, and one of its steps for none.
 * Checks a `connection` event; events of other subsystems are not checked.
 */
export function checkTransition(event: TraceEvent): Rejection | undefined {
  const { before, after, input } = event
  if (event.subsystem !== 'connection' || before === undefined || after === undefined) return undefined
  const root = wireMachine.root as AnyStateNode
  const from = states[before] ?? [before]
  const to = states[after] ?? [after]
  const types = events[input.type] ?? [input.type]
  if (from.some((state) => to.includes(state))) return undefined // The spec may stay in its state.
  const possible = from.flatMap((state) => transitionsFrom(root, state))
  const isReached = (target: string) => to.some((state) => state === target || state.startsWith(`${target}.`))
  if (possible.some(({ type, target }) => types.includes(type) && isReached(target))) return undefined
  return {
    event,
    rule: 'SERVICE-10',
    why: `${event.subsystem} ${event.instance}: ${before} on ${input.type} went to ${after}`,
    allowed: [...new Set(possible.map(({ type, target }) => `${before} on ${type}: ${target}`))],
  }
}

/** The transitions of a state and its parents: events and targets. */
function transitionsFrom(root: AnyStateNode, path: string): { type: string; target: string }[] {
  const found: { type: string; target: string }[] = []
  let state: AnyStateNode | undefined = root
  for (const key of ['', ...path.split('.')]) {
    if (key !== '') state = state.states[key]
    if (state === undefined) return []
    for (const [type, transitions] of state.transitions) {
      for (const { target } of transitions)
        found.push({ type: String(type), target: target?.[0]?.path.join('.') ?? path })
    }
  }
  return found
}
