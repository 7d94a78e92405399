/** The argument types of `patch` and `add` (`patch.ts`), with which a user edits the states and transitions of a spec machine. */
import type { AnyStateMachine, EventFrom, StateSchemaFrom } from 'xstate'
import type { Taking } from '../notation/named.js'
import type { Asks } from '../recipes/request.js'

/** A guard or an action, by name or with parameters. */
export type Named<Name extends string = string> =
  | Name
  | {
      readonly type: Name
      /** The parameters, or a function that computes them from the context and the event. */
      readonly params?: Readonly<Record<string, unknown>> | ((args: never) => unknown)
    }

/** A transition as a definition has it. */
export interface NewTransition<Guard extends string = string, Action extends string = string> {
  readonly target?: string
  readonly guard?: Named<Guard> | Take
  readonly actions?: Named<Action> | Take | readonly (Named<Action> | Take)[]
  readonly reenter?: boolean
  readonly description?: string
  readonly meta?: Meta
}

/** Changes of a transition: null removes a key, an array replaces one. */
export type TransitionPatch<Guard extends string = string, Action extends string = string> = {
  readonly [Key in keyof NewTransition]: NewTransition<Guard, Action>[Key] | null
}

/**
 * Changes of the transitions for an event: of the usual one, or by number as in diagrams (`'#2'`; null removes it), or a
 * new list.
 */
export type TransitionsPatch<Guard extends string = string, Action extends string = string> =
  | TransitionPatch<Guard, Action>
  | Readonly<Record<`#${number}`, TransitionPatch<Guard, Action> | null>>
  | readonly NewTransition<Guard, Action>[]
  | string

interface Meta {
  readonly rule?: string | readonly string[]
  readonly durable?: boolean
}

/** A state of a recipe also has its request: `meta: asks(…)`. */
interface StateMeta extends Meta, Partial<Asks<never>> {}

/** Changes of a state, or of the machine. */
export interface StatePatch {
  readonly initial?: string
  readonly context?: unknown
  readonly states?: Readonly<Record<string, StatePatch | null>>
  readonly on?: Readonly<Record<string, TransitionsPatch | null>>
  readonly after?: Readonly<Record<string, TransitionsPatch | null>>
  readonly always?: TransitionsPatch | null
  readonly entry?: Named | readonly Named[] | null
  readonly exit?: Named | readonly Named[] | null
  readonly type?: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  readonly description?: string | null
  readonly meta?: StateMeta | null
}

/** A patch with the states, events, guards and actions of one machine. `Brought` are names added by `bring`. */
export type MachinePatch<Machine extends AnyStateMachine, Brought extends string> = NodePatch<
  StateSchemaFrom<Machine>,
  {
    readonly [On in EventFrom<Machine>['type']]?: TransitionsPatch<
      NamesFor<Machine, 'guards', On> | Brought,
      NamesFor<Machine, 'actions', On> | Brought
    > | null
  }
>

type NodePatch<Node, Transitions> = Omit<StatePatch, 'states' | 'on'> & {
  readonly on?: Transitions
  readonly states?: Node extends { readonly states: infer States }
    ? { readonly [Name in keyof States]?: NodePatch<States[Name], Transitions> | null }
    : never
}

/** The names of a machine's functions that can handle an event. */
type NamesFor<
  Machine extends AnyStateMachine,
  Kind extends 'guards' | 'actions',
  On extends string,
> = NamesForEvent<NonNullable<Parameters<Machine['provide']>[0][Kind]>, On>

type NamesForEvent<Functions, On extends string> = {
  [Name in keyof Functions]-?: Extract<Functions[Name], Take> extends (
    args: never,
    params: infer Params,
  ) => unknown
    ? [Taking<On>] extends [Params]
      ? Name
      : never
    : never
}[keyof Functions] &
  string

/** A guard or an action of the machine, or a name added by `bring`. */
export type Take = (args: never, params: never) => unknown

/** New states, and transitions for events that a state doesn't handle yet. */
export interface StateAddition {
  readonly initial?: string
  readonly type?: StatePatch['type']
  readonly states?: Readonly<Record<string, StateAddition>>
  readonly on?: Readonly<Record<string, NewTransition | readonly NewTransition[] | string>>
  /** Timers by their delay, for `leader` and `follower`. A timer may fire at any moment while its state is active. */
  readonly after?: Readonly<Record<string, NewTransition | readonly NewTransition[] | string>>
  readonly always?: NewTransition | readonly NewTransition[] | string
  readonly entry?: Named | readonly Named[]
  readonly exit?: Named | readonly Named[]
  readonly description?: string
  readonly meta?: StateMeta
}

/** Additions to one machine, with its types. `Brought` are names added by `bring`, `Sent` the types of new packets. */
export type MachineAddition<
  Machine extends AnyStateMachine,
  Brought extends string,
  Sent extends string,
> = NodeAddition<
  { readonly [On in EventFrom<Machine>['type']]?: AddedTransitions<Machine, On, Brought> } & {
    // A new packet type may use only the guards and actions that accept every event.
    readonly [On in Sent]?: AddedTransitions<Machine, EventFrom<Machine>['type'], Brought>
  }
>

type NodeAddition<Transitions> = Omit<StateAddition, 'states' | 'on'> & {
  readonly on?: Transitions
  readonly states?: Readonly<Record<string, NodeAddition<Transitions>>>
}

type AddedTransitions<Machine extends AnyStateMachine, On extends string, Brought extends string> =
  | AddedTransition<Machine, On, Brought>
  | readonly AddedTransition<Machine, On, Brought>[]
  | string

type AddedTransition<
  Machine extends AnyStateMachine,
  On extends string,
  Brought extends string,
> = NewTransition<NamesFor<Machine, 'guards', On> | Brought, NamesFor<Machine, 'actions', On> | Brought>
