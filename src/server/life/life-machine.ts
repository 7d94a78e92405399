/** The state machine of a standalone server: recovers, serves, and stops without losing acknowledged writes. */
import { setup } from 'xstate'

/** The actions of the machine. */
export interface LifeContext {
  announce(state: 'recovering' | 'serving' | 'stopping' | 'stopped'): void
  refuseNewConnections(): void
  closeConnections(): void
  reportFailure(): void
}

export type LifeEvent =
  | { type: 'RECOVER' }
  | { type: 'RECOVERED' }
  | { type: 'STOP' }
  | { type: 'DURABLE' }
  | { type: 'FAIL' }

export const lifeMachine = setup({
  types: { context: {} as LifeContext, events: {} as LifeEvent },
  actions: {
    announceRecovering: ({ context }) => context.announce('recovering'),
    announceServing: ({ context }) => context.announce('serving'),
    announceStopping: ({ context }) => context.announce('stopping'),
    announceStopped: ({ context }) => context.announce('stopped'),
    refuseNewConnections: ({ context }) => context.refuseNewConnections(),
    closeConnections: ({ context }) => context.closeConnections(),
    reportFailure: ({ context }) => context.reportFailure(),
  },
}).createMachine({
  id: 'server',
  initial: 'starting',
  context: {} as LifeContext,
  states: {
    starting: {
      on: {
        RECOVER: { target: 'recovering', actions: 'announceRecovering' },
      },
    },
    recovering: {
      on: {
        RECOVERED: { target: 'serving', actions: 'announceServing' },
        FAIL: { target: 'failed', actions: 'reportFailure' },
      },
    },
    serving: {
      on: {
        STOP: { target: 'stopping', actions: ['announceStopping', 'refuseNewConnections'] },
        FAIL: { target: 'failed', actions: ['reportFailure', 'refuseNewConnections', 'closeConnections'] },
      },
    },
    // Proposed writes are still logged, applied and answered; new ones are ignored.
    stopping: {
      on: {
        DURABLE: { target: 'stopped', actions: ['closeConnections', 'announceStopped'] },
        FAIL: { target: 'failed', actions: ['reportFailure', 'closeConnections'] },
      },
    },
    stopped: { type: 'final' },
    failed: { type: 'final' },
  },
})
