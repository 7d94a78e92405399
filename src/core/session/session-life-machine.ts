/** The state machine of a session: opening, attachedOrDetached, closing, ended (SESSION-10, SESSION-31 to SESSION-33). */
import { setup } from 'xstate'
import { methodsOf } from '../machine/methods-of.js'

/** The actions on the current session. */
export interface LifeContext {
  /** Moves the session to its new expiry time. */
  reschedule(): void
  /** Removes it from the expiry sets. */
  unschedule(): void
  /** Reports that the session has expired. */
  report(): void
}

export type LifeEvent =
  | { type: 'ADMIT' }
  | { type: 'TOUCH' }
  | { type: 'CREATED' }
  | { type: 'OVERDUE' }
  | { type: 'CLOSE' }
  | { type: 'ENDED' }

export const sessionLifeMachine = setup({
  types: { context: {} as LifeContext, events: {} as LifeEvent },
  ...methodsOf<LifeContext, LifeEvent>(),
}).createMachine({
  id: 'sessionLife',
  initial: 'opening',
  context: {} as LifeContext,
  states: {
    // The session has an id, but its creation is not committed: no client can use it.
    opening: {
      on: {
        ADMIT: { target: 'openingOrBecomingGlobal', meta: { rule: 'SESSION-98' } },
        CREATED: { target: 'attachedOrDetached', meta: { rule: 'SESSION-10' } },
        OVERDUE: { actions: 'reschedule', meta: { rule: 'SESSION-10' } },
      },
    },
    // The creation isn't committed either, but the client may have it already, as a local session.
    openingOrBecomingGlobal: {
      on: {
        CREATED: { target: 'attachedOrDetached', meta: { rule: 'SESSION-10' } },
        TOUCH: { actions: 'reschedule', meta: { rule: ['SESSION-25', 'SESSION-98'] } },
        OVERDUE: { actions: 'reschedule', meta: { rule: 'SESSION-10' } },
        CLOSE: { target: 'closing', meta: { rule: 'SESSION-60' } },
      },
    },
    attachedOrDetached: {
      on: {
        TOUCH: { actions: 'reschedule', meta: { rule: 'SESSION-25' } },
        OVERDUE: { target: 'closing', actions: 'report', meta: { rule: 'SESSION-32' } },
        CLOSE: { target: 'closing', meta: { rule: 'SESSION-60' } },
        ENDED: { target: 'ended', actions: 'unschedule', meta: { rule: 'SESSION-33' } },
      },
    },
    // The session's end is decided, and can't be revoked.
    closing: {
      on: {
        ENDED: { target: 'ended', actions: 'unschedule', meta: { rule: ['SESSION-33', 'SESSION-61'] } },
      },
    },
    ended: { type: 'final' },
  },
})
