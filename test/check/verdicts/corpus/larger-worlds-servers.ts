/** Changes that fail only with more than three servers. Those of six and seven fail early, before symmetry pays off. */
import { send } from '../../../../spec/broadcast/effects.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import { at, type LeaderContext, type LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { named } from '../../../../spec/notation/named.js'
import { provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'
import { commitIf } from './commit-if.js'

const leads = named<LeaderContext, LeaderEvent>()

const oneWrite = { epochs: 1, transactions: 1, crashes: 0 }
const noWrite = { epochs: 1, transactions: 0, crashes: 0 }

const sizeOf = ({ ensemble }: LeaderContext): number => ensemble.participants.length
const majorityOf = (servers: number): number => Math.floor(servers / 2) + 1

/** Discovery ends when enough servers have accepted the epoch, by another measure than a quorum. */
const acceptsIf = (isEnough: (servers: number, accepted: number) => boolean) =>
  leads.when<'ACKEPOCH'>(
    (context, event) =>
      leader.isOffered(context, event) &&
      isEnough(sizeOf(context), leader.acceptLearner(context, event).accepted.length),
  )

const isHalf = (servers: number, some: number): boolean => some * 2 >= servers && some > 1

export const manyServers: readonly Case[] = [
  {
    change: 'half of the servers commit a write, if they are two or more',
    why: 'two of four are no majority: the other two lack the write',
    model: 'ensemble',
    bounds: { ...oneWrite, servers: 4 },
    machines: commitIf((context, acks) => acks.length >= Math.max(2, sizeOf(context) / 2)),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'a majority of the connected servers commits a write, if they are two or more',
    why: 'with three of four servers connected, two commit, and two are no quorum of four',
    model: 'ensemble',
    bounds: { ...oneWrite, servers: 4 },
    machines: commitIf(({ learners }, acks) => acks.length >= Math.max(2, majorityOf(learners.length + 1))),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'the leader has one more vote for every five servers',
    why: 'of five servers, the leader and one follower have three votes, and two disks',
    model: 'ensemble',
    bounds: { ...oneWrite, servers: 5 },
    machines: commitIf((context, acks) => {
      const extra = acks.includes(context.sid) ? Math.floor(sizeOf(context) / 5) : 0
      return acks.length + extra >= majorityOf(sizeOf(context))
    }),
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a leader pings the learners that wait whenever another connects and the quorum is still short',
    why: 'from six servers on, two learners are no quorum, and a learner has no rule for PING in discovery',
    model: 'ensemble',
    bounds: { ...noWrite, servers: 6, symmetry: false },
    machines: {
      leader: provide({
        actions: {
          addLearner: leads.does<'FOLLOWERINFO' | 'OBSERVERINFO'>((context, event) => {
            const waiting = leader.makesQuorumConnected(context, event) ? [] : context.learners
            return waiting.reduce(
              (pinging, { sid }) => send(pinging, sid, { type: 'PING' }),
              leader.addLearner(context, event),
            )
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-82',
  },
  {
    change: 'discovery ends when one follower has accepted the epoch',
    why: 'of five servers, one connects to two leaders in turn, and each gets epoch 1 accepted by another follower',
    model: 'ensemble',
    bounds: { ...noWrite, servers: 5, epochs: 2, crashes: 1 },
    machines: {
      leader: provide({ guards: { makesQuorumAccepted: acceptsIf((_, accepted) => accepted >= 2) } }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-28',
    isLong: true,
  },
  {
    change: 'the leader breaks a tie in discovery',
    why: 'four servers split in halves, and each half has a leader that breaks the tie for epoch 1',
    model: 'ensemble',
    bounds: { ...noWrite, servers: 4, epochs: 2, crashes: 2 },
    machines: {
      leader: provide({
        guards: {
          makesQuorumConnected: leads.when<'FOLLOWERINFO' | 'OBSERVERINFO'>((context, event) =>
            isHalf(sizeOf(context), leader.addLearner(context, event).connected.length),
          ),
          makesQuorumAccepted: acceptsIf(isHalf),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-28',
    isLong: true,
  },
  {
    change: 'a leader of more than five followers sends its offer twice, against loss',
    why: 'connections lose nothing, and a follower has no rule for a second LEADERINFO',
    model: 'ensemble',
    bounds: { ...noWrite, servers: 7, symmetry: false },
    machines: {
      leader: provide({
        actions: {
          offerEpoch: leads.does((context) => {
            const offered = leader.offerEpoch(context)
            return sizeOf(context) - 1 > 5
              ? { ...offered, sends: [...offered.sends, ...offered.sends] }
              : offered
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-82',
    isLong: true,
  },
  {
    change: 'a leader has two buffers for learners that it synchronizes',
    why: 'a third learner gets no buffer, so NEWLEADER reaches it without DIFF',
    model: 'ensemble',
    bounds: { ...noWrite, servers: 4 },
    machines: {
      leader: provide({
        actions: {
          synchronizeLate: leads.does<'ACKEPOCH'>((context, event) => {
            const busy = context.learners.filter(({ stage }) => stage === 'synchronizing')
            const begun = leader.synchronizeLate(context, event)
            return busy.length < 2 ? begun : at(begun, event.from, { queue: [] })
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-82',
  },
  {
    change: 'of four servers or more, a majority that includes the leader commits a write',
    why: 'a majority with the leader is still a majority',
    model: 'ensemble',
    bounds: { ...oneWrite, servers: 4 },
    machines: commitIf(
      (context, acks) =>
        acks.length >= majorityOf(sizeOf(context)) && (sizeOf(context) < 4 || acks.includes(context.sid)),
    ),
    verdict: 'holds',
    isLong: true,
  },
]
