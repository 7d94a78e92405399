/** The input and output types of the caption generators `narrate.ts` and `narrate-broadcast.ts`: one server's step, and its sentence. */
import type { Passage } from '../picture.js'
import type { Parts } from './ensemble-picture.js'

/** The sentence, its rules, and the passage that shares a caption with it. */
export interface Narrated {
  readonly text: string
  readonly rules: readonly string[]
  readonly passage?: Passage
}

/** A step that goes without saying: it belongs to the current caption, whatever that is. */
export const aside = (text: string): Partial<Narrated> => ({ text, passage: { id: 'aside', who: null } })

/** A server's input: a message with its sender, the end of a connection, or a local step. */
export interface TakenEvent {
  readonly type: string
  readonly from?: number
  readonly message?: unknown
}

export interface ServerStep {
  readonly sid: number
  readonly before: Parts
  readonly after: Parts
  readonly event: TakenEvent
  /** Writes that the step committed. */
  readonly committed: readonly { readonly request: number }[]
  /** The sender of the message that it takes. */
  readonly sender: Parts
  /** All servers after the step. */
  readonly all: readonly Parts[]
  /** Messages behind that one, from the same sender, oldest first. */
  readonly behind: readonly unknown[]
  /** How many servers vote. */
  readonly voters: number
}
