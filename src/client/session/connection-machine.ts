/** The states of a client's connection to its session (CLIENT-10 to 50). The end of a session is reported within one step. */
import { fromInput, setupMethods } from '../../core/machine/methods-of.js'

/** The guards and actions of the machine. */
export interface SessionContext {
  /** Whether the server has granted the requested session. Always true if the client asked for a new one. */
  isOwn(): boolean
  /** Whether the server only serves reads. */
  isOnlyForReads(): boolean
  greet(): void
  takeSession(): void
  setWatches(): void
  sendWaiting(): void
  takeReadOnly(): void
  sendReads(): void
  ping(): void
  failWrites(): void
  /** Reports the end of the session to everyone who relies on it. */
  reportEnd(): void
  forgetSession(): void
  scheduleAttempt(): void
  closeSession(): void
  failAll(): void
}

/** WELCOME and REFUSED answer the handshake. RESUMED: the process runs again after a pause. ENDED: `closeSession` is answered. */
export type SessionEvent =
  | { type: 'ATTEMPT' }
  | { type: 'WELCOME' }
  | { type: 'REFUSED' }
  | { type: 'LOST' }
  | { type: 'RESUMED' }
  | { type: 'CLOSE' }
  | { type: 'IDENTITY_REFUSED' }
  | { type: 'ENDED' }

const refused = { target: 'closed', actions: 'failAll', meta: { rule: ['CLIENT-18', 'CLIENT-19'] } } as const

// Each guard or action calls the input's method of the same name.
export const clientConnectionMachine = setupMethods<SessionContext, SessionEvent>().createMachine({
  id: 'clientConnection',
  initial: 'waiting',
  context: fromInput,
  states: {
    waiting: {
      on: {
        ATTEMPT: { target: 'greeting', actions: 'greet', meta: { rule: ['CLIENT-10', 'CLIENT-13'] } },
        CLOSE: { target: 'closed', actions: 'failAll', meta: { rule: 'CLIENT-50' } },
      },
    },
    greeting: {
      on: {
        WELCOME: [
          {
            guard: 'isOnlyForReads',
            target: 'readOnly',
            actions: ['takeReadOnly', 'setWatches', 'sendReads'],
            meta: { rule: ['CLIENT-70', 'CLIENT-72'] },
          },
          {
            guard: 'isOwn',
            target: 'connected',
            actions: ['takeSession', 'setWatches', 'sendWaiting'],
            meta: { rule: ['CLIENT-14', 'CLIENT-31', 'CLIENT-32', 'CLIENT-41'] },
          },
          {
            target: 'connected',
            actions: ['reportEnd', 'takeSession', 'setWatches', 'sendWaiting'],
            meta: { rule: ['CLIENT-15', 'CLIENT-17'] },
          },
        ],
        REFUSED: {
          target: 'waiting',
          actions: ['reportEnd', 'forgetSession', 'scheduleAttempt'],
          meta: { rule: ['CLIENT-16', 'CLIENT-17', 'CLIENT-34'] },
        },
        LOST: { target: 'waiting', actions: 'scheduleAttempt', meta: { rule: ['CLIENT-11', 'CLIENT-12'] } },
        CLOSE: { target: 'closed', actions: 'failAll', meta: { rule: 'CLIENT-50' } },
      },
    },
    connected: {
      on: {
        IDENTITY_REFUSED: refused,
        LOST: {
          target: 'waiting',
          actions: ['failWrites', 'scheduleAttempt'],
          meta: { rule: ['CLIENT-21', 'CLIENT-33', 'CLIENT-35'] },
        },
        RESUMED: { actions: 'ping', meta: { rule: 'CLIENT-26' } },
        CLOSE: { target: 'closing', actions: 'closeSession', meta: { rule: 'CLIENT-50' } },
      },
    },
    readOnly: {
      on: {
        IDENTITY_REFUSED: refused,
        LOST: {
          target: 'waiting',
          actions: ['failWrites', 'scheduleAttempt'],
          meta: { rule: ['CLIENT-32', 'CLIENT-73'] },
        },
        RESUMED: { actions: 'ping', meta: { rule: 'CLIENT-26' } },
        CLOSE: { target: 'closed', actions: 'failAll', meta: { rule: 'CLIENT-50' } },
      },
    },
    closing: {
      on: {
        ENDED: { target: 'closed', actions: 'failAll', meta: { rule: 'CLIENT-50' } },
        IDENTITY_REFUSED: refused,
        LOST: { target: 'closed', actions: 'failAll', meta: { rule: 'CLIENT-50' } },
      },
    },
    closed: { type: 'final' },
  },
})
