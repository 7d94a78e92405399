/** Wrong changes that a world would hide if it withheld an event, or helped the servers to their goal. */
// runner: computes, alone
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import type { ElectionContext, ElectionEvent } from '../../../spec/election/election-types.js'
import { updateEpoch } from '../../../spec/election/election-actions.js'
import { hasQuorum } from '../../../spec/election/election-guards.js'
import { supportersOfProposal } from '../../../spec/election/tally.js'
import { named } from '../../../spec/notation/named.js'
import { add, patch, provide } from '../../../spec/variants/index.js'
import type { Case } from './corpus/case.js'
import { testCase } from './test-corpus.js'

const votes = named<ElectionContext, ElectionEvent>()
const leads = named<LeaderContext, LeaderEvent>()

const hasAllVotes = (context: ElectionContext): boolean =>
  supportersOfProposal(context).length === context.server.voters.length

const takesWritesIf = (condition: (context: LeaderContext) => boolean) => ({
  leader: patch({ states: { broadcast: { on: { CLIENT: { '#2': { guard: leads.when(condition) } } } } } }),
})

const calm = { servers: 2, transactions: 1, crashes: 0 }

const cases: readonly Case[] = [
  {
    change: 'a server settles only with the votes of all',
    why: 'two of three must elect a leader while the third stays down',
    model: 'election',
    bounds: {},
    machines: { election: provide({ guards: { hasQuorum: votes.when(hasAllVotes) } }) },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'only the winner of an election settles',
    why: 'nobody follows it, however many rounds are left',
    model: 'election',
    bounds: { servers: 2 },
    machines: {
      election: provide({
        guards: {
          hasQuorum: votes.when(
            (context) => hasQuorum(context) && context.vote?.leader === context.server.sid,
          ),
          isDecidedInRound: () => false,
        },
      }),
    },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'only the leader puts the new epoch into its vote',
    why: 'a newcomer finds no quorum of equal votes, and no follower was late',
    model: 'election',
    bounds: { servers: 2, observers: 1, rounds: 2, crashes: 0, lapses: 0, epochs: 1 },
    machines: { election: patch({ states: { following: { on: { ESTABLISHED: { actions: [] } } } } }) },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'a follower takes the new epoch only in its first round',
    why: 'a newcomer finds no quorum of equal votes, although the follower is synchronized',
    model: 'election',
    bounds: { servers: 2, observers: 1, rounds: 2, crashes: 0, lapses: 0, epochs: 1 },
    machines: {
      election: provide({
        actions: {
          updateEpoch: votes.does<'ESTABLISHED'>((context, event) =>
            context.round > 1 && context.vote?.leader !== context.server.sid
              ? {}
              : updateEpoch(context, event),
          ),
        },
      }),
    },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'a leader takes no writes once it has lost a learner, and may hand over',
    why: 'a quorum must commit without a handover',
    model: 'ensemble',
    bounds: { servers: 3, epochs: 1, transactions: 1, crashes: 1, handovers: 1 },
    machines: takesWritesIf(({ learners }) => learners.length === 2),
    verdict: 'violated',
    rule: 'BROADCAST-85',
  },
  {
    change: 'a leader takes no writes before its first snapshot',
    why: 'snapshots are optional',
    model: 'ensemble',
    bounds: { ...calm, servers: 1, epochs: 1, history: 1, snapshots: 1 },
    machines: takesWritesIf(({ disk }) => disk.snapshot.zxid > 0),
    verdict: 'violated',
    rule: 'BROADCAST-85',
  },
  ...(['before', 'after'] as const).flatMap((time): Case[] => [
    {
      change: `a leader takes writes only ${time} a reconfig`,
      why: 'a quorum must commit with either list',
      model: 'reconfiguration',
      bounds: { ...calm, servers: 1, leaving: 0 },
      machines: takesWritesIf(({ ensemble }) => (ensemble.participants.length === 1) === (time === 'before')),
      verdict: 'violated',
      rule: 'RECONFIGURATION-85',
    },
    {
      change: `a leader takes writes only ${time} a restoration`,
      why: 'a quorum must commit with either tree',
      model: 'restoration',
      bounds: { ...calm, servers: 1 },
      machines: takesWritesIf(({ epoch }) => (epoch === 1) === (time === 'before')),
      verdict: 'violated',
      rule: 'BROADCAST-85',
    },
  ]),
  {
    change: 'a leader takes a reconfig before it is established',
    why: 'the proposal has no zxid of its epoch',
    model: 'reconfiguration',
    bounds: { servers: 2, crashes: 0, empty: true },
    machines: { leader: add({ states: { discovery: { on: { RECONFIG: { actions: 'proposeMembers' } } } } }) },
    verdict: 'violated',
  },
  {
    change: 'a server without a leader takes requests',
    why: 'its tree may have uncommitted writes',
    model: 'answers',
    bounds: {},
    machines: { answers: add({ states: { away: { on: { ASK: { actions: 'keep' } } } } }) },
    verdict: 'violated',
    rule: 'ANSWERS-10',
  },
]

for (const each of cases) testCase(each)
