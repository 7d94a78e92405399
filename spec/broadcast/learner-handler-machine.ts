/**
 * This machine describes the leader's view of one learner's connection, from the learner's first packet to the broadcast
 * phase. It corresponds to Apache's `LearnerHandler`, and a leader runs one for each learner. This machine only defines the
 * order of the stages. The leader decides when a learner advances, because that depends on the other learners too. In the
 * descriptions, "it" is the learner.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import { setup } from 'xstate'

/** The events that move a learner's connection from one stage to the next. */
export type LearnerHandlerEvent =
  /** The leader offers its new epoch to the learner, with LEADERINFO. */
  | { readonly type: 'OFFER' }
  /** The learner has accepted the new epoch, but must wait until a quorum has accepted it. */
  | { readonly type: 'WAIT' }
  /** The leader works out which transactions the learner lacks, and collects them. */
  | { readonly type: 'SYNCHRONIZE' }
  /** Everything that the learner lacks has been sent, followed by NEWLEADER. */
  | { readonly type: 'SENT' }
  /** The learner has everything up to NEWLEADER on disk. */
  | { readonly type: 'ACKED' }
  /** The leader is established, and sends UPTODATE. */
  | { readonly type: 'UPTODATE' }

const config = {
  id: 'learner-handler',
  description: 'What the leader knows of one follower',
  initial: 'informed',
  states: {
    informed: {
      description: 'it has connected, and identified itself',
      on: {
        OFFER: {
          target: 'offered',
          description: 'there is a new epoch',
          meta: { rule: 'BROADCAST-23', way: 'normal' },
        },
      },
    },
    offered: {
      description: 'it was sent the new epoch',
      on: {
        WAIT: { target: 'waiting', description: 'it accepts early', meta: { rule: 'BROADCAST-28' } },
        // Once a quorum has accepted the epoch, a learner is synchronized without waiting for others.
        SYNCHRONIZE: {
          target: 'synchronizing',
          description: 'it accepts, and a quorum has accepted',
          meta: { rule: 'BROADCAST-29', way: 'normal' },
        },
      },
    },
    waiting: {
      description: 'it has accepted; a quorum has not',
      on: {
        SYNCHRONIZE: {
          target: 'synchronizing',
          description: 'a quorum has accepted',
          meta: { rule: 'BROADCAST-31', clause: 'a' },
        },
      },
    },
    // From this stage on, the learner also gets new proposals and commits (BROADCAST-36).
    synchronizing: {
      description: 'the leader looks up what it lacks',
      on: {
        SENT: {
          target: 'newLeader',
          description: 'all that it lacks is sent',
          meta: { rule: 'BROADCAST-37', way: 'normal' },
        },
      },
    },
    newLeader: {
      description: 'it was sent all of it',
      on: {
        ACKED: {
          target: 'acked',
          description: 'it acknowledges',
          meta: { rule: 'BROADCAST-38', clause: 'a', way: 'normal' },
        },
      },
    },
    acked: {
      description: 'it has all of it on disk',
      on: {
        UPTODATE: {
          target: 'uptodate',
          description: 'a quorum has acknowledged',
          meta: { rule: 'BROADCAST-39', way: 'normal' },
        },
      },
    },
    // The learner serves clients. From now on, each of its ACKs refers to a proposal (BROADCAST-54).
    uptodate: { description: 'it serves clients' },
  },
} as const

export const learnerHandlerMachine = setup({
  types: { events: {} as LearnerHandlerEvent },
}).createMachine(config)

/** The stage of a learner's connection, which is a state of `learnerHandlerMachine`. */
export type LearnerStage = keyof typeof config.states

/** The first stage of every connection. */
export const firstStage: LearnerStage = config.initial

type Transitions = Readonly<Partial<Record<LearnerHandlerEvent['type'], { readonly target: LearnerStage }>>>
const transitions = new Map<LearnerStage, Transitions>(
  Object.entries(config.states).map(([stage, state]): [LearnerStage, Transitions] => [
    stage as LearnerStage,
    'on' in state ? state.on : {},
  ]),
)

/** Returns a learner's stage after an event. Throws if `learnerHandlerMachine` has no transition for that event in that stage. */
export function stageAfter(stage: LearnerStage, event: LearnerHandlerEvent['type']): LearnerStage {
  const transition = transitions.get(stage)?.[event]
  if (transition === undefined) throw new Error(`a learner that is ${stage} takes no ${event}`)
  return transition.target
}
