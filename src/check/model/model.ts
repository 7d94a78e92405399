/**
 * A model to explore: a few functions over immutable plain data (numbers, strings, booleans, null, arrays, objects). Two
 * states are equal if their JSON with sorted keys is.
 */
import type { Coverage } from '../coverage/coverage.js'
import type { RecipePicture } from './recipe-picture.js'
import type { ShownState } from './shown.js'
import type { Exemption } from '../coverage/exemptions.js'

export type { Exemption }

/** The result of {@link Model.tell}. */
export interface StepDescription {
  /** One line, in the spec's words. */
  readonly text: string
  /** The rules that allow the step. */
  readonly rules: readonly string[]
  /** The index of the process that takes the step, when it is one process. */
  readonly process?: number
  /** Messages that the step receives, sends or loses, for sequence diagrams. The checker adds those of a network. */
  readonly messages?: readonly ToldMessage[]
  /** The cause of the step, for models of clients and a service. */
  readonly by?: 'client' | 'service' | 'fault'
  /** For traces: the line with codes as numbers, where `text` has their names. */
  readonly tracedText?: string
  /** For traces: the action without numbers that only the model understands. */
  readonly event?: TracedEvent
  /** For traces: results that no state keeps, such as notifications or a decision. */
  readonly outputs?: readonly unknown[]
}

/** A step for readers who don't know the model: a name, and its data. */
export interface TracedEvent {
  readonly name: string
  readonly [field: string]: unknown
}

/** A message as a sequence diagram shows it. */
export interface ToldMessage {
  readonly from: number
  readonly to: number
  readonly text: string
  /**
   * `taken`: the step is its arrival. `sent`: the step sends it. `lost`: it never arrives. `ended`: the end of the
   * connection, which nobody sent.
   */
  readonly as: 'taken' | 'sent' | 'lost' | 'ended'
}

/** A condition that must hold in every state. */
export interface Invariant<Subject> {
  /** The rule it restates, `BROADCAST-70`. */
  readonly rule: string
  /** A few words: `the leader's log is complete`. */
  readonly name: string
  /** A description of the violation, with its values; null if the invariant holds. */
  broken(subject: Subject): string | null
}

/**
 * A system for the model checker: states, actions and invariants. A module exports it as `model`.
 * @example
 * ```js
 * export const model = {
 *   name: 'seats',
 *   processes: [],
 *   initial: () => [{ free: 3 }],
 *   actions: ({ free }) => (free > 0 ? [1, 2] : []),
 *   next: ({ free }, booked) => ({ free: free - booked }),
 *   mayEnd: ({ free }) => free <= 0,
 *   invariants: [
 *     {
 *       rule: 'SEATS-1',
 *       name: 'no seat is sold twice',
 *       broken: ({ free }) => (free < 0 ? `${-free} too many` : null),
 *     },
 *   ],
 *   tell: (before, booked) => ({ text: `books ${booked}`, rules: [] }),
 *   show: ({ free }) => ({ free: String(free) }),
 * }
 * ```
 * ```console
 * $ npx zoospec check --model seats.mjs
 * violated after step 2: SEATS-1 no seat is sold twice
 * ```
 */
export interface Model<State, Action> {
  readonly name: string
  /** Names of the processes, for diagrams. Empty if there are none. */
  readonly processes: readonly string[]
  /** Counts the transitions of the model's machines. */
  readonly coverage?: Coverage
  /** The states in which the system can start. */
  initial(): readonly State[]
  /** The actions that a state allows, in a fixed order. */
  actions(state: State): readonly Action[]
  /** If `actions` chooses among the allowed ones: all of them. A counterexample of one variant may need them on another. */
  allActions?(state: State): readonly Action[]
  /** The state after an allowed action. */
  next(state: State, action: Action): State
  readonly invariants: readonly Invariant<State>[]
  /** Rules that the variant replaces: their invariants are skipped. */
  readonly replaced?: readonly string[]
  /** Whether a state may have no next step. Otherwise it is a deadlock. */
  mayEnd?(state: State): boolean
  /** A state that must stay reachable from every state, by steps that are not faults. */
  readonly goal?: Goal<State, Action>
  /** Describes a step, for counterexamples and traces. */
  tell(before: State, action: Action, after: State): StepDescription
  /**
   * A state for the reader: an entry for each variable or process, with a text, a list, or named fields. Differences
   * between two of these are the changes of a step.
   */
  show(state: State): ShownState
  /** All actions of the model, to distinguish a mistyped action from one that is not allowed. */
  readonly vocabulary?: Vocabulary<State, Action>
  /** For models with symmetry: the model without it, in which everything keeps its name. */
  unreduced?(): Unreduced<State, Action>
  /** For people who walk through the model: every name and number stays as it is, so the states never end. */
  forReaders?(): Model<State, Action>
  /** For recipes: clients side by side, and the step that led there. */
  picture?(state: State, last?: { readonly before: State; readonly action: Action }): RecipePicture
  /** For traces: a state's variables, if the state itself is packed or has others too. */
  view?(state: State): Readonly<Record<string, unknown>>
}

/** The model without symmetry. */
export interface Unreduced<State, Action> {
  /** The bound that turns symmetry off. */
  readonly bounds: Readonly<Record<string, boolean>>
  readonly model: Model<State, Action>
  /** The same text for states that differ in names only. */
  key(state: State): string
}

/** `opening`: steps before the first request or fault; `story`: all others. */
export type ActionPhase = 'opening' | 'story'

/** A model's actions by name. */
export interface Vocabulary<State, Action> {
  /** Every name, with its stage. The steps of an opening are shown as one. */
  readonly stages: Readonly<Record<string, ActionPhase>>
  /** The name of an action, or whatever is in its place. */
  nameOf(action: Action): string
  /** The result of the opening, in a few words. */
  describeOpening?(state: State): string
}

/** A bounded liveness property: from every reachable state, some path without faults leads to a state that holds. */
export interface Goal<State, Action> {
  readonly rule: string
  readonly name: string
  /** Whether the goal is reached in a state. */
  holds(state: State): boolean
  /** Why the bounds may prevent the goal; null if they don't. */
  excuse?(state: State): Exemption | null
  /** Whether a state after a fault has no excuse, although most of its successors do. Random walks explore from such a state. */
  isFailover?(state: State): boolean
  /**
   * Whether the goal holds and all requests that the bounds allow were served. Some state must be like that: a service
   * that refuses everything violates no invariant.
   */
  isDone?(state: State): boolean
  /** What is missing, in words, for a state that can't reach the goal. */
  lacks?(state: State): string
  /** Whether an action is a fault, or a repair that the path to the goal may not need. */
  isFault(action: Action, state: State): boolean
}

// Comparisons of a machine with the spec's plain model or machine. A variant that fails one differs from the spec, and breaks no rule by that.

/** The prefix of invariants that compare a machine with the spec, also in saved counterexamples. */
export const comparing = 'machine and model '

/** Whether an invariant compares a machine with the spec, instead of checking a rule. */
export const isComparison = ({ name }: { readonly name: string }): boolean => name.startsWith(comparing)
