/** Changes of the broadcast that lose writes or serve wrong ones. */
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { note, send } from '../../../../spec/broadcast/effects.js'
import { applyAll } from '../../../../spec/broadcast/store.js'
import type { ServerContext, ServerEvent } from '../../../../spec/ensemble/server-machine.js'
import { named } from '../../../../spec/notation/named.js'
import { bring, chain, patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'
import { commitIf } from './commit-if.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()
const lives = named<ServerContext, ServerEvent>()

const two = { servers: 2, epochs: 1, transactions: 1, crashes: 0 }
const withObserver = { ...two, servers: 1, observers: 1 }

export const wrongEnsembles: readonly Case[] = [
  {
    change: 'a leader commits what it alone has logged',
    why: 'of two servers, one is no quorum: the write is gone with its disk',
    model: 'ensemble',
    bounds: two,
    machines: commitIf(({ sid }, acks) => acks.includes(sid)),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'pings are not answered',
    why: 'a real leader would drop the follower',
    model: 'ensemble',
    bounds: two,
    machines: { follower: provide({ actions: { answerPing: follows.does((context) => context) } }) },
    verdict: 'violated',
    rule: 'BROADCAST-59',
  },
  {
    change: 'a follower acknowledges a proposal when it comes',
    why: 'the acknowledgement says that it is on disk, and it is in memory',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: chain(
        bring({
          actions: {
            ackTaken: follows.does<'PROPOSAL'>((context, { txn }) =>
              send(context, context.leader, { type: 'ACK', zxid: txn.zxid }),
            ),
          },
        }),
        patch({
          states: {
            broadcast: {
              on: { PROPOSAL: { actions: ['takeProposal', 'ackTaken'] }, LOG: { actions: ['logOldest'] } },
            },
          },
        }),
      ),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'acknowledgements outlive the connection that they came by',
    why: 'a follower that comes back may have cut what it had acknowledged',
    model: 'ensemble',
    bounds: { ...two, crashes: 1 },
    machines: {
      leader: provide({
        actions: {
          dropLearner: leads.does<'CLOSED'>((context, event) => ({
            ...leader.dropLearner(context, event),
            outstanding: context.outstanding,
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a crash takes the log, too',
    why: 'a write that two servers had is on one disk after it',
    model: 'ensemble',
    bounds: { ...two, crashes: 1 },
    machines: {
      server: provide({
        actions: {
          loseMemory: lives.does((server) => ({
            ...server,
            toLog: [],
            startsOver: false,
            disk: { ...server.disk, log: [] },
            database: { txns: [], lastProcessed: 0, committedLog: [] },
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a crash takes the accepted epoch',
    why: 'a promise that can be forgotten is none: the same epoch could be promised to another leader',
    model: 'ensemble',
    bounds: { ...two, transactions: 0, crashes: 1 },
    machines: {
      server: provide({
        actions: {
          loseMemory: lives.does((server) => ({ ...server, disk: { ...server.disk, acceptedEpoch: 0 } })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-79',
  },
  {
    change: 'a leader leaves out a zxid',
    why: 'what a log has then has a hole, as if a write were lost',
    model: 'ensemble',
    bounds: two,
    machines: {
      leader: provide({
        actions: {
          propose: leads.does<'CLIENT' | 'REQUEST'>((context, event) =>
            leader.propose({ ...context, lastProposed: context.lastProposed + 1 }, event),
          ),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-81',
  },
  {
    change: 'a leader gives a zxid twice',
    why: 'two writes then have one name',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: {
      leader: provide({
        actions: {
          propose: leads.does<'CLIENT' | 'REQUEST'>((context, event) => ({
            ...leader.propose(context, event),
            lastProposed: context.lastProposed,
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-78',
  },
  {
    change: 'a follower serves what is only proposed',
    why: 'nobody has committed it, and it may yet be lost',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: {
          takeProposal: follows.does<'PROPOSAL'>((context, event) =>
            applyAll(follower.takeProposal(context, event), [event.txn]),
          ),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-74',
  },
  {
    change: 'a learner is not sent what is committed while it is synchronized',
    why: 'its snapshot may have caught the write, and is then of no state that the service was in',
    model: 'ensemble',
    bounds: withObserver,
    machines: {
      leader: provide({
        actions: {
          sendSynchronization: leads.does<'SYNCHRONIZED'>((context, event) => {
            const learners = context.learners.map((learner) => ({
              ...learner,
              queue: learner.queue.filter(({ type }) => type === 'DIFF'),
            }))
            return leader.sendSynchronization({ ...context, learners }, event)
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-81',
  },
  {
    change: 'an assertion of the author breaks',
    why: 'its machine says so itself, at the first commit',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: {
          commit: follows.does((context) =>
            note(follower.commit(context), { type: 'broken', rule: 'MINE-1', found: 'a commit' } as never),
          ),
        },
      }),
    },
    verdict: 'violated',
    rule: 'variant',
  },
  {
    change: 'a follower accepts an epoch again as if it were new',
    why: 'two leaders may then each have a quorum for the same one',
    model: 'ensemble',
    bounds: { servers: 3, epochs: 3, transactions: 0, crashes: 2 },
    machines: {
      follower: provide({
        guards: {
          isNewEpoch: follows.when<'LEADERINFO'>(({ disk }, { epoch }) => epoch >= disk.acceptedEpoch),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-28',
    isLong: true,
  },
]
