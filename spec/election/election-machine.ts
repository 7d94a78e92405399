/**
 * This machine describes one server in fast leader election. The server looks for a leader, settles on one, and then answers
 * the servers that are still looking. A "round" is Apache's `electionEpoch`. The guards and actions are in
 * `election-guards.ts` and `election-actions.ts`.
 *
 * The caller sends LOOK when the server's role ends, and ESTABLISHED when the leader's new epoch is established. RESEND and
 * SETTLE are timeouts. In a list of transitions, the first whose guard holds is taken.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `brief` is the transition's short label. `when` turns a function of (context, event) into a guard,
 * and `does` turns such a function into an action that updates the context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import * as actions from './election-actions.js'
import * as guards from './election-guards.js'
import { type ElectionContext, type ElectionEvent, nothingKnown, type Server } from './election-types.js'

const { when, does } = named<ElectionContext, ElectionEvent>()

/** A server's state before its first start. */
export function beforeStart(server: Server): ElectionContext {
  return { server, ...nothingKnown, outbox: [] }
}

/** The types, guards and actions of the election machine, as xstate's `setup` returns them. */
const electionSetup = setup({
  types: { context: {} as ElectionContext, events: {} as ElectionEvent, input: {} as Server },
  guards: {
    isFromNonVoter: when<'NOTIFICATION'>(guards.isFromNonVoter),
    isFromLooking: when<'NOTIFICATION'>(guards.isFromLooking),
    isFromDecided: when<'NOTIFICATION'>(guards.isFromDecided),
    disprovesNewEnsemble: when<'NOTIFICATION'>(guards.disprovesNewEnsemble),
    isLagging: when<'NOTIFICATION'>(guards.isLagging),
    isIgnored: when<'NOTIFICATION'>(guards.isIgnored),
    isOfLaterRound: when<'NOTIFICATION'>(guards.isOfLaterRound),
    isBetterProposal: when<'NOTIFICATION'>(guards.isBetterProposal),
    isNothingBetter: when<'NOTIFICATION'>(guards.isNothingBetter),
    isDecidedInRound: when<'NOTIFICATION'>(guards.isDecidedInRound),
    isDecidedOutside: when<'NOTIFICATION'>(guards.isDecidedOutside),
    hasQuorum: when(guards.hasQuorum),
    isMyself: when(guards.isMyself),
    isVoter: when(guards.isVoter),
  },
  actions: {
    beginRound: does<'START' | 'LOOK'>(actions.beginRound),
    beginRoundAsEmpty: does(actions.beginRoundAsEmpty),
    nominate: does(actions.nominate),
    tellAll: does(actions.tellAll),
    adopt: does<'NOTIFICATION'>(actions.adopt),
    record: does<'NOTIFICATION'>(actions.record),
    joinRound: does<'NOTIFICATION'>(actions.joinRound),
    answerLagging: does<'NOTIFICATION'>(actions.answerLagging),
    answer: does<'NOTIFICATION'>(actions.answer),
    answerNonVoter: does<'NOTIFICATION'>(actions.answerNonVoter),
    remember: does<'NOTIFICATION'>(actions.remember),
    settle: does(actions.settle),
    followRound: does<'NOTIFICATION'>(actions.followRound),
    followEstablished: does<'NOTIFICATION'>(actions.followEstablished),
    updateEpoch: does<'ESTABLISHED'>(actions.updateEpoch),
    voteForNamed: does<'NAMED'>(actions.voteForNamed),
    useMembers: does<'RECONFIGURED'>(actions.useMembers),
    restartRound: does<'RECONFIGURED'>(actions.restartRound),
    forget: does(actions.forget),
  },
})

/** Whether it leads, follows or observes, a server answers the servers that are still looking for a leader. */
const settled = {
  on: {
    NOTIFICATION: [
      { guard: 'isFromNonVoter', actions: 'answer', meta: { rule: 'ELECTION-62', clause: 'a' } },
      {
        guard: 'isFromLooking',
        actions: 'answer',
        description: 'tells looking servers who leads',
        meta: { rule: 'ELECTION-36' },
      },
      { meta: { rule: 'ELECTION-37' } },
    ],
    ESTABLISHED: { actions: 'updateEpoch', meta: { rule: 'ELECTION-58' } },
    LOOK: {
      target: 'looking',
      actions: 'beginRound',
      description: 'the leader or its quorum is lost: the next round',
      meta: { rule: 'ELECTION-24', way: 'error', brief: 'leader or quorum lost' },
    },
  },
} as const

/** The states and transitions of the election machine. A variant (a user's change of the protocol) patches this object. */
const electionConfig = {
  id: 'election',
  description: 'How a server finds the leader',
  context: ({ input }: { input: Server }) => beforeStart(input),
  initial: 'stopped',
  on: {
    CRASH: {
      target: '.stopped',
      actions: 'forget',
      description: 'it crashes',
      meta: { rule: 'ELECTION-25', way: 'error' },
    },
    NAMED: {
      target: '.looking.decided',
      actions: 'voteForNamed',
      description: 'after a reconfig, the old leader names its successor to running servers',
      meta: { rule: 'RECONFIGURATION-32' },
    },
    RECONFIGURED: { actions: 'useMembers', meta: { rule: 'ELECTION-77', clause: 'a' } },
  },
  states: {
    stopped: {
      description: 'the process is down; its round and votes are lost',
      on: {
        START: {
          target: 'looking',
          actions: 'beginRound',
          description: 'it starts a round: a voter votes for itself, an observer for nobody',
          meta: { rule: 'ELECTION-23', way: 'normal', brief: 'it starts a round' },
        },
      },
    },
    looking: {
      description:
        "A vote proposes a leader, with that server's (epoch, last zxid, sid). The greater epoch is better, then the greater zxid, then the greater sid, its number.",
      initial: 'counting',
      on: {
        NOTIFICATION: [
          {
            guard: 'isFromNonVoter',
            actions: 'answerNonVoter',
            description: "an observer's vote is answered, and never counts",
            meta: { rule: 'ELECTION-62', clause: 'a' },
          },
          {
            guard: 'disprovesNewEnsemble',
            target: '.counting',
            actions: 'beginRoundAsEmpty',
            description: 'it is empty, and others have had a leader: it may have lost its data',
            meta: { rule: 'ELECTION-22', clause: 'b' },
          },
          {
            guard: 'isLagging',
            actions: 'answerLagging',
            description: "a vote of an earlier round doesn't count; its sender is told the later round",
            meta: { rule: 'ELECTION-33' },
          },
          {
            guard: 'isIgnored',
            description:
              'a vote for a non-voter, or for one that lacks a committed write, is ignored; a server that lost its data neither gets nor counts votes',
            meta: { rule: 'ELECTION-32' },
          },
          {
            guard: 'isOfLaterRound',
            target: '.counting',
            actions: 'joinRound',
            description: 'a vote of a later round: it joins that round, and forgets earlier votes',
            meta: { rule: 'ELECTION-34', way: 'normal' },
          },
          {
            guard: 'isBetterProposal',
            target: '.counting',
            actions: 'adopt',
            description: 'a better vote of this round: it adopts it, and sends it to all',
            meta: { rule: 'ELECTION-40', way: 'normal', brief: 'better vote: adopt it' },
          },
          {
            guard: 'isFromLooking',
            target: '.counting',
            actions: 'record',
            description: 'another vote of this round: it keeps its own',
            meta: { rule: 'ELECTION-41', way: 'normal', brief: 'other vote: record it' },
          },
          {
            guard: 'isDecidedInRound',
            target: '.decided',
            actions: 'followRound',
            description: 'a quorum already follows a server that says it leads: no new election',
            meta: { rule: 'ELECTION-52', clause: 'a', brief: 'a quorum already has a leader' },
          },
          {
            guard: 'isDecidedOutside',
            target: '.decided',
            actions: 'followEstablished',
            description: 'a quorum already follows a server that says it leads: no new election',
            meta: { rule: 'ELECTION-54', clause: 'a', brief: 'a quorum already has a leader' },
          },
          {
            target: '.collecting',
            actions: 'remember',
            description: 'a server names its leader, and that is not confirmed yet',
            meta: { rule: 'ELECTION-55' },
          },
        ],
        RECONFIGURED: {
          target: '.counting',
          actions: ['useMembers', 'restartRound'],
          description: 'it learns of other members: the next round',
          meta: { rule: 'ELECTION-77', clause: 'a' },
        },
      },
      states: {
        counting: {
          description: 'who votes as it does, in this round?',
          always: [
            {
              guard: 'hasQuorum',
              target: 'settling',
              description: 'a quorum has the same vote',
              meta: { rule: 'ELECTION-42', way: 'normal', brief: 'a quorum agrees' },
            },
            { target: 'collecting', description: 'no quorum yet', meta: { rule: 'ELECTION-42' } },
          ],
        },
        collecting: {
          description: 'waits for the votes of others',
          on: {
            RESEND: {
              target: 'counting',
              actions: ['nominate', 'tellAll'],
              description: 'silence: it sends its vote again',
              meta: { rule: 'ELECTION-35' },
            },
          },
        },
        // This state is Apache's `finalizeWait`. The machine has no clock, so the event SETTLE ends the wait. A better vote
        // matches no transition here, so the parent state `looking` handles it (ELECTION-45).
        settling: {
          description: 'waits 200 ms for a better vote',
          on: {
            NOTIFICATION: {
              guard: 'isNothingBetter',
              description:
                'a vote that is not better only restarts the wait, even from a later round or a leader',
              meta: { rule: 'ELECTION-44', clause: 'a' },
            },
            SETTLE: {
              target: 'decided',
              actions: 'settle',
              description: 'no better vote has come',
              meta: { rule: 'ELECTION-46', way: 'normal', brief: 'no better vote' },
            },
          },
        },
        decided: {
          description: 'it knows the leader',
          always: [
            {
              guard: 'isMyself',
              target: '#election.leading',
              description: 'the vote is for itself',
              meta: { rule: 'ELECTION-47', way: 'normal', brief: 'it has won' },
            },
            {
              guard: 'isVoter',
              target: '#election.following',
              description: 'it is a voter, and the vote is for another server',
              meta: { rule: 'ELECTION-47', way: 'normal', brief: 'another has won' },
            },
            {
              target: '#election.observing',
              description: 'it is an observer: its vote never counts',
              meta: { rule: 'ELECTION-61' },
            },
          ],
        },
      },
    },
    following: settled,
    leading: settled,
    observing: settled,
  },
} as const satisfies Parameters<typeof electionSetup.createMachine>[0]

export const electionMachine = electionSetup.createMachine(electionConfig)
export type ElectionMachine = typeof electionMachine
