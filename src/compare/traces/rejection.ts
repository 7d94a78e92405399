/** The reason why a trace is rejected, as data and as an error. */
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { DifferingField } from './differing-fields.js'

/** Why a trace is rejected. */
export interface Rejection {
  /** The event that no rule allows; the last event if an output is missing at the end. */
  readonly event: TraceEvent | undefined
  readonly rule: string
  readonly why: string
  /** The allowed alternatives. */
  readonly allowed: readonly string[]
  /** The fields that differ from the allowed event; empty if the two can't be compared. */
  readonly fields?: readonly DifferingField[]
}

/** Thrown within the validator. */
export class RejectionError extends Error {
  constructor(
    readonly rule: string,
    why: string,
    readonly allowed: readonly string[],
    readonly fields: readonly DifferingField[] = [],
  ) {
    super(why)
  }
}
