/** The state machine of a standalone server: recovers, serves, and stops without losing acknowledged writes. */
import { setup } from 'xstate'
import { fromInput, type OwnerTypes } from '../../core/machine/methods-of.js'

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
  types: {} as OwnerTypes<LifeContext, LifeEvent>,
  actions: {
    announceRecovering: ({ context }) => context.owner.announce('recovering'),
    announceServing: ({ context }) => context.owner.announce('serving'),
    announceStopping: ({ context }) => context.owner.announce('stopping'),
    announceStopped: ({ context }) => context.owner.announce('stopped'),
    refuseNewConnections: ({ context }) => context.owner.refuseNewConnections(),
    closeConnections: ({ context }) => context.owner.closeConnections(),
    reportFailure: ({ context }) => context.owner.reportFailure(),
  },
}).createMachine({
  id: 'server',
  initial: 'starting',
  context: fromInput,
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
