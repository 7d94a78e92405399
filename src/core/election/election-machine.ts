/**
 * This machine describes one server in fast leader election. Guards and actions are methods of `VoterState`. Of several
 * transitions for an event, the first whose guard holds is taken.
 *
 * The machine never rests in `counting` or `decided`, because their `always` transitions leave them at once. A "round" is
 * Apache's `logicalclock`.
 */
import { fromInput, setupMethods } from '../machine/methods-of.js'
import type { ElectionEvent } from './election-event.js'
import type { VoterState } from './voting.js'

/** The transitions of a server that has a leader. It answers looking servers with its vote, so that they can join. */
const settled = <const Answer extends string>(answer: Answer) =>
  ({
    NOTIFICATION: [
      { guard: 'isFromNonVoter', actions: answer, meta: { rule: 'ELECTION-62' } },
      { guard: 'isFromLooking', actions: answer, meta: { rule: 'ELECTION-36' } },
      { meta: { rule: 'ELECTION-37' } },
    ],
    ESTABLISHED: { actions: 'updateEpoch', meta: { rule: 'ELECTION-58' } },
    LOOK: { target: 'looking', actions: 'beginRound', meta: { rule: 'ELECTION-24' } },
  }) as const

// The machine's input is a `VoterState`. Each guard or action calls that object's method of the same name.
export const electionMachine = setupMethods<VoterState, ElectionEvent>().createMachine({
  id: 'election',
  context: fromInput,
  initial: 'stopped',
  on: {
    // In a reconfiguration, the outgoing leader has named its successor. No votes are counted.
    NAMED: { target: '.looking.decided', actions: 'voteForNamed', meta: { rule: 'RECONFIGURATION-32' } },
  },
  states: {
    stopped: {
      on: { LOOK: { target: 'looking', actions: 'beginRound', meta: { rule: 'ELECTION-23' } } },
    },
    looking: {
      initial: 'counting',
      on: {
        NOTIFICATION: [
          { guard: 'isFromNonVoter', actions: 'answerNonVoter', meta: { rule: 'ELECTION-62' } },
          {
            guard: 'disprovesNewEnsemble',
            target: '.counting',
            actions: 'beginRoundAsEmpty',
            meta: { rule: 'ELECTION-22' },
          },
          // The sender is in an earlier round. The answer lets it catch up.
          { guard: 'isLagging', actions: 'answerLagging', meta: { rule: 'ELECTION-33' } },
          // A vote is ignored if its sender is observing, its candidate isn't a voter, or either server may have lost its
          // data.
          { guard: 'isIgnored', meta: { rule: 'ELECTION-32' } },
          {
            guard: 'isOfLaterRound',
            target: '.counting',
            actions: 'joinRound',
            meta: { rule: 'ELECTION-34' },
          },
          { guard: 'isBetterProposal', target: '.counting', actions: 'adopt', meta: { rule: 'ELECTION-40' } },
          { guard: 'isFromLooking', target: '.counting', actions: 'record', meta: { rule: 'ELECTION-41' } },
          {
            // The remaining transitions handle a sender that already follows or leads. In this one, a quorum has chosen the
            // sender's leader in this server's round.
            guard: 'isDecidedInRound',
            target: '.decided',
            actions: 'followRound',
            meta: { rule: 'ELECTION-52' },
          },
          {
            // A quorum follows the sender's leader, regardless of the round. This is how a server joins a running ensemble.
            guard: 'isDecidedOutside',
            target: '.decided',
            actions: 'followEstablished',
            meta: { rule: 'ELECTION-54' },
          },
          { target: '.collecting', actions: 'recordEstablished', meta: { rule: 'ELECTION-55' } },
        ],
        RECONFIGURED: {
          target: '.counting',
          actions: ['abandonRound', 'beginRound'],
          meta: { rule: 'ELECTION-77' },
        },
      },
      states: {
        counting: {
          always: [
            {
              guard: 'hasQuorum',
              target: 'settling',
              actions: 'restartWait',
              meta: { rule: 'ELECTION-42' },
            },
            { target: 'collecting', meta: { rule: 'ELECTION-42' } },
          ],
        },
        // No quorum agrees with this server's vote yet.
        collecting: {
          on: {
            RESEND: {
              target: 'counting',
              actions: ['nominate', 'sendToAll'],
              meta: { rule: 'ELECTION-35' },
            },
          },
        },
        // A quorum agrees, but the server waits briefly in case a better vote arrives (Apache's `finalizeWait`). If one does,
        // the votes are counted again (ELECTION-45).
        settling: {
          on: {
            NOTIFICATION: [
              { guard: 'isNothingBetter', actions: 'restartWait', meta: { rule: 'ELECTION-44' } },
              // The sender is a voter in an earlier round. The wait restarts, because that voter may still send a better
              // vote in this round.
              {
                guard: 'isLaggingVoter',
                actions: ['answerLagging', 'restartWait'],
                meta: { rule: ['ELECTION-33', 'ELECTION-44'] },
              },
            ],
            SETTLE: { target: 'decided', actions: 'settle', meta: { rule: 'ELECTION-46' } },
          },
        },
        decided: {
          entry: 'noteDecision',
          always: [
            { guard: 'isElected', target: '#election.leading', meta: { rule: 'ELECTION-47' } },
            { guard: 'isVoter', target: '#election.following', meta: { rule: 'ELECTION-47' } },
            { target: '#election.observing', meta: { rule: 'ELECTION-61' } },
          ],
        },
      },
    },
    following: { on: settled('answerAsLearner') },
    leading: { on: settled('answerAsLeader') },
    observing: { on: settled('answerAsLearner') },
  },
})
