/**
 * This machine describes a leader, from the end of the election to the loss of its quorum. It goes through Zab's phases:
 * discovery, synchronization and broadcast. Its guards and actions are in `leader-actions.ts`. Learners can connect at any
 * time, so the context tracks a separate stage for each learner (see `learner-handler-machine.ts`).
 *
 * Events that are named after a Zab packet come from a learner, and the other events are local. `WRITE` means that an epoch
 * has reached the disk, and `LOG` that a proposal has. `CLIENT` is a write from one of the leader's own clients. `CLOSED`
 * means that a learner's connection has ended.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. The diagrams label a transition with `brief`, and its packet with `carries`. `durable` marks a disk
 * write. `when` turns a function of (context, event) into a guard, and `does` turns such a function into an action that
 * updates the context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import * as actions from './leader-actions.js'
import { hasNewerMembers, isAdmitted, mayReconfigure, wouldSkipMembers } from './leader-members.js'
import type { LeaderContext, LeaderEvent } from './leader-context.js'

const { when, does } = named<LeaderContext, LeaderEvent>()

/**
 * These transitions let learners join after a quorum has accepted the epoch. A learner that connects this late is offered the
 * epoch at once. Every learner, late or not, is synchronized in two steps, because taking a snapshot takes time. First
 * `synchronizeWaiting` or `synchronizeLate` chooses and queues the learner's packets. Then the local event SYNCHRONIZED sends
 * those packets, followed by NEWLEADER.
 */
const joiningLearners = {
  FOLLOWERINFO: { guard: 'isAdmitted', actions: 'addLateLearner', meta: { rule: 'BROADCAST-29' } },
  OBSERVERINFO: { guard: 'isAdmitted', actions: 'addLateLearner', meta: { rule: 'BROADCAST-29' } },
  ACKEPOCH: { guard: 'isOffered', actions: 'synchronizeLate', meta: { rule: 'BROADCAST-29' } },
  // Despite its name, this event only means that the packets are ready to send. The learner has none of them yet.
  SYNCHRONIZED: [
    {
      guard: 'wouldSkipMembers',
      actions: 'refuseOutdated',
      description: 'it refuses',
      meta: { rule: 'RECONFIGURATION-46', clause: 'a', isException: true },
    },
    {
      guard: 'isSynchronizing',
      actions: 'sendSynchronization',
      description: 'by their last zxids, it sends DIFF, SNAP or TRUNC',
      meta: { rule: 'BROADCAST-37', way: 'normal' },
    },
  ],
} as const

/** In every state, the leader refuses a learner whose configuration is newer than its own. */
const refusingNewer = {
  guard: 'hasNewerMembers',
  actions: 'refuseNewerMembers',
  meta: { rule: 'BROADCAST-68', clause: 'a', isException: true },
} as const

/**
 * A write gets the next zxid of the epoch. If the epoch has run out of zxids, the leader steps down, so that a new election
 * starts a new epoch.
 */
const proposing = [
  {
    guard: 'isCounterUsedUp',
    target: 'left',
    actions: ['closeLearners', 'flushLog', 'catchUpWithLog'],
    description: "the epoch's zxids are used up",
    meta: { rule: 'BROADCAST-51', clause: 'b', way: 'error' },
  },
  {
    actions: 'propose',
    description: 'the write gets the next zxid: (epoch, counter + 1)',
    meta: {
      rule: 'BROADCAST-51',
      clause: 'a',
      way: 'normal',
      carries: "the client's write",
      brief: '2. assign the next zxid',
    },
  },
] as const

export const leaderMachine = setup({
  types: { context: {} as LeaderContext, events: {} as LeaderEvent, input: {} as LeaderContext },
  guards: {
    isQuorumAlone: when(actions.isQuorumAlone),
    isAdmitted: when<'FOLLOWERINFO' | 'OBSERVERINFO'>(isAdmitted),
    hasNewerMembers: when<'FOLLOWERINFO' | 'OBSERVERINFO'>(hasNewerMembers),
    makesQuorumConnected: when<'FOLLOWERINFO' | 'OBSERVERINFO'>(actions.makesQuorumConnected),
    isOffered: when<'ACKEPOCH'>(actions.isOffered),
    isAhead: when<'ACKEPOCH'>(actions.isAhead),
    makesQuorumAccepted: when<'ACKEPOCH'>(actions.makesQuorumAccepted),
    isSynchronizing: when<'SYNCHRONIZED'>(actions.isSynchronizing),
    wouldSkipMembers: when<'SYNCHRONIZED'>(wouldSkipMembers),
    makesQuorumWithItself: when(actions.makesQuorumWithItself),
    isNewLeaderAck: when<'ACK'>(actions.isNewLeaderAck),
    makesQuorumSynced: when<'ACK'>(actions.makesQuorumSynced),
    isUptodateAck: when<'ACK'>(actions.isUptodateAck),
    isOutstandingAck: when<'ACK'>(actions.isOutstandingAck),
    isCommittedAck: when<'ACK'>(actions.isCommittedAck),
    isCounterUsedUp: when(actions.isCounterUsedUp),
    mayReconfigure: when<'RECONFIG'>(mayReconfigure),
    hasToLog: when(actions.hasToLog),
  },
  actions: {
    beginLeading: does(actions.beginLeading),
    // Three actions register a learner. Before the epoch is chosen, `addLearner` also counts the learner toward the quorum,
    // and raises the new epoch above the learner's accepted epoch. While the chosen epoch is being written to disk,
    // `keepLearner` only registers the learner. After that write, `addLateLearner` also sends it the epoch.
    addLearner: does<'FOLLOWERINFO' | 'OBSERVERINFO'>(actions.addLearner),
    keepLearner: does<'FOLLOWERINFO' | 'OBSERVERINFO'>(actions.keepLearner),
    addLateLearner: does<'FOLLOWERINFO' | 'OBSERVERINFO'>(actions.addLateLearner),
    writeAcceptedEpoch: does(actions.writeAcceptedEpoch),
    offerEpoch: does(actions.offerEpoch),
    refuse: does<'ACKEPOCH'>(actions.refuse),
    refuseNewerMembers: does<'FOLLOWERINFO' | 'OBSERVERINFO'>(actions.refuse),
    acceptLearner: does<'ACKEPOCH'>(actions.acceptLearner),
    synchronizeWaiting: does(actions.synchronizeWaiting),
    synchronizeLate: does<'ACKEPOCH'>(actions.synchronizeLate),
    refuseOutdated: does<'SYNCHRONIZED'>(actions.refuseOutdated),
    sendSynchronization: does<'SYNCHRONIZED'>(actions.sendSynchronization),
    writeCurrentEpoch: does(actions.writeCurrentEpoch),
    addSynced: does<'ACK'>(actions.addSynced),
    establish: does(actions.establish),
    sendUptodate: does(actions.sendUptodate),
    propose: does<'CLIENT' | 'REQUEST'>(actions.propose),
    proposeMembers: does<'RECONFIG'>(actions.proposeMembers),
    logOldest: does(actions.logOldest),
    ackOwn: does(actions.ackOwn),
    addAck: does<'ACK'>(actions.addAck),
    commitAcked: does(actions.commitAcked),
    writeSnapshot: does(actions.writeSnapshot),
    // Drops the transaction whose write to the log has failed, and all transactions that are queued behind it.
    loseOldest: does(actions.loseOldest),
    dropLearner: does<'CLOSED'>(actions.dropLearner),
    closeLearners: does(actions.closeLearners),
    flushLog: does(actions.flushLog),
    // When it steps down, the server applies the proposals that are logged but not committed. Its next vote carries its last
    // applied zxid, which must cover every proposal that the server has acknowledged.
    catchUpWithLog: does(actions.catchUpWithLog),
  },
}).createMachine({
  id: 'leader',
  description: 'The leader',
  context: ({ input }) => input,
  initial: 'elected',
  states: {
    elected: {
      on: {
        LEAD: [
          {
            guard: 'isQuorumAlone',
            target: 'discovery.acceptingEpoch',
            actions: 'beginLeading',
            description: 'it is a quorum alone',
            meta: { rule: 'BROADCAST-21' },
          },
          {
            target: 'discovery.awaitingLearners',
            actions: 'beginLeading',
            description: 'the election has chosen it',
            meta: { rule: 'BROADCAST-21', way: 'normal' },
          },
        ],
      },
    },
    discovery: {
      initial: 'awaitingLearners',
      states: {
        awaitingLearners: {
          description: 'needs a quorum: by default a majority of the voters, itself included',
          on: {
            FOLLOWERINFO: [
              {
                guard: 'makesQuorumConnected',
                target: 'acceptingEpoch',
                actions: 'addLearner',
                description: 'a quorum has connected: it picks a later epoch',
                meta: { rule: 'BROADCAST-21', way: 'normal', carries: 'the newest epoch that it accepted' },
              },
              { guard: 'isAdmitted', actions: 'addLearner', meta: { rule: 'BROADCAST-21' } },
            ],
            OBSERVERINFO: [
              {
                guard: 'makesQuorumConnected',
                target: 'acceptingEpoch',
                actions: 'addLearner',
                description: 'a quorum has connected: it picks a later epoch',
                meta: { rule: 'RECONFIGURATION-47', clause: 'b', isException: true },
              },
              { guard: 'isAdmitted', actions: 'addLearner', meta: { rule: 'BROADCAST-21' } },
            ],
          },
        },
        // The leader counts itself toward the epoch's quorum, so it first writes the epoch to its own disk. Otherwise, after
        // a crash, it could accept the same epoch again from another leader.
        acceptingEpoch: {
          description: 'writes the epoch to its own disk first',
          on: {
            FOLLOWERINFO: { guard: 'isAdmitted', actions: 'keepLearner', meta: { rule: 'BROADCAST-22' } },
            OBSERVERINFO: { guard: 'isAdmitted', actions: 'keepLearner', meta: { rule: 'BROADCAST-22' } },
            WRITE: [
              {
                guard: 'isQuorumAlone',
                target: '#leader.synchronization',
                actions: ['writeAcceptedEpoch', 'offerEpoch'],
                description: 'it is a quorum alone',
                meta: { rule: 'BROADCAST-22', durable: true },
              },
              {
                target: 'awaitingEpochAcks',
                actions: ['writeAcceptedEpoch', 'offerEpoch'],
                description: 'the new epoch is on its disk',
                meta: { rule: 'BROADCAST-22', durable: true, way: 'normal' },
              },
            ],
          },
        },
        awaitingEpochAcks: {
          description: 'needs a quorum again, and refuses servers that are ahead of it',
          on: {
            FOLLOWERINFO: { guard: 'isAdmitted', actions: 'addLateLearner', meta: { rule: 'BROADCAST-23' } },
            OBSERVERINFO: { guard: 'isAdmitted', actions: 'addLateLearner', meta: { rule: 'BROADCAST-23' } },
            ACKEPOCH: [
              // A learner that is ahead may have committed writes that this leader lacks, and synchronizing it would erase
              // them.
              { guard: 'isAhead', actions: 'refuse', meta: { rule: 'BROADCAST-27' } },
              {
                guard: 'makesQuorumAccepted',
                target: '#leader.synchronization',
                actions: ['acceptLearner', 'synchronizeWaiting'],
                description: 'a quorum has accepted the epoch',
                meta: {
                  rule: 'BROADCAST-28',
                  way: 'normal',
                  carries: 'promised; and its last zxid',
                  brief: 'a quorum accepts',
                },
              },
              { guard: 'isOffered', actions: 'acceptLearner', meta: { rule: 'BROADCAST-28' } },
            ],
          },
        },
      },
    },
    synchronization: {
      initial: 'writingEpoch',
      states: {
        // Followers may acknowledge NEWLEADER before the leader has written its own epoch, so this state accepts ACKs too.
        writingEpoch: {
          description:
            "and sends each follower what it lacks. If a quorum gets it, the leader's whole log survives, even uncommitted writes",
          on: {
            ACK: {
              guard: 'isNewLeaderAck',
              actions: 'addSynced',
              meta: { rule: 'BROADCAST-38', clause: 'a' },
            },
            WRITE: [
              {
                guard: 'makesQuorumWithItself',
                target: '#leader.broadcast',
                actions: ['writeCurrentEpoch', 'establish', 'sendUptodate'],
                description: 'a quorum has all earlier writes already',
                meta: { rule: 'BROADCAST-30, BROADCAST-39', durable: true, brief: 'a quorum has caught up' },
              },
              {
                target: 'awaitingNewLeaderAcks',
                actions: 'writeCurrentEpoch',
                description: 'it has stored that it leads this epoch',
                meta: { rule: 'BROADCAST-30', durable: true, way: 'normal' },
              },
            ],
          },
        },
        awaitingNewLeaderAcks: {
          description: 'needs a quorum that has all earlier writes',
          on: {
            ACK: [
              {
                guard: 'makesQuorumSynced',
                target: '#leader.broadcast',
                actions: ['addSynced', 'establish', 'sendUptodate'],
                description: 'a quorum has all earlier writes on disk',
                meta: {
                  rule: 'BROADCAST-39',
                  way: 'normal',
                  carries: 'everything is on disk',
                  brief: 'a quorum has caught up',
                },
              },
              { guard: 'isNewLeaderAck', actions: 'addSynced', meta: { rule: 'BROADCAST-38', clause: 'a' } },
            ],
          },
        },
      },
      on: {
        ...joiningLearners,
      },
    },
    broadcast: {
      description: 'orders the writes of all clients, its own too',
      on: {
        CLIENT: proposing,
        REQUEST: proposing,
        RECONFIG: {
          guard: 'mayReconfigure',
          actions: 'proposeMembers',
          meta: { rule: 'RECONFIGURATION-20' },
        },
        LOG: {
          guard: 'hasToLog',
          actions: ['logOldest', 'ackOwn', 'commitAcked'],
          description: 'the write is on its own disk, which counts too',
          meta: {
            rule: 'BROADCAST-53, BROADCAST-54',
            durable: true,
            way: 'normal',
            brief: '3. log it to disk',
          },
        },
        ACK: [
          {
            guard: 'isNewLeaderAck',
            actions: ['addSynced', 'sendUptodate'],
            meta: { rule: 'BROADCAST-39' },
          },
          // An ACK of UPTODATE, or of a proposal that is already committed, is legal and changes nothing.
          { guard: 'isUptodateAck', meta: { rule: 'BROADCAST-57' } },
          {
            guard: 'isOutstandingAck',
            actions: ['addAck', 'commitAcked'],
            description: 'a quorum has it on disk: it is committed, in zxid order',
            meta: {
              rule: 'BROADCAST-54',
              way: 'normal',
              carries: 'this zxid is on my disk',
              brief: '6. a quorum has it: commit',
            },
          },
          { guard: 'isCommittedAck', meta: { rule: 'BROADCAST-57' } },
        ],
        ...joiningLearners,
        SNAPSHOT: { actions: 'writeSnapshot', meta: { rule: 'BROADCAST-58', clause: 'b', durable: true } },
        // These packets are legal, but don't affect the replicated history.
        PING: { meta: { rule: 'BROADCAST-59', clause: 'b' } },
        SYNC: { meta: { rule: 'BROADCAST-59' } },
        REVALIDATE: { meta: { rule: 'BROADCAST-59' } },
        DISK_ERROR: {
          guard: 'hasToLog',
          target: 'left',
          actions: ['loseOldest', 'closeLearners', 'catchUpWithLog'],
          description: "its log can't be written",
          meta: { rule: 'BROADCAST-66', clause: 'a', way: 'error' },
        },
      },
    },
    // The server returns to leader election.
    left: { description: 'its role ends: a new election', type: 'final' },
  },
  on: {
    FOLLOWERINFO: refusingNewer,
    OBSERVERINFO: refusingNewer,
    CLOSED: { actions: 'dropLearner', meta: { rule: 'BROADCAST-61' } },
    GIVE_UP: {
      target: '.left',
      actions: ['closeLearners', 'flushLog', 'catchUpWithLog'],
      description: "it doesn't hear from a quorum in time",
      meta: { rule: 'BROADCAST-62', clause: 'c', way: 'error', brief: 'the quorum is lost' },
    },
  },
})
