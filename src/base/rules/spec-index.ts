/** The types of the spec's index: its rules, and the places that cite them. `zoospec explain` and the site read it. */
import type { RuleParts } from './rule-clauses.js'

/** Forms of a rule besides its text. */
export type PlaceKind = 'machine' | 'code' | 'test' | 'scenario' | 'case'

/** A line of a file that names a rule. */
export interface Place {
  /** Relative to the checkout. */
  readonly path: string
  readonly line: number
  /** Set for a model test that takes a transition of the rule, but isn't about that rule alone. */
  readonly isModelTest?: true
}

/** A transition of a spec machine that carries a rule. */
export interface IndexedTransition {
  readonly machine: string
  /** The state that defines it; empty for the machine itself. */
  readonly source: string
  /** Empty for a transition without an event. */
  readonly event: string
  /** Its turn, from 1, among that state's transitions on the event. */
  readonly turn: number
  readonly guard?: string
  readonly actions: readonly string[]
  /** Empty if the state doesn't change. */
  readonly target: string
}

export interface IndexedRule extends RuleParts {
  readonly id: string
  /** `session`: the folder of its page in `spec/`. */
  readonly subsystem: string
  readonly heading: string
  readonly place: Place
  /** Markdown, without the id that it begins with. */
  readonly text: string
  readonly transitions: readonly IndexedTransition[]
  readonly places: Readonly<Record<PlaceKind, readonly Place[]>>
  /** The kinds of places that the rule lacks, each with its reason. */
  readonly without: readonly { readonly kind: PlaceKind; readonly because: string }[]
  /** The waivers of Apache's releases, for `explain --json`. Readers get the same from the notes. */
  readonly otherwise: readonly { readonly server: string; readonly does: string }[]
}

/** A row of a table of the spec: an error, an operation, a message, a field. */
export interface IndexedRow {
  readonly place: Place
  readonly heading: string
  /** By the table's header. */
  readonly cells: Readonly<Record<string, string>>
}

/** A section of the page of Apache's log messages. */
export interface IndexedMessage {
  readonly place: Place
  readonly heading: string
  /** Markdown. */
  readonly text: string
}

export interface SpecIndex {
  readonly format: 'zoospec-spec/1'
  /** In reading order. */
  readonly rules: readonly IndexedRule[]
  readonly rows: readonly IndexedRow[]
  readonly messages: readonly IndexedMessage[]
}
