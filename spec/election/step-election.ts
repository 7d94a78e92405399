/**
 * This file wraps the election's machine in a pure function. The function takes a state and an event, and returns the next
 * state, the notifications to send, and the ids of the rules that applied. The implementation here runs xstate's interpreter,
 * while the model checker uses a faster, compiled function of the same type. A variant is a user's change of the machine.
 */
import { type AnyMachineSnapshot, getMicrosteps, type StateValue } from 'xstate'
import { beforeStart, type ElectionMachine, electionMachine } from './election-machine.js'
import type { ElectionContext, ElectionEvent, Send, Server } from './election-types.js'
import type { VoteOrder } from './vote.js'

/** A server's state, which consists of the machine's innermost active state, such as `looking.settling`, and its context. */
export interface ElectionState {
  readonly value: string
  readonly context: ElectionContext
}

interface ElectionStep extends ElectionState {
  readonly sends: readonly Send[]
  /** The ids of the rules for the event's own transition, and for the eventless transitions that followed it. */
  readonly rules: readonly string[]
}

/** A function that applies one event to a server's election state. It returns null if no transition accepts the event. */
export interface StepElection {
  (state: ElectionState, event: ElectionEvent): ElectionStep | null
  /** Checks whether some transition accepts the event, but doesn't execute that transition. */
  readonly can?: (state: ElectionState, event: ElectionEvent) => boolean
  /**
   * Returns a server's initial state. If this is missing, the spec's initial state is used, so only a variant of the
   * protocol needs it.
   */
  readonly first?: (server: Server) => ElectionState
  /** Compares two votes. If this is missing, the spec's order is used, so only a variant of the protocol needs it. */
  readonly order?: VoteOrder
}

/** A server that has not started. */
export function stopped(server: Server): ElectionState {
  return { value: 'stopped', context: beforeStart(server) }
}

/** Builds the function that applies one event, for the spec's machine or for a variant of it. */
export function stepOf(machine: ElectionMachine): StepElection {
  return ({ value, context }, event) => {
    const snapshot = machine.resolveState({ value: nested(value), context })
    const [taken] = machine.getTransitionData(snapshot, event)
    if (taken === undefined) return null
    const rules = rulesIn(taken)
    let at = snapshot
    // The first microstep is the event's own transition. The others are eventless (`always`) transitions.
    for (const [index, [next]] of getMicrosteps(machine, snapshot, event).entries()) {
      if (index > 0) rules.push(...rulesOfAlways(machine, at, event))
      at = next
    }
    const { outbox, ...after } = at.context
    return { value: dotted(at.value), context: { ...after, outbox: [] }, sends: outbox, rules }
  }
}

export const stepElection = stepOf(electionMachine)

/**
 * Returns the rules of the `always` transition that a state takes. xstate doesn't report which transition a microstep took,
 * so this function evaluates the guards again. `_nodes` is xstate's list of the active states.
 */
function rulesOfAlways(machine: ElectionMachine, at: AnyMachineSnapshot, event: ElectionEvent): string[] {
  const context = at.context as ElectionContext
  const guards = machine.implementations.guards as Record<
    string,
    ((args: { context: ElectionContext; event: ElectionEvent }, params: undefined) => boolean) | undefined
  >
  const always = at._nodes.flatMap((node) => node.always ?? [])
  const taken = always.find(
    ({ guard }) => typeof guard !== 'string' || guards[guard]?.({ context, event }, undefined) === true,
  )
  return rulesIn(taken)
}

function rulesIn(transition: { readonly meta?: unknown } | undefined): string[] {
  const meta = transition?.meta as { rule: string } | undefined
  return meta === undefined ? [] : [meta.rule]
}

/** Converts `looking.settling` to xstate's `{ looking: 'settling' }`. `dotted` is the inverse. */
function nested(path: string): StateValue {
  const [outer = '', ...inner] = path.split('.')
  return inner.length === 0 ? outer : { [outer]: nested(inner.join('.')) }
}

function dotted(value: StateValue): string {
  if (typeof value === 'string') return value
  return Object.entries(value)
    .map(([outer, inner]) => `${outer}.${inner === undefined ? '' : dotted(inner)}`)
    .join('')
}
