/**
 * The state machine of a leader, from its election to the loss of its quorum. `learner-handler-machine.ts` is the one of each
 * learner's connection.
 *
 * Guards and actions are methods of `LeaderRole`. Of several transitions for an event, the first whose guard holds is taken.
 */
import { setup } from 'xstate'
import { methodsOf } from '../machine/methods-of.js'
import type { LeaderEvent } from './leader-event.js'
import type { LeaderRole } from './leader-role.js'

/** Learners that connect after the epoch is accepted are synchronized at once. */
const lateLearners = {
  FOLLOWERINFO: { actions: 'addLateLearner', meta: { rule: 'BROADCAST-29' } },
  OBSERVERINFO: { actions: 'addLateLearner', meta: { rule: 'BROADCAST-29' } },
  ACKEPOCH: { guard: 'isOffered', actions: 'synchronizeLate', meta: { rule: 'BROADCAST-29' } },
  SNAPSHOT_SENT: {
    guard: 'isSynchronizing',
    actions: 'finishSynchronization',
    meta: { rule: 'BROADCAST-37' },
  },
} as const

const passedToHost = { guard: 'serves', actions: 'passToHost' } as const
const unexpected = { actions: 'refuseMessage', meta: { rule: 'BROADCAST-67' } } as const
const knownAck = { guard: 'isKnownAck', meta: { rule: 'BROADCAST-57' } } as const
const phaseOver = {
  guard: 'isPhaseOver',
  target: '#leader.left',
  actions: 'leave',
  meta: { rule: 'BROADCAST-62' },
} as const

export const leaderMachine = setup({
  types: { context: {} as LeaderRole, events: {} as LeaderEvent },
  // Each guard or action calls the context's method of the same name.
  ...methodsOf<LeaderRole, LeaderEvent>(),
}).createMachine({
  id: 'leader',
  context: {} as LeaderRole,
  initial: 'elected',
  states: {
    elected: {
      on: {
        LEAD: [
          {
            guard: 'isQuorumAlone',
            target: 'discovery.acceptingEpoch',
            actions: 'beginLeading',
            meta: { rule: 'BROADCAST-21' },
          },
          { target: 'discovery.awaitingLearners', actions: 'beginLeading', meta: { rule: 'BROADCAST-21' } },
        ],
      },
    },
    discovery: {
      initial: 'awaitingLearners',
      entry: 'beginPhase',
      states: {
        awaitingLearners: {
          on: {
            FOLLOWERINFO: [
              {
                guard: 'makesQuorumConnected',
                target: 'acceptingEpoch',
                actions: 'addLearner',
                meta: { rule: 'BROADCAST-21' },
              },
              { actions: 'addLearner', meta: { rule: 'BROADCAST-21' } },
            ],
            OBSERVERINFO: { actions: 'addLearner', meta: { rule: 'BROADCAST-21' } },
          },
        },
        // The epoch is on disk before any learner hears of it. Otherwise this server could crash, and count for the same epoch again.
        acceptingEpoch: {
          entry: 'writeAcceptedEpoch',
          on: {
            FOLLOWERINFO: { actions: 'keepLearner', meta: { rule: 'BROADCAST-22' } },
            OBSERVERINFO: { actions: 'keepLearner', meta: { rule: 'BROADCAST-22' } },
            ACCEPTED_EPOCH_WRITTEN: [
              {
                guard: 'isQuorumAlone',
                target: '#leader.synchronization',
                actions: 'offerEpoch',
                meta: { rule: 'BROADCAST-22' },
              },
              {
                target: 'awaitingEpochAcks',
                actions: 'offerEpoch',
                meta: { rule: 'BROADCAST-22' },
              },
            ],
          },
        },
        awaitingEpochAcks: {
          on: {
            FOLLOWERINFO: { actions: 'addLateLearner', meta: { rule: 'BROADCAST-23' } },
            OBSERVERINFO: { actions: 'addLateLearner', meta: { rule: 'BROADCAST-23' } },
            ACKEPOCH: [
              { guard: 'isAhead', actions: 'refuseAhead', meta: { rule: 'BROADCAST-27' } },
              {
                guard: 'makesQuorumAccepted',
                target: '#leader.synchronization',
                actions: ['acceptLearner', 'synchronizeWaiting'],
                meta: { rule: 'BROADCAST-28' },
              },
              { guard: 'isOffered', actions: 'acceptLearner', meta: { rule: 'BROADCAST-28' } },
            ],
          },
        },
      },
      on: { HALF_TICK: phaseOver },
    },
    synchronization: {
      initial: 'writingEpoch',
      entry: 'beginPhase',
      states: {
        // The leader counts itself only once `currentEpoch` is on disk. Followers may acknowledge NEWLEADER before that.
        writingEpoch: {
          entry: 'writeCurrentEpoch',
          on: {
            ACK: [
              { guard: 'isNewLeaderAck', actions: 'addSynced', meta: { rule: 'BROADCAST-38' } },
              knownAck,
            ],
            CURRENT_EPOCH_WRITTEN: [
              {
                guard: 'makesQuorumWithItself',
                target: '#leader.broadcast',
                actions: ['addItselfSynced', 'establish', 'sendUptodate'],
                meta: { rule: ['BROADCAST-30', 'BROADCAST-39'] },
              },
              {
                target: 'awaitingNewLeaderAcks',
                actions: 'addItselfSynced',
                meta: { rule: 'BROADCAST-30' },
              },
            ],
          },
        },
        awaitingNewLeaderAcks: {
          on: {
            ACK: [
              {
                guard: 'makesQuorumSynced',
                target: '#leader.broadcast',
                actions: ['addSynced', 'establish', 'sendUptodate'],
                meta: { rule: 'BROADCAST-39' },
              },
              { guard: 'isNewLeaderAck', actions: 'addSynced', meta: { rule: 'BROADCAST-38' } },
              knownAck,
            ],
          },
        },
      },
      on: { ...lateLearners, HALF_TICK: phaseOver },
    },
    broadcast: {
      on: {
        PROPOSE: [
          // A write gets the next zxid of the epoch. When they are used up, a new election starts a new epoch.
          {
            guard: 'isCounterUsedUp',
            target: 'left',
            actions: 'leave',
            meta: { rule: 'BROADCAST-51' },
          },
          { actions: 'propose', meta: { rule: 'BROADCAST-51' } },
        ],
        LOGGED: {
          actions: ['ackOwn', 'commitAcked'],
          meta: { rule: ['BROADCAST-53', 'BROADCAST-54'] },
        },
        ACK: [
          {
            guard: 'isNewLeaderAck',
            actions: ['addSynced', 'sendUptodate'],
            meta: { rule: 'BROADCAST-39' },
          },
          { guard: 'isOutstandingAck', actions: ['addAck', 'commitAcked'], meta: { rule: 'BROADCAST-54' } },
          knownAck,
        ],
        ...lateLearners,
        REQUEST: { ...passedToHost, meta: { rule: 'BROADCAST-50' } },
        SYNC: { ...passedToHost, meta: { rule: 'BROADCAST-59' } },
        REVALIDATE: { ...passedToHost, meta: { rule: 'BROADCAST-59' } },
        PING: { ...passedToHost, meta: { rule: 'BROADCAST-59' } },
        HALF_TICK: [
          { guard: 'hasLostQuorum', target: 'left', actions: 'leave', meta: { rule: 'BROADCAST-62' } },
          { actions: 'pingLearners', meta: { rule: 'BROADCAST-59' } },
        ],
      },
    },
    // The role has ended, and the server returns to the election.
    left: { type: 'final' },
  },
  on: {
    CLOSED: { actions: 'dropLearner', meta: { rule: 'BROADCAST-61' } },
    LOG_FAILED: { target: '.left', actions: 'leave', meta: { rule: 'BROADCAST-66' } },
    GIVE_UP: { target: '.left', actions: 'leave', meta: { rule: 'BROADCAST-62' } },
    FOLLOWERINFO: unexpected,
    OBSERVERINFO: unexpected,
    ACKEPOCH: unexpected,
    ACK: unexpected,
    REQUEST: unexpected,
    SYNC: unexpected,
    REVALIDATE: unexpected,
    PING: unexpected,
  },
})
