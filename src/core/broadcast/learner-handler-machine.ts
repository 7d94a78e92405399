/**
 * This machine describes the leader's view of one learner, from the moment it connects, through discovery and
 * synchronization, to broadcast. The events come from the leader's own machine, and the actions are in `learner-handler.ts`.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'

/** The actions that `learnerHandlerMachine` calls. `LearnerHandler` implements them. */
export interface LearnerHandlerContext {
  /** Sends LEADERINFO. */
  sendEpoch(): void
  /** Sends DIFF or TRUNC followed by the transactions that the learner lacks, or begins to send a snapshot. */
  beginSynchronization(): void
  /** Sends the proposals and commits that were queued during a snapshot. */
  sendQueue(): void
  sendNewLeader(): void
  sendUptodate(): void
}

export type LearnerHandlerEvent =
  /** The learner has identified itself. */
  | { readonly type: 'INFO' }
  /** The leader offers its epoch to the learner. */
  | { readonly type: 'OFFER' }
  /** The learner has accepted the new epoch, but must wait until a quorum has accepted it. */
  | { readonly type: 'WAIT' }
  /** The learner gets the transactions that it lacks. */
  | { readonly type: 'SYNCHRONIZE' }
  /** Everything that the learner lacks has been sent. */
  | { readonly type: 'SENT' }
  /** The learner has all transactions up to NEWLEADER on disk. */
  | { readonly type: 'ACKED' }
  /** The leader is established, and tells the learner so with UPTODATE. */
  | { readonly type: 'UPTODATE' }

// The machine's input is a `LearnerHandlerContext`. Each action calls that object's method of the same name.
export const learnerHandlerMachine = setupMethods<LearnerHandlerContext, LearnerHandlerEvent>().createMachine(
  {
    id: 'learnerHandler',
    initial: 'connected',
    context: fromInput,
    states: {
      // The learner has not identified itself.
      connected: { on: { INFO: { target: 'informed', meta: { rule: 'BROADCAST-20' } } } },
      informed: {
        on: { OFFER: { target: 'offered', actions: 'sendEpoch', meta: { rule: 'BROADCAST-23' } } },
      },
      offered: {
        on: {
          WAIT: { target: 'waiting', meta: { rule: 'BROADCAST-28' } },
          // Once a quorum has accepted the epoch, a learner is synchronized without waiting for others.
          SYNCHRONIZE: {
            target: 'synchronizing',
            actions: 'beginSynchronization',
            meta: { rule: 'BROADCAST-29' },
          },
        },
      },
      waiting: {
        on: {
          SYNCHRONIZE: {
            target: 'synchronizing',
            actions: 'beginSynchronization',
            meta: { rule: 'BROADCAST-31' },
          },
        },
      },
      // From this stage on, the learner also gets new proposals and commits (BROADCAST-36).
      synchronizing: {
        on: {
          SENT: {
            target: 'newLeader',
            actions: ['sendQueue', 'sendNewLeader'],
            meta: { rule: 'BROADCAST-37' },
          },
        },
      },
      newLeader: { on: { ACKED: { target: 'acked', meta: { rule: 'BROADCAST-38' } } } },
      acked: {
        on: { UPTODATE: { target: 'uptodate', actions: 'sendUptodate', meta: { rule: 'BROADCAST-39' } } },
      },
      // The learner serves clients. If it is a follower, it also acknowledges proposals (BROADCAST-54).
      uptodate: {},
    },
  },
)
