/** The interface between a role's timers, which list its duties, and `role-deadlines.ts`, which enforces them. */
import type { TickLimits } from '../../../../spec/broadcast/broadcast-timers.js'

/** An action that the spec expects by now, and that the trace lacks. */
export interface Duty {
  readonly rule: string
  /** It continues "it does not …", and identifies the duty from one half tick to the next. */
  readonly action: string
  /** The action is late already. Other duties get a grace period. */
  readonly isLate?: boolean
  /** A possible cause that the trace can't show. The delay is then listed as not checked, under this text. */
  readonly excuse?: string | undefined
}

export interface RoleDuties {
  /** The role's epoch while it serves. */
  readonly epoch: number | undefined
  /** Whether a request of a peer is unanswered. */
  readonly owesAnswer: boolean
  /** Advances the timers. @returns the duties that are due */
  halfTick(limits: TickLimits): readonly Duty[]
}

/** A disk has no deadline, but a write that never ends would hide an omitted ACK. @param write names the oldest unfinished one */
export const finishWrite = (write: string | number | undefined): readonly Duty[] =>
  write === undefined
    ? []
    : [
        {
          rule: 'BROADCAST-52',
          action: `finish the write ${write}`,
          excuse: 'why a write to disk took over a tick',
        },
      ]

export const snapshotExcuse = 'whether the transfer of a snapshot had stalled'
