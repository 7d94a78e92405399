/** Unusual but harmless changes of followers, observers and restarts. */
import { close, send } from '../../../../spec/broadcast/effects.js'
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import { append, lastLogged } from '../../../../spec/broadcast/store.js'
import { named } from '../../../../spec/notation/named.js'
import { add, bring, chain, patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const follows = named<FollowerContext, FollowerEvent>()

const two = { servers: 2, epochs: 1, transactions: 1, crashes: 0 }
const restarting = { servers: 2, epochs: 2, transactions: 1, crashes: 1 }

/** A follower that keeps a variable of its own. */
const keeping = (commit: (context: FollowerContext & { readonly kept?: number }) => object) => ({
  follower: provide({
    actions: { commit: follows.does((context) => ({ ...follower.commit(context), ...commit(context) })) },
  }),
})

export const safeFollowers: readonly Case[] = [
  {
    change: 'a guard that says the same',
    why: 'no state is another',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        guards: {
          isOfEpoch: follows.when<'NEWLEADER'>((context, event) => follower.isOfEpoch(context, event)),
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a follower repeats its last ACK with each response to PING',
    why: 'a repeated ACK counts once',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: {
          answerPing: follows.does((context) => {
            const isOpen = context.pending.some(({ zxid }) => zxid === lastLogged(context.disk))
            return follower.answerPing(isOpen ? follower.ackLogged(context) : context)
          }),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower responds to each PING twice',
    why: 'the leader counts no responses',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: { answerPing: follows.does((context) => follower.answerPing(follower.answerPing(context))) },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a server that loses its role ends its process',
    why: 'it starts again with its disk, as after a crash',
    model: 'ensemble',
    bounds: restarting,
    machines: {
      server: patch({
        states: {
          following: { on: { LEFT: { target: 'down', actions: 'loseMemory' } } },
          leading: { on: { LEFT: { target: 'down', actions: 'loseMemory' } } },
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower acknowledges each write twice',
    why: 'servers that have a write are a set; who is in it is not added again',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: { ackLogged: follows.does((context) => follower.ackLogged(follower.ackLogged(context))) },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower logs all that waits and acknowledges the last of it, one write',
    why: 'the last of one is all of it; with two writes it is wrong',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: chain(
        bring({
          actions: {
            logAll: follows.does((context) => ({ ...append(context, context.toLog), toLog: [] })),
          },
        }),
        patch({ states: { broadcast: { on: { LOG: { actions: ['logAll', 'ackLogged'] } } } } }),
      ),
    },
    verdict: 'not exercised',
    ruleBeyond: 'BROADCAST-85',
  },
  {
    change: 'a follower logs all that waits and acknowledges each of it',
    why: 'all of it is on disk before the first acknowledgement',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: {
      follower: chain(
        bring({
          actions: {
            logAndAckAll: follows.does((context) =>
              context.toLog.reduce((acking, { zxid }) => send(acking, acking.leader, { type: 'ACK', zxid }), {
                ...append(context, context.toLog),
                toLog: [],
              } as FollowerContext),
            ),
          },
        }),
        patch({ states: { broadcast: { on: { LOG: { actions: ['logAndAckAll'] } } } } }),
      ),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower pings its leader at each commit',
    why: 'a leader that serves takes pings at any time',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: provide({
        actions: { commit: follows.does((context) => follower.answerPing(follower.commit(context))) },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower whose disk fails pings after it has closed',
    why: 'a leader that serves takes pings, and the connection is gone with whatever else is on it',
    model: 'ensemble',
    bounds: { ...two, errors: 1 },
    machines: {
      follower: provide({
        actions: {
          closeConnection: follows.does((context) =>
            send(close(context, context.leader), context.leader, { type: 'PING' }),
          ),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower counts its commits',
    why: 'there are no more of them than writes',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: keeping(({ kept = 0 }) => ({ kept: kept + 1 })),
    verdict: 'holds',
  },
  {
    change: 'a follower remembers that it has served',
    why: 'nobody asks for it',
    model: 'ensemble',
    bounds: restarting,
    machines: keeping(() => ({ kept: 1 })),
    verdict: 'holds',
  },
  {
    change: 'a follower takes no snapshots',
    why: 'its log has all of it',
    model: 'ensemble',
    bounds: { ...two, snapshots: 1 },
    machines: { follower: patch({ states: { broadcast: { on: { SNAPSHOT: null } } } }) },
    verdict: 'holds',
  },
  {
    change: 'disks that never fail',
    why: 'less goes wrong',
    model: 'ensemble',
    bounds: { ...two, errors: 1 },
    machines: { follower: patch({ states: { broadcast: { on: { DISK_ERROR: null } } } }) },
    verdict: 'holds',
  },
  {
    change: 'an epoch is written twice',
    why: 'the file has the same after it',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: patch({
        states: {
          synchronization: {
            states: {
              writingEpoch: {
                on: { WRITE: { actions: ['writeCurrentEpoch', 'writeCurrentEpoch', 'ackNewLeader'] } },
              },
            },
          },
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a server that starts reads its disk twice',
    why: 'it finds the same',
    model: 'ensemble',
    bounds: restarting,
    machines: {
      server: patch({ states: { down: { on: { START: { '#2': { actions: ['load', 'load'] } } } } } }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a follower closes its connection twice',
    why: 'what is closed stays closed, and its leader meets one end',
    model: 'ensemble',
    bounds: { ...two, errors: 1 },
    machines: {
      follower: provide({
        actions: {
          closeConnection: follows.does((context) => close(close(context, context.leader), context.leader)),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower that loses touch flushes its log before it closes',
    why: 'a step is one: nobody sees what comes first in it',
    model: 'ensemble',
    bounds: { ...two, epochs: 2, partitions: 1 },
    machines: {
      follower: patch({
        states: {
          broadcast: { on: { GIVE_UP: { actions: ['flushLog', 'closeConnection', 'catchUpWithLog'] } } },
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'an observer pings its leader at each write',
    why: 'a leader that serves takes pings of anybody',
    model: 'ensemble',
    bounds: { ...two, servers: 1, observers: 1 },
    machines: {
      follower: provide({
        actions: {
          takeInform: follows.does<'INFORM'>((context, event) =>
            follower.answerPing(follower.takeInform(context, event)),
          ),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower rejoins with a snapshot of its own',
    why: 'there is no rule that takes one: the state is not there',
    model: 'ensemble',
    bounds: two,
    machines: { follower: add({ states: { resting: {} } }) },
    verdict: 'not exercised',
  },
  {
    change: 'a follower serves before it acknowledges UPTODATE',
    why: 'a step is one: nobody sees what comes first in it',
    model: 'ensemble',
    bounds: two,
    machines: {
      follower: patch({
        states: {
          synchronization: {
            states: { awaitingUptodate: { on: { UPTODATE: { actions: ['startServing', 'ackUptodate'] } } } },
          },
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a follower remembers its zxid from before its last commit',
    why: 'no guard reads it, and each commit overwrites it',
    model: 'ensemble',
    bounds: { ...two, transactions: 2 },
    machines: keeping(({ database }) => ({ kept: database.lastProcessed })),
    verdict: 'holds',
  },
]
