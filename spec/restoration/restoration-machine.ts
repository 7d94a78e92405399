/** The state machine of restoring a backup into a running ensemble, on the server that got the request: from there to the reported result. */
import { setup } from 'xstate'
import { named } from '../notation/named.js'

export interface RestorationContext {
  /** The epoch of the backup's last transaction. */
  readonly backupEpoch: number
}

export type RestorationEvent =
  /** The server leads, and a quorum follows it. `epoch` is its own. */
  | { readonly type: 'LEADS'; readonly epoch: number }
  /**
   * The server serves again. `isLeader`: as the leader of a quorum. `hasRestored`: its disk still has the snapshot with which it
   * has replaced its data.
   */
  | { readonly type: 'SERVES'; readonly isLeader: boolean; readonly hasRestored: boolean }
  /** The server stops, or no leader is established for too long. */
  | { readonly type: 'ENDED' }

const { when } = named<RestorationContext, RestorationEvent>()

const isOfLaterEpoch = (
  { backupEpoch }: RestorationContext,
  { epoch }: { readonly epoch: number },
): boolean => backupEpoch > epoch
const hasRestored = (_: RestorationContext, event: { readonly hasRestored: boolean }): boolean =>
  event.hasRestored
const isLeader = (_: RestorationContext, event: { readonly isLeader: boolean }): boolean => event.isLeader

export const restorationMachine = setup({
  types: {
    context: {} as RestorationContext,
    events: {} as RestorationEvent,
    input: {} as RestorationContext,
  },
  guards: {
    isOfLaterEpoch: when<'LEADS'>(isOfLaterEpoch),
    hasRestored: when<'SERVES'>(hasRestored),
    isLeader: when<'SERVES'>(isLeader),
  },
}).createMachine({
  id: 'restoration',
  description: 'A backup is restored to an ensemble',
  context: ({ input }) => input,
  initial: 'requested',
  states: {
    requested: {
      description: 'an operator asks the leader',
      on: {
        LEADS: [
          {
            guard: 'isOfLaterEpoch',
            target: 'endingEpoch',
            description: 'the backup is of a later epoch',
            meta: { rule: 'RESTORATION-20' },
          },
          {
            target: 'replaced',
            description: 'the leader replaces its data',
            meta: { rule: 'RESTORATION-21', durable: true, way: 'normal' },
          },
        ],
        // It has lost its leadership before it could continue.
        SERVES: {
          target: 'unchanged',
          description: 'it has lost its leadership',
          meta: { rule: 'RESTORATION-33', way: 'error' },
        },
        ENDED: {
          target: 'unchanged',
          description: 'it stops, or no leader comes in time',
          meta: { rule: 'RESTORATION-33', way: 'error' },
        },
      },
    },
    endingEpoch: {
      description: 'a new epoch must be later than that of the backup',
      on: {
        SERVES: [
          {
            guard: 'isLeader',
            target: 'requested',
            description: 'the same server leads again',
            meta: { rule: 'RESTORATION-20' },
          },
          {
            target: 'unchanged',
            description: 'another server leads now',
            meta: { rule: 'RESTORATION-33', way: 'error' },
          },
        ],
        ENDED: {
          target: 'unchanged',
          description: 'it stops, or no leader comes in time',
          meta: { rule: 'RESTORATION-33', way: 'error' },
        },
      },
    },
    // The snapshot is on this server's disk, and on no other.
    replaced: {
      description: 'the backup is on the disk of the leader, and of no other',
      on: {
        SERVES: [
          {
            guard: 'hasRestored',
            target: 'restored',
            description: 'it serves again, and still has the backup',
            meta: { rule: 'RESTORATION-30', way: 'normal' },
          },
          {
            guard: 'isLeader',
            target: 'unchanged',
            description: 'it leads, without the data of the backup',
            meta: { rule: 'RESTORATION-31', way: 'error' },
          },
          {
            target: 'unknown',
            description: 'it follows, and a leader has replaced its snapshot',
            meta: { rule: 'RESTORATION-32', way: 'error' },
          },
        ],
        ENDED: {
          target: 'unknown',
          description: 'it stops, or no leader comes in time',
          meta: { rule: 'RESTORATION-32', way: 'error' },
        },
      },
    },
    restored: { description: 'the ensemble has the data of the backup', type: 'final' },
    unchanged: { description: 'the ensemble has the data from before', type: 'final' },
    unknown: { description: 'ask the servers which data they have', type: 'final' },
  },
})
