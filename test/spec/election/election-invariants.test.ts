/** Each invariant of the election fails on a machine, or an ensemble, that breaks it. */
// runner: computes, large
import test from 'ava'
import { compareHistories, serverOf, type VoteOrder } from '../../../spec/election/vote.js'
import { knownInvariants, serverInvariants } from '../../../spec/election/election-invariants.js'
import { assign } from 'xstate'
import { majority, type QuorumSystem, weighted } from '../../../spec/quorum/quorum.js'
import { followRound, joinRound } from '../../../spec/election/election-actions.js'
import { isLagging } from '../../../spec/election/election-guards.js'
import { type ElectionMachine, electionMachine } from '../../../spec/election/election-machine.js'
import { boundedElection, type ElectionBounds } from '../../../src/check/models/bounded-election.js'
import type { ElectionContext, ElectionEvent, On } from '../../../spec/election/election-types.js'
import { compiledElection } from '../../../src/compare/traces/compiled-election.js'
import { explore } from './explore-election.js'

type Args = { readonly context: ElectionContext; readonly event: ElectionEvent }
type Change = Partial<ElectionContext>

/** A guard or an action that takes notifications. */
const told =
  <Result>(what: (context: ElectionContext, notification: On<'NOTIFICATION'>) => Result) =>
  ({ context, event }: Args): Result =>
    what(context, event as On<'NOTIFICATION'>)
const does = (what: (context: ElectionContext, notification: On<'NOTIFICATION'>) => Change) =>
  assign<ElectionContext, ElectionEvent, unknown, ElectionEvent, never>(told(what))

const have = (...zxids: readonly number[]) => zxids.map((zxid) => ({ zxid, peerEpoch: 0 }))
const ensembleOf = (system: QuorumSystem) => ({ quorums: [system], observers: [] })
const bounds: ElectionBounds = {
  ensemble: ensembleOf(majority([1, 2])),
  histories: have(1, 0),
  rounds: 2,
  crashes: 0,
  lapses: 1,
  epochs: 0,
  capacity: 1,
  repeats: false,
}
const three = {
  ...bounds,
  ensemble: ensembleOf(majority([1, 2, 3])),
  histories: have(0, 0, 0),
  rounds: 1,
  lapses: 0,
}

/** A reconfig is adding server 2. */
const growing = {
  ...bounds,
  ensemble: { quorums: [majority([1]), majority([1, 2])], observers: [] },
  crashes: 1,
}

interface Wrong {
  readonly rule: string
  readonly name: string
  readonly machine: ElectionMachine
  readonly within?: ElectionBounds
  readonly says: RegExp
}

const wrong: readonly Wrong[] = [
  {
    rule: 'ELECTION-49',
    name: 'one vote counts as the vote of all',
    machine: electionMachine.provide({
      actions: {
        record: does(({ server }, { state, vote, round }) => ({
          received: server.voters
            .filter((sid) => sid !== server.sid)
            .map((from) => ({ from, state, vote, round })),
        })),
      },
    }),
    within: three,
    says: /has heard all, and \(\d, 0\) of \d is on its way/,
  },
  {
    rule: 'ELECTION-80',
    name: 'a later round brings its proposal along, better or not',
    machine: electionMachine.provide({
      actions: {
        joinRound: does((context, notification) => ({
          ...joinRound(context, notification),
          vote: notification.vote,
        })),
      },
    }),
    says: /server 1 proposes \(2, 0\) and has \(1, 1\)/,
  },
  {
    rule: 'ELECTION-80',
    name: 'a better vote is kept, and not adopted',
    machine: electionMachine.provide({ guards: { isBetterProposal: () => false } }),
    says: /server 2 proposes \(2, 0\) and has heard \(1, 1\) of 1/,
  },
  {
    rule: 'ELECTION-80',
    name: 'every vote is adopted',
    machine: electionMachine.provide({
      guards: { isBetterProposal: ({ event }) => 'state' in event && event.state === 'looking' },
    }),
    says: /the proposal of server \d goes from/,
  },
  {
    rule: 'ELECTION-81',
    name: 'an earlier round is joined',
    machine: electionMachine.provide({
      guards: {
        isLagging: () => false,
        isOfLaterRound: told(({ round }, { state, round: other }) => state === 'looking' && other !== round),
      },
    }),
    says: /the round of server \d goes from 2 back to 1/,
  },
  {
    rule: 'ELECTION-81',
    name: 'a pending voter joins an earlier round after it has voted',
    machine: electionMachine.provide({
      guards: {
        isLagging: told((context, heard) => context.server.sid === 1 && isLagging(context, heard)),
        isOfLaterRound: told(({ round }, { state, round: other }) => state === 'looking' && other !== round),
      },
    }),
    within: growing,
    says: /the round of server 2 goes from 2 back to 1/,
  },
  {
    rule: 'ELECTION-82',
    name: 'the wait begins with any vote',
    machine: electionMachine.provide({ guards: { hasQuorum: () => true } }),
    says: /server 1 waits with the support of \[1\]/,
  },
  {
    rule: 'ELECTION-82',
    name: 'a leader is believed alone',
    machine: electionMachine.provide({
      guards: { isDecidedInRound: told((_, { state }) => state === 'leading') },
    }),
    within: three,
    says: /server 3 is following with the support of \[2\]/,
  },
  {
    rule: 'ELECTION-82',
    name: 'an election ends without a quorum of the pending configuration',
    machine: electionMachine.provide({
      actions: { settle: does(() => ({ supporters: [{ sid: 1, isLooking: true }] })) },
    }),
    within: growing,
    says: /ing with the support of \[1\]/,
  },
  {
    rule: 'ELECTION-83',
    name: 'votes are compared by sid alone',
    machine: electionMachine.provide({
      guards: {
        isBetterProposal: told(
          ({ vote }, { state, vote: other }) => state === 'looking' && other.leader > (vote?.leader ?? 0),
        ),
        isNothingBetter: told(({ vote }, { vote: other }) => other.leader <= (vote?.leader ?? 0)),
      },
    }),
    says: /has settled on \(2, 0\) with the vote of \(1, 1\)/,
  },
  {
    rule: 'ELECTION-84',
    name: 'a weight is negative, so that two quorums do not meet',
    machine: electionMachine,
    within: {
      ...three,
      ensemble: ensembleOf(weighted([1, 2, 3].map((sid) => ({ sid, weight: sid === 3 ? -1 : 1 })))),
    },
    says: /servers 1 and 2 lead a quorum/,
  },
  {
    rule: 'ELECTION-85',
    name: 'who is elected follows itself',
    machine: electionMachine.provide({ guards: { isMyself: () => false } }),
    says: /server 1 is following and has settled on 1/,
  },
  {
    rule: 'ELECTION-86',
    name: 'who joins puts its own zxid into the vote',
    machine: electionMachine.provide({
      actions: {
        followRound: does((context, notification) => ({
          ...followRound(context, notification),
          vote: { ...notification.vote, zxid: context.own.zxid },
        })),
      },
    }),
    within: { ...three, histories: have(1, 1, 0) },
    says: /\(2, 0\) and \(2, 1\) in round 1|\(2, 1\) and \(2, 0\) in round 1/,
  },
]

for (const { rule, name, machine, within, says } of wrong) {
  test(`${rule}: is broken when ${name}`, (t) => {
    const right = explore(boundedElection(bounds, compiledElection(electionMachine)), { only: rule })
    t.is(right.broken, null)
    const { broken } = explore(
      boundedElection(within ?? bounds, compiledElection(machine as ElectionMachine)),
      {
        only: rule,
      },
    )
    t.regex(broken?.what ?? 'nothing is broken', says)
    t.true((broken?.path.length ?? 0) > 0)
  })
}

test('ELECTION-26, ELECTION-27, ELECTION-81: all invariants hold while a voter is being added', (t) => {
  const compiled = compiledElection(electionMachine)
  for (const histories of [have(1, 0), have(0, 0), have(0, 1)]) {
    let stepsBack = 0
    const network = boundedElection({ ...growing, histories }, (state, event) => {
      const step = compiled(state, event)
      if (step?.rules.includes('ELECTION-34') && step.context.round < state.context.round) stepsBack++
      return step
    })
    t.like(explore(network), { broken: null, stuck: null })
    t.true(stepsBack > 0)
  }
})

test('ELECTION-87: is broken when what was dropped is never told again', (t) => {
  const silent = electionMachine.provide({ actions: { tellAll: assign({ outbox: [] }) } })
  const within = { ...bounds, crashes: 1, rounds: 3 }
  t.is(explore(boundedElection(within, compiledElection(electionMachine))).stuck, null)
  const { stuck, broken } = explore(boundedElection(within, compiledElection(silent as ElectionMachine)))
  t.is(broken, null)
  t.not(stuck, null)
})

test('ELECTION-89: an order of votes may break ties in any way, but a later history must win', (t) => {
  const { broken } = serverInvariants.find(({ rule }) => rule === 'ELECTION-89')!
  const server = serverOf(1, { quorums: [majority([1, 2])], observers: [] })
  const validate = (order: VoteOrder) => broken(server, { value: 'stopped' } as never, order)
  t.is(
    validate((a, b) => compareHistories(a, b) || b.leader - a.leader),
    null,
  )
  t.regex(
    validate((a, b) => a.leader - b.leader || compareHistories(a, b))!,
    /doesn't win over/,
  )
})

test('ELECTION-83: only an observer may settle by the old vote of a supporter that has more (ELECTION-62)', (t) => {
  const { broken } = knownInvariants.find(({ rule }) => rule === 'ELECTION-83')!
  const ensemble = { quorums: [majority([1, 2, 3])], observers: [4] }
  const settled = { vote: { leader: 2, zxid: 0, peerEpoch: 0 }, supporters: [{ sid: 1, isLooking: true }] }
  const world = { established: 0, histories: have(1, 0, 0, 0) } as never
  const validate = (sid: number, value: string) =>
    broken(serverOf(sid, ensemble), { ...settled, value } as never, world, (each) => each - 1)
  t.is(validate(4, 'observing'), null)
  t.regex(validate(3, 'following')!, /with the vote of \(1, 1\)/)
})
