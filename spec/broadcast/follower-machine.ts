/**
 * This machine describes a learner (a follower or an observer), from the end of the election to the loss of its leader. It
 * goes through Zab's phases: discovery, synchronization and broadcast. Its guards and actions are in `follower-actions.ts`.
 *
 * Events that are named after a Zab packet come from the leader. `WRITE` completes the disk write that a state waits for, and
 * `LOG` completes the logging of a proposal. They are separate events so that a crash can happen before or after each write.
 * If no transition accepts a packet, the learner refuses it and leaves its role with `GIVE_UP` (BROADCAST-67).
 *
 * To "keep" a proposal is to buffer it in memory. "Members" means a configuration of the ensemble. A learner "starts over",
 * which means that it reconnects as an empty server, if a TRUNC would have to cut its snapshot. It is "in place" if a new
 * configuration changes neither its role nor its leader.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. The diagrams label a transition with `brief`, and its packet with `carries`. `durable` marks a disk
 * write. `isException` marks a rare alternative, which stays unchanged when a user patches the event's main transition.
 * `when` turns a function of (context, event) into a guard, and `does` turns such a function into an action that updates the
 * context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import * as actions from './follower-actions.js'
import type { FollowerContext, FollowerEvent } from './follower-actions.js'
import {
  activating,
  committing,
  failedLog,
  informing,
  inSnapshot,
  keepingCommit,
  keepingInform,
} from './shared-transitions.js'

const { when, does } = named<FollowerContext, FollowerEvent>()

export const followerMachine = setup({
  types: { context: {} as FollowerContext, events: {} as FollowerEvent, input: {} as FollowerContext },
  guards: {
    isNewEpoch: when<'LEADERINFO'>(actions.isNewEpoch),
    isAcceptedEpoch: when<'LEADERINFO'>(actions.isAcceptedEpoch),
    startsOver: when(actions.startsOver),
    hasPossibleZxid: when<'TRUNC' | 'SNAP'>(actions.hasPossibleZxid),
    isWithinSnapshot: when<'TRUNC'>(actions.isWithinSnapshot),
    isInSnapshot: when<'PROPOSAL' | 'COMMIT' | 'COMMITANDACTIVATE' | 'INFORM' | 'INFORMANDACTIVATE'>(
      actions.isInSnapshot,
    ),
    isNextProposal: when<'PROPOSAL' | 'INFORM' | 'INFORMANDACTIVATE'>(actions.isNextProposal),
    isDiffAndNextProposal: when<'INFORM' | 'INFORMANDACTIVATE'>(actions.isDiffAndNextProposal),
    isDiffAndCommitOfKept: when<'COMMIT' | 'COMMITANDACTIVATE'>(actions.isDiffAndCommitOfKept),
    isCommitOfKept: when<'COMMIT' | 'COMMITANDACTIVATE'>(actions.isCommitOfKept),
    needsSnapshot: when<'NEWLEADER'>(actions.needsSnapshot),
    hasCommitted: when<'NEWLEADER'>(actions.hasCommitted),
    isOfEpoch: when<'NEWLEADER'>(actions.isOfEpoch),
    isInPlace: when(actions.isInPlace),
    isNextCommit: when<'COMMIT'>(actions.isNextCommit),
    isNextActivation: when<'COMMITANDACTIVATE'>(actions.isNextActivation),
    isNextActivationThatMoves: when<'COMMITANDACTIVATE'>(actions.isNextActivationThatMoves),
    isInformThatMoves: when<'INFORMANDACTIVATE'>(actions.isInformThatMoves),
    hasToLog: when(actions.hasToLog),
  },
  actions: {
    sendInfo: does(actions.sendInfo),
    rememberEpoch: does<'LEADERINFO'>(actions.rememberEpoch),
    writeAcceptedEpoch: does(actions.writeAcceptedEpoch),
    ackEpoch: does(actions.ackEpoch),
    ackEpochAgain: does(actions.ackEpochAgain),
    beginDiff: does(actions.beginDiff),
    beginEmpty: does(actions.beginEmpty),
    startOver: does(actions.startOver),
    beginTrunc: does<'TRUNC'>(actions.beginTrunc),
    truncateLog: does(actions.truncateLog),
    takeSnapshotOver: does<'SNAP'>(actions.takeSnapshotOver),
    keepProposal: does<'PROPOSAL' | 'INFORM'>(actions.keepProposal),
    keepCommit: does(actions.keepCommit),
    keepInform: does<'INFORM' | 'INFORMANDACTIVATE'>(actions.keepInform),
    applyKept: does(actions.applyKept),
    applyInform: does<'INFORM' | 'INFORMANDACTIVATE'>(actions.applyInform),
    seeMembers: does<'NEWLEADER'>(actions.seeMembers),
    writeSnapshot: does(actions.writeSnapshot),
    writeSynchronized: does(actions.writeSynchronized),
    logCommitted: does(actions.logCommitted),
    writeCurrentEpoch: does(actions.writeCurrentEpoch),
    ackNewLeader: does(actions.ackNewLeader),
    // The learner acknowledges UPTODATE with the same packet as NEWLEADER: an ACK with the zxid (epoch, 0).
    ackUptodate: does(actions.ackNewLeader),
    startServing: does(actions.startServing),
    takeProposal: does<'PROPOSAL'>(actions.takeProposal),
    commit: does(actions.commit),
    activateMembers: does(actions.activateMembers),
    takeInform: does<'INFORM' | 'INFORMANDACTIVATE'>(actions.takeInform),
    informMembers: does<'INFORMANDACTIVATE'>(actions.informMembers),
    logOldest: does(actions.logOldest),
    ackLogged: does(actions.ackLogged),
    loseOldest: does(actions.loseOldest),
    forwardRequest: does<'CLIENT'>(actions.forwardRequest),
    answerPing: does(actions.answerPing),
    closeConnection: does(actions.closeConnection),
    forgetSynchronization: does(actions.forgetSynchronization),
    flushLog: does(actions.flushLog),
    catchUpWithLog: does(actions.catchUpWithLog),
  },
}).createMachine({
  id: 'follower',
  description: 'Each follower',
  context: ({ input }) => input,
  initial: 'elected',
  states: {
    elected: {
      description: 'it knows the leader',
      on: {
        FOLLOW: {
          target: 'discovery',
          actions: 'sendInfo',
          description: 'it connects to the elected leader',
          meta: { rule: 'BROADCAST-20', clause: 'a', way: 'normal' },
        },
        // An observer that runs without a transaction log must save a snapshot before it synchronizes (BROADCAST-56c). That
        // write can fail.
        DISK_ERROR: { ...failedLog, actions: 'closeConnection' },
      },
    },
    discovery: {
      initial: 'awaitingLeaderInfo',
      states: {
        awaitingLeaderInfo: {
          on: {
            LEADERINFO: [
              {
                guard: 'isNewEpoch',
                target: 'acceptingEpoch',
                actions: 'rememberEpoch',
                description: 'the epoch is later than any that it accepted',
                meta: { rule: 'BROADCAST-24', way: 'normal', carries: 'the new epoch' },
              },
              {
                guard: 'isAcceptedEpoch',
                target: '#follower.synchronization',
                actions: ['rememberEpoch', 'ackEpochAgain'],
                description: 'it has accepted this epoch before',
                meta: { rule: 'BROADCAST-25', clause: 'a' },
              },
              {
                target: '#follower.left',
                actions: 'closeConnection',
                description: 'the epoch is earlier than one that it accepted',
                meta: { rule: 'BROADCAST-26', way: 'error' },
              },
            ],
          },
        },
        // The learner sends ACKEPOCH only once the epoch is on disk. Otherwise a crash could erase its promise to reject
        // older epochs, and it could then follow an older leader.
        acceptingEpoch: {
          description: 'a promise: no older leader from now on',
          on: {
            WRITE: {
              target: '#follower.synchronization',
              actions: ['writeAcceptedEpoch', 'ackEpoch'],
              description: 'the promise is on its disk',
              meta: { rule: 'BROADCAST-24', durable: true, way: 'normal', brief: 'it accepts' },
            },
          },
        },
      },
      on: {
        CLOSED: {
          target: 'left',
          description: 'the connection to the leader ends',
          meta: { rule: 'BROADCAST-60', way: 'error' },
        },
        GIVE_UP: {
          target: 'left',
          actions: 'closeConnection',
          description: 'the leader is silent for initLimit ticks',
          meta: { rule: 'BROADCAST-60', way: 'error' },
        },
      },
    },
    synchronization: {
      initial: 'awaitingSync',
      states: {
        awaitingSync: {
          on: {
            DIFF: [
              {
                guard: 'startsOver',
                target: 'receiving',
                actions: 'beginEmpty',
                description: 'it learns how they differ',
                meta: {
                  rule: 'BROADCAST-41',
                  clause: 'd',
                  carries: "the missing writes, from the leader's recent log",
                },
              },
              {
                target: 'receiving',
                actions: 'beginDiff',
                description: 'it learns how they differ',
                meta: {
                  rule: 'BROADCAST-40',
                  way: 'normal',
                  carries: "the missing writes, from the leader's recent log",
                },
              },
            ],
            TRUNC: [
              {
                guard: 'isWithinSnapshot',
                target: '#follower.left',
                actions: ['closeConnection', 'forgetSynchronization', 'startOver'],
                description: 'TRUNC would cut its snapshot: it asks again, as an empty server',
                meta: { rule: 'BROADCAST-41', clause: 'b', way: 'error' },
              },
              {
                guard: 'hasPossibleZxid',
                target: 'truncating',
                actions: 'beginTrunc',
                description: 'TRUNC: it has too much',
                meta: { rule: 'BROADCAST-41', clause: 'a', carries: 'cut off your uncommitted writes first' },
              },
            ],
            SNAP: {
              guard: 'hasPossibleZxid',
              target: 'receiving',
              actions: 'takeSnapshotOver',
              description: 'it learns how they differ',
              meta: {
                rule: 'BROADCAST-42',
                way: 'normal',
                carries: 'the whole tree, if the follower is too far behind, or a cut would cross epochs',
              },
            },
          },
        },
        truncating: {
          description: 'removes writes that the leader has not committed',
          on: {
            WRITE: {
              target: 'receiving',
              actions: 'truncateLog',
              description: 'its log is cut',
              meta: { rule: 'BROADCAST-41', clause: 'a', durable: true },
            },
            DISK_ERROR: failedLog,
          },
        },
        receiving: {
          description: 'collects what it lacks',
          on: {
            PROPOSAL: [
              {
                guard: 'isNextProposal',
                actions: 'keepProposal',
                meta: { rule: 'BROADCAST-43', clause: 'a' },
              },
              inSnapshot,
            ],
            COMMIT: committing,
            COMMITANDACTIVATE: committing,
            INFORM: informing,
            INFORMANDACTIVATE: informing,
            NEWLEADER: [
              {
                guard: 'needsSnapshot',
                target: 'savingSnapshot',
                actions: 'seeMembers',
                description: 'after SNAP or TRUNC',
                meta: { rule: 'BROADCAST-45', clause: 'a' },
              },
              {
                guard: 'hasCommitted',
                target: 'loggingCommitted',
                actions: 'seeMembers',
                description: 'that was all',
                meta: { rule: 'BROADCAST-46', clause: 'a', way: 'normal', carries: 'you have it all now' },
              },
              {
                guard: 'isOfEpoch',
                target: 'writingEpoch',
                actions: 'seeMembers',
                description: 'it has nothing to log',
                meta: { rule: 'BROADCAST-47', clause: 'a' },
              },
            ],
          },
        },
        savingSnapshot: {
          description: 'writes the whole tree to disk',
          on: {
            WRITE: {
              target: 'writingEpoch',
              actions: 'writeSynchronized',
              description: 'it is on disk',
              meta: { rule: 'BROADCAST-45', clause: 'a', durable: true },
            },
          },
        },
        loggingCommitted: {
          description: 'logs the committed writes',
          on: {
            WRITE: {
              target: 'writingEpoch',
              actions: 'logCommitted',
              description: 'the missing writes are on its disk',
              meta: { rule: 'BROADCAST-46', clause: 'a', durable: true, way: 'normal' },
            },
            DISK_ERROR: failedLog,
          },
        },
        // The history goes to disk before the epoch. Otherwise a crash could leave the new epoch with an old log, and this
        // server could win an election although it lacks committed writes (ZOOKEEPER-4643).
        writingEpoch: {
          description: "stores that it has this epoch's history",
          on: {
            WRITE: {
              target: 'awaitingUptodate',
              actions: ['writeCurrentEpoch', 'ackNewLeader'],
              description: 'the epoch is on its disk, too',
              meta: { rule: 'BROADCAST-47', clause: 'a', durable: true, way: 'normal' },
            },
          },
        },
        awaitingUptodate: {
          on: {
            PROPOSAL: { guard: 'isNextProposal', actions: 'keepProposal', meta: { rule: 'BROADCAST-48' } },
            COMMIT: keepingCommit,
            COMMITANDACTIVATE: keepingCommit,
            INFORM: keepingInform,
            INFORMANDACTIVATE: keepingInform,
            UPTODATE: [
              {
                guard: 'isInPlace',
                target: '#follower.broadcast',
                actions: ['ackUptodate', 'startServing'],
                description: 'it serves clients',
                meta: {
                  rule: 'BROADCAST-49',
                  way: 'normal',
                  carries: 'begin to serve',
                  brief: 'it is up to date',
                },
              },
              {
                target: '#follower.left',
                actions: ['startServing', 'closeConnection', 'flushLog', 'catchUpWithLog'],
                description: 'new members give it another role or leader',
                meta: { rule: 'RECONFIGURATION-33, RECONFIGURATION-42', isException: true, way: 'error' },
              },
            ],
            PING: { actions: 'answerPing', meta: { rule: 'BROADCAST-59', clause: 'b' } },
          },
        },
      },
      on: {
        CLOSED: {
          target: 'left',
          actions: 'forgetSynchronization',
          description: 'the connection to the leader ends',
          meta: { rule: 'BROADCAST-64', way: 'error' },
        },
        GIVE_UP: {
          target: 'left',
          actions: ['closeConnection', 'forgetSynchronization'],
          description: 'the leader is silent for initLimit ticks',
          meta: { rule: 'BROADCAST-64', way: 'error' },
        },
      },
    },
    broadcast: {
      description:
        'answers reads from its own tree, which may lag; a sync request waits until it has caught up with its leader',
      on: {
        PROPOSAL: {
          guard: 'isNextProposal',
          actions: 'takeProposal',
          description: 'it appends the write to its log',
          meta: {
            rule: 'BROADCAST-52',
            way: 'normal',
            carries: 'the write and its zxid',
            brief: '4. accept it',
          },
        },
        LOG: {
          guard: 'hasToLog',
          actions: ['logOldest', 'ackLogged'],
          description: 'the write is on its disk',
          meta: { rule: 'BROADCAST-52', durable: true, way: 'normal', brief: '5. log it to disk' },
        },
        COMMIT: {
          guard: 'isNextCommit',
          actions: 'commit',
          description: 'it applies the write, and replies if its client sent it',
          meta: {
            rule: 'BROADCAST-55',
            clause: 'a',
            way: 'normal',
            carries: 'this zxid is committed',
            brief: '7. apply it, and reply',
          },
        },
        INFORM: {
          guard: 'isNextProposal',
          actions: 'takeInform',
          meta: { rule: 'BROADCAST-56', clause: 'a' },
        },
        ...activating,
        SNAPSHOT: { actions: 'writeSnapshot', meta: { rule: 'BROADCAST-58', clause: 'b', durable: true } },
        CLIENT: {
          actions: 'forwardRequest',
          description: 'a client writes: it forwards the request',
          meta: { rule: 'BROADCAST-50', clause: 'a', way: 'normal', brief: '1. a client writes' },
        },
        PING: { actions: 'answerPing', meta: { rule: 'BROADCAST-59', clause: 'b' } },
        SYNC: { meta: { rule: 'BROADCAST-59' } },
        REVALIDATE: { meta: { rule: 'BROADCAST-59' } },
        DISK_ERROR: {
          guard: 'hasToLog',
          target: 'left',
          actions: ['loseOldest', 'closeConnection', 'catchUpWithLog'],
          description: "its log can't be written",
          meta: { rule: 'BROADCAST-66', clause: 'a', way: 'error' },
        },
        CLOSED: {
          target: 'left',
          actions: ['flushLog', 'catchUpWithLog'],
          description: 'the connection to the leader ends',
          meta: { rule: 'BROADCAST-63', way: 'error', brief: 'the leader is lost' },
        },
        GIVE_UP: {
          target: 'left',
          actions: ['closeConnection', 'flushLog', 'catchUpWithLog'],
          description: 'the leader is silent for syncLimit ticks',
          meta: { rule: 'BROADCAST-63', way: 'error', brief: 'the leader is lost' },
        },
      },
    },
    // The server returns to leader election.
    left: { description: 'its role ends: a new election', type: 'final' },
  },
})
