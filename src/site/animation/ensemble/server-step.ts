/** The input and output types of the caption generators `narrate.ts` and `narrate-broadcast.ts`: one server's step, and its sentence. */
import type { Passage } from '../picture.js'
import type { Parts } from './ensemble-picture.js'

/** A step's sentence and rule ids. Consecutive steps with the same `passage` share one caption. */
export interface Narration {
  readonly text: string
  readonly rules: readonly string[]
  readonly passage?: Passage
}

/** A minor step, which joins the current caption instead of starting a new one. */
export const aside = (text: string): Partial<Narration> => ({ text, passage: { id: 'aside', who: null } })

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
  /** Whether the step sent an ACK. */
  readonly acknowledges: boolean
  /** Writes that the step committed. */
  readonly committed: readonly { readonly request: number }[]
  /** The state of the received message's sender. `Parts` is one server's state, split by its machines. */
  readonly sender: Parts
  /** All servers after the step. */
  readonly all: readonly Parts[]
  /** The sender's further messages that are still in the channel, oldest first. */
  readonly behind: readonly unknown[]
  /** The numbers of the writes that change the members. */
  readonly reconfigs: readonly string[]
}
