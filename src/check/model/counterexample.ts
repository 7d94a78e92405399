/** The types of a counterexample: the model checker's path to a violation, as it is printed, drawn, saved and replayed. */
import type { ToldMessage } from './model.js'
import type { ShownChange, ShownState } from './shown.js'

/** What was checked: enough to build the same model in another process. */
export interface ModelRequest {
  /** `ensemble`, `election`, `broadcast`, `service`, `session`, ... */
  readonly model: string
  /** Bounds and switches, `{ servers: 3, transactions: 2 }`. */
  readonly bounds: Readonly<Record<string, number | string | boolean>>
  /** A variant's file, as given: a path. */
  readonly variant?: string
  /** Rules to treat as if the variant's `replaces` listed them too. */
  readonly replaces?: readonly string[]
}

/** The property that a counterexample violates. */
export interface Violation {
  /** `error`: a function of the model failed. */
  readonly kind: 'invariant' | 'deadlock' | 'goal' | 'error'
  readonly rule: string
  readonly name: string
  /** The values that violate it. */
  readonly found: string
}

/** The violation in the file of a path without one. */
export const nothingBroken: Violation = {
  kind: 'invariant',
  rule: 'PATH',
  name: 'a path',
  found: 'nothing is broken',
}

/** One step of a path. */
export interface PathStep {
  /** The action: plain data, for replay. */
  readonly action: unknown
  readonly text: string
  readonly rules: readonly string[]
  readonly process?: number
  readonly messages: readonly ToldMessage[]
  /** What the step changed, except the channels, whose changes are in `messages`. */
  readonly changes: readonly ShownChange[]
}

/** The steps before the first request or fault, shown as one. */
export interface Opening {
  /** How many they are. */
  readonly steps: number
  /** Their result, `elected 3, followers synchronized`. */
  readonly text: string
  readonly changes: readonly ShownChange[]
}

/** The format of a counterexample's file. In the first one, every value of a state was one text, and there was no `end`. */
type CounterexampleFormat = 'zoospec-counterexample/1' | 'zoospec-counterexample/2'

/** A path to a violation, as a file keeps it. */
export interface Counterexample {
  readonly format: CounterexampleFormat
  readonly request: ModelRequest
  readonly processes: readonly string[]
  readonly violation: Violation
  /** What `show` shows of the first state. */
  readonly start: ShownState
  readonly steps: readonly PathStep[]
  /** Absent if there are no such steps. */
  readonly opening?: Opening
  /** The first step of a loop that ends with the last step. */
  readonly loop?: number
  /** What `show` shows of the last state. */
  readonly end?: ShownState
}
