/**
 * This machine describes a follower or observer, from the election to the loss of its leader. For each disk write during
 * discovery and synchronization, there is a state that waits for that write.
 *
 * Guards and actions are methods of `LearnerRole`. To "keep" a proposal is to queue it in memory. A reconfiguration "moves" a
 * learner if it changes the learner's role or leader.
 *
 * A learner "starts over", which means that it reconnects as an empty server, if it can't execute a TRUNC. When the role
 * ends, `leaveKept` leaves the tree as it is, `leaveFromDisk` reloads it, and `leaveWithLog` applies the rest of the log.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'
import type { LearnerEvent } from './learner-event.js'
import type { LearnerRole } from './learner-role.js'

/**
 * Builds the transitions that end the role after a closed connection, an unexpected message, a disk failure or a silent
 * leader. Each phase passes its own `leave` action, which makes the tree in memory match the disk.
 */
const leaving = <const Action extends string, const Rule extends string, const Guard extends string>(
  leave: Action,
  rule: Rule,
  isSilent: Guard,
) => {
  const to = { target: '#learner.left', actions: ['closeConnection', leave] } as const
  const unexpected = { ...to, meta: { rule: 'BROADCAST-67' } } as const
  return {
    LEADERINFO: unexpected,
    DIFF: unexpected,
    TRUNC: unexpected,
    SNAP: unexpected,
    PROPOSAL: unexpected,
    COMMIT: unexpected,
    INFORM: unexpected,
    COMMITANDACTIVATE: unexpected,
    INFORMANDACTIVATE: unexpected,
    NEWLEADER: unexpected,
    UPTODATE: unexpected,
    SYNC: unexpected,
    REVALIDATE: unexpected,
    PING: unexpected,
    CLOSED: { ...to, meta: { rule } },
    GIVE_UP: { ...to, meta: { rule } },
    LOG_FAILED: { ...to, meta: { rule: 'BROADCAST-66' } },
    HALF_TICK: { ...to, guard: isSilent, meta: { rule: 'BROADCAST-60' } },
  } as const
}
/** Ignores a transaction that the leader's snapshot already contains. */
const inSnapshot = { guard: 'isInSnapshot', meta: { rule: 'BROADCAST-42' } } as const
/**
 * These transitions handle commits that arrive before NEWLEADER. After DIFF, commits are only queued, because they must be
 * logged before they are applied. After SNAP or TRUNC, they are applied at once, and a snapshot saves them later. A
 * reconfiguration needs no special handling here, because NEWLEADER carries the configuration and UPTODATE activates it
 * (BROADCAST-103).
 */
const received = {
  COMMIT: [
    { guard: 'isDiffAndNextCommit', actions: 'keepCommit', meta: { rule: 'BROADCAST-44' } },
    { guard: 'isNextCommit', actions: 'commitOldest', meta: { rule: 'BROADCAST-44' } },
    inSnapshot,
  ],
  INFORM: [
    {
      guard: 'isDiffAndNextInform',
      actions: ['keepProposal', 'keepCommit'],
      meta: { rule: 'BROADCAST-44' },
    },
    { guard: 'isNextInform', actions: ['keepProposal', 'commitOldest'], meta: { rule: 'BROADCAST-44' } },
    inSnapshot,
  ],
} as const
/** Between NEWLEADER and UPTODATE, commits are only queued. `takeKept` logs and applies them at UPTODATE. */
const keptCommit = { guard: 'isNextCommit', actions: 'keepCommit', meta: { rule: 'BROADCAST-48' } } as const
const keptInform = {
  guard: 'isNextInform',
  actions: ['keepProposal', 'keepCommit'],
  meta: { rule: 'BROADCAST-48' },
} as const

// `leaving` builds a transition that ends the role on an unexpected LEADERINFO. It is split off as `earlyLeaderInfo`,
// because the state `discovery` expects that packet. Only the state `elected` uses `earlyLeaderInfo`.
const { LEADERINFO: earlyLeaderInfo, ...inDiscovery } = leaving(
  'leaveKept',
  'BROADCAST-60',
  'isSilentForInitLimit',
)
const inSynchronization = leaving('leaveFromDisk', 'BROADCAST-64', 'isSilentForInitLimit')
const inBroadcast = leaving('leaveWithLog', 'BROADCAST-63', 'isSilentForSyncLimit')

// The machine's input is a `LearnerRole`. Each guard or action calls that object's method of the same name.
export const learnerMachine = setupMethods<LearnerRole, LearnerEvent>().createMachine({
  id: 'learner',
  context: fromInput,
  initial: 'elected',
  states: {
    elected: {
      on: {
        FOLLOW: {
          target: 'discovery',
          actions: 'sendInfo',
          meta: { rule: 'BROADCAST-20' },
        },
        LEADERINFO: earlyLeaderInfo,
        ...inDiscovery,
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
                actions: 'setEpoch',
                meta: { rule: 'BROADCAST-24' },
              },
              {
                // The learner has accepted this epoch before, perhaps from another leader. It follows this leader, but asks
                // not to be counted toward the epoch's quorum.
                guard: 'isAcceptedEpoch',
                target: '#learner.synchronization',
                actions: ['setEpoch', 'ackEpochAgain'],
                meta: { rule: 'BROADCAST-25' },
              },
              {
                target: '#learner.left',
                actions: ['closeConnection', 'leaveKept'],
                meta: { rule: 'BROADCAST-26' },
              },
            ],
          },
        },
        // The learner sends ACKEPOCH only once the epoch is on disk. Otherwise it could crash, forget its promise to reject
        // older epochs, and follow an earlier leader.
        acceptingEpoch: {
          entry: 'writeAcceptedEpoch',
          on: {
            ACCEPTED_EPOCH_WRITTEN: {
              target: '#learner.synchronization',
              actions: 'ackEpoch',
              meta: { rule: 'BROADCAST-24' },
            },
          },
        },
      },
      on: { ...inDiscovery },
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
                meta: { rule: 'BROADCAST-41', clause: 'd' },
              },
              { target: 'receiving', actions: 'beginDiff', meta: { rule: 'BROADCAST-40' } },
            ],
            TRUNC: {
              guard: 'isPossibleTruncation',
              target: 'truncating',
              actions: 'truncate',
              meta: { rule: 'BROADCAST-41', clause: 'a' },
            },
            SNAP: {
              guard: 'isPossibleSnapshot',
              target: 'receivingSnapshot',
              actions: 'receiveSnapshot',
              meta: { rule: 'BROADCAST-42' },
            },
          },
        },
        truncating: {
          on: {
            TRUNCATED: [
              {
                guard: 'isTruncated',
                target: 'receiving',
                actions: 'continueAfterTruncation',
                meta: { rule: 'BROADCAST-41', clause: 'a' },
              },
              {
                target: '#learner.left',
                actions: ['startOver', 'closeConnection', 'leaveFromDisk'],
                meta: { rule: 'BROADCAST-41', clause: ['b', 'c'] },
              },
            ],
          },
        },
        receivingSnapshot: {
          on: { SNAPSHOT_RECEIVED: { target: 'receiving', meta: { rule: 'BROADCAST-42' } } },
        },
        receiving: {
          on: {
            PROPOSAL: [
              { guard: 'isNextProposal', actions: 'keepProposal', meta: { rule: 'BROADCAST-43' } },
              inSnapshot,
            ],
            ...received,
            COMMITANDACTIVATE: received.COMMIT,
            INFORMANDACTIVATE: received.INFORM,
            NEWLEADER: [
              {
                // After SNAP or TRUNC, or if the learner has reconnected as an empty server, its new history is only in memory.
                guard: 'needsSnapshot',
                target: 'savingSnapshot',
                actions: 'keepConfiguration',
                meta: { rule: 'BROADCAST-45' },
              },
              {
                // The learner has queued the committed transactions of a DIFF.
                guard: 'hasCommitted',
                target: 'loggingCommitted',
                actions: 'keepConfiguration',
                meta: { rule: 'BROADCAST-46' },
              },
              {
                // The learner has no transactions to save before it writes the epoch. A NEWLEADER of another epoch fails
                // this guard and the two above, and so ends the role.
                guard: 'isOfEpoch',
                target: 'writingEpoch',
                actions: 'keepConfiguration',
                meta: { rule: 'BROADCAST-47' },
              },
            ],
          },
        },
        savingSnapshot: {
          entry: 'writeSnapshot',
          on: {
            SNAPSHOT_WRITTEN: {
              target: 'writingEpoch',
              actions: 'continueAfterSnapshot',
              meta: { rule: 'BROADCAST-45' },
            },
          },
        },
        loggingCommitted: {
          entry: 'logCommitted',
          on: {
            LOGGED: {
              guard: 'isCommittedLogged',
              target: 'writingEpoch',
              actions: 'commitLogged',
              meta: { rule: 'BROADCAST-46' },
            },
          },
        },
        // `currentEpoch` is written after the history, and before the ACK. If a crash left this server with the new epoch but
        // without that epoch's history, it could win an election, and committed writes would be lost.
        writingEpoch: {
          entry: 'writeCurrentEpoch',
          on: {
            CURRENT_EPOCH_WRITTEN: {
              target: 'awaitingUptodate',
              actions: 'ackNewLeader',
              meta: { rule: 'BROADCAST-47' },
            },
          },
        },
        awaitingUptodate: {
          on: {
            PROPOSAL: { guard: 'isNextProposal', actions: 'keepProposal', meta: { rule: 'BROADCAST-48' } },
            COMMIT: keptCommit,
            INFORM: keptInform,
            COMMITANDACTIVATE: keptCommit,
            INFORMANDACTIVATE: keptInform,
            UPTODATE: [
              {
                // The configuration that UPTODATE activates gives this learner another role or leader.
                guard: 'isMisplaced',
                target: '#learner.left',
                actions: ['takeKept', 'moveOn'],
                meta: { rule: ['RECONFIGURATION-33', 'RECONFIGURATION-42'] },
              },
              {
                target: '#learner.broadcast',
                actions: ['ackUptodate', 'takeKept', 'startServing'],
                meta: { rule: 'BROADCAST-49' },
              },
            ],
            PING: { actions: 'answerPing', meta: { rule: 'BROADCAST-59' } },
          },
        },
      },
      on: { ...inSynchronization },
    },
    broadcast: {
      on: {
        ...inBroadcast,
        PROPOSAL: [
          { guard: 'isFollowerAndNextProposal', actions: 'logProposal', meta: { rule: 'BROADCAST-52' } },
          inBroadcast.PROPOSAL,
        ],
        LOGGED: { actions: 'ackLogged', meta: { rule: 'BROADCAST-52' } },
        COMMIT: [
          { guard: 'isFollowerAndNextCommit', actions: 'commitOldest', meta: { rule: 'BROADCAST-55' } },
          inBroadcast.COMMIT,
        ],
        INFORM: [
          { guard: 'isNextInform', actions: 'logInform', meta: { rule: 'BROADCAST-56' } },
          inBroadcast.INFORM,
        ],
        COMMITANDACTIVATE: [
          {
            guard: 'isNextActivationThatMoves',
            target: 'left',
            actions: ['activate', 'commitOldest', 'moveOn'],
            meta: { rule: ['RECONFIGURATION-31', 'RECONFIGURATION-33'] },
          },
          {
            guard: 'isFollowerAndNextCommit',
            actions: ['activate', 'commitOldest'],
            meta: { rule: 'RECONFIGURATION-24' },
          },
          inBroadcast.COMMITANDACTIVATE,
        ],
        INFORMANDACTIVATE: [
          {
            guard: 'isInformThatMoves',
            target: 'left',
            actions: ['activate', 'logInform', 'moveOn'],
            meta: { rule: ['RECONFIGURATION-31', 'RECONFIGURATION-33'] },
          },
          { guard: 'isNextInform', actions: ['activate', 'logInform'], meta: { rule: 'RECONFIGURATION-24' } },
          inBroadcast.INFORMANDACTIVATE,
        ],
        FORWARD: { actions: 'forward', meta: { rule: 'BROADCAST-50' } },
        PING: { actions: 'answerPing', meta: { rule: 'BROADCAST-59' } },
        SYNC: { actions: 'reportSynced', meta: { rule: 'BROADCAST-59' } },
        REVALIDATE: { actions: 'reportRevalidated', meta: { rule: 'BROADCAST-59' } },
      },
    },
    // The role has ended, and the server returns to the election.
    left: { type: 'final' },
  },
})
