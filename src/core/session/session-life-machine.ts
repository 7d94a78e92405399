/**
 * This machine describes the states of a session in `SessionTracker` (SESSION-10, SESSION-31 to SESSION-33).
 *
 * The states are named after those in `spec/session`. A name that contains "Or" stands for two of the spec's states, which
 * the tracker needn't tell apart.
 *
 * OVERDUE means that the timeout has passed. If the session's creation isn't committed yet, that event only postpones the
 * expiry.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'

/** The actions that `sessionLifeMachine` calls. Each applies to the session whose event is being handled. */
export interface LifeContext {
  /** Moves the session to its new expiry time. */
  reschedule(): void
  /** Removes the session from the tracker's buckets, which group sessions by their expiry time. */
  unschedule(): void
  /** Reports that the session has expired. */
  report(): void
}

export type LifeEvent =
  /**
   * The session already had an id before this server registered it, because a learner issued the id, or a local session is
   * becoming global.
   */
  | { type: 'ADMIT' }
  | { type: 'TOUCH' }
  /** The `createSession` is committed. */
  | { type: 'CREATED' }
  | { type: 'OVERDUE' }
  /** The client asks to close the session. */
  | { type: 'CLOSE' }
  /** The `closeSession` is committed. */
  | { type: 'ENDED' }

// The machine's input is a `LifeContext`. Each action calls that object's method of the same name.
export const sessionLifeMachine = setupMethods<LifeContext, LifeEvent>().createMachine({
  id: 'sessionLife',
  initial: 'opening',
  context: fromInput,
  states: {
    // The session has an id, but its creation is not committed: no client can use it.
    opening: {
      on: {
        ADMIT: { target: 'openingOrBecomingGlobal', meta: { rule: 'SESSION-98' } },
        CREATED: { target: 'attachedOrDetached', meta: { rule: 'SESSION-10' } },
        OVERDUE: { actions: 'reschedule', meta: { rule: 'SESSION-10' } },
      },
    },
    // The session's `createSession` isn't committed yet, but the client may already be using the session, if it began as a
    // local one.
    openingOrBecomingGlobal: {
      on: {
        CREATED: { target: 'attachedOrDetached', meta: { rule: 'SESSION-10' } },
        TOUCH: { actions: 'reschedule', meta: { rule: ['SESSION-25', 'SESSION-98'] } },
        OVERDUE: { actions: 'reschedule', meta: { rule: 'SESSION-10' } },
        CLOSE: { target: 'closing', meta: { rule: 'SESSION-60' } },
      },
    },
    // The session is open. Its timeout runs with or without a connection.
    attachedOrDetached: {
      on: {
        TOUCH: { actions: 'reschedule', meta: { rule: 'SESSION-25' } },
        OVERDUE: { target: 'closing', actions: 'report', meta: { rule: 'SESSION-32' } },
        CLOSE: { target: 'closing', meta: { rule: 'SESSION-60' } },
        ENDED: { target: 'ended', actions: 'unschedule', meta: { rule: 'SESSION-33' } },
      },
    },
    // The session's `closeSession` is waiting to be committed. The session must not become usable again, or it could create
    // an ephemeral znode that nothing deletes.
    closing: {
      on: {
        ENDED: { target: 'ended', actions: 'unschedule', meta: { rule: ['SESSION-33', 'SESSION-61'] } },
      },
    },
    ended: { type: 'final' },
  },
})
