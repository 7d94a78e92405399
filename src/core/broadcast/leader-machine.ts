/**
 * This machine describes a leader, from its election to the loss of its quorum. Each learner's connection has a machine of
 * its own, in `learner-handler-machine.ts`.
 *
 * Guards and actions are methods of `LeaderRole`. Of several transitions for an event, the first whose guard holds is taken.
 *
 * The leader needs three quorums in turn, and counts itself in each. A `makesQuorum…` guard holds if the event completes a
 * quorum:
 * 1. "Connected" voters have sent FOLLOWERINFO. Their accepted epochs determine the new epoch, which LEADERINFO "offers".
 * 2. "Accepted" voters have answered with ACKEPOCH. The leader then sends DIFF, TRUNC or SNAP, and NEWLEADER.
 * 3. "Synced" voters have acknowledged NEWLEADER. The leader then sends UPTODATE, and accepts writes.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'
import type { LeaderEvent } from './leader-event.js'
import type { LeaderRole } from './leader-role.js'

/**
 * A learner that connects after discovery doesn't wait for other learners. It is offered the epoch at once, and is
 * synchronized as soon as its ACKEPOCH arrives.
 */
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

/** Passes a message of an up-to-date learner to the surrounding server, which handles requests and sessions. */
const passedToHost = { guard: 'serves', actions: 'passToHost' } as const
/** Disconnects a learner that sends a message which no transition of the current state accepts. */
const unexpected = { actions: 'refuseMessage', meta: { rule: 'BROADCAST-67' } } as const
/** Ignores a redundant ACK, such as one for a committed proposal. */
const knownAck = { guard: 'isKnownAck', meta: { rule: 'BROADCAST-57' } } as const
/** The leader steps down when discovery or synchronization has taken more than `initLimit` ticks. */
const phaseOver = {
  guard: 'isPhaseOver',
  target: '#leader.left',
  actions: 'leave',
  meta: { rule: 'BROADCAST-62' },
} as const

// The machine's input is a `LeaderRole`. Each guard or action calls that object's method of the same name.
export const leaderMachine = setupMethods<LeaderRole, LeaderEvent>().createMachine({
  id: 'leader',
  context: fromInput,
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
        // `addLearner` raises the new epoch above the learner's accepted epoch, and counts a voter as connected.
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
            OBSERVERINFO: [
              {
                guard: 'makesQuorumConnected',
                target: 'acceptingEpoch',
                actions: 'addLearner',
                meta: { rule: 'RECONFIGURATION-47' },
              },
              { actions: 'addLearner', meta: { rule: 'BROADCAST-21' } },
            ],
          },
        },
        // The leader writes the epoch to disk before it tells any learner. Otherwise this server could crash, forget the
        // epoch, and be counted toward a second quorum for the same epoch.
        acceptingEpoch: {
          entry: 'writeAcceptedEpoch',
          on: {
            // The epoch is already chosen, so `keepLearner` only registers the learner. The learner is offered the epoch when
            // the disk write has finished.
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
              // A learner that is ahead of the leader is refused, because synchronizing it could delete committed writes.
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
        // The leader counts itself toward the quorum of synchronized servers only once `currentEpoch` is on disk. Followers
        // may acknowledge NEWLEADER before that.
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
          // A write gets the next zxid of the epoch. If no zxid is left, the leader steps down to force a new epoch.
          {
            guard: 'isCounterUsedUp',
            target: 'left',
            actions: 'leave',
            meta: { rule: 'BROADCAST-51' },
          },
          { actions: 'propose', meta: { rule: 'BROADCAST-51' } },
        ],
        // The leader's own log is durable up to a zxid, which counts as its ACK.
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
