/** Changes that matter because links and disks fail, time passes, or a backup comes from another epoch. */
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'

import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'

import type { SessionContext, SessionEvents } from '../../../../spec/session/session-machine.js'
import { named } from '../../../../spec/notation/named.js'
import { patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()

const forwarding = { servers: 2, epochs: 1, transactions: 0, forwarded: 1, crashes: 0 }
const changing = { servers: 2, joining: 1, leaving: 0, crashes: 0 }
interface GuardInput {
  readonly context: SessionContext
  readonly event: SessionEvents
}

export const faults: readonly Case[] = [
  {
    change: 'a follower forwards nothing',
    why: 'its clients never get an answer',
    model: 'ensemble',
    bounds: forwarding,
    machines: {
      follower: provide({ actions: { forwardRequest: follows.does((context) => context) } }),
    },
    verdict: 'violated',
  },
  {
    change: 'a follower pings its leader with each request that it forwards',
    why: 'a leader that serves takes pings at any time',
    model: 'ensemble',
    bounds: forwarding,
    machines: {
      follower: provide({
        actions: {
          forwardRequest: follows.does<'CLIENT'>((context, event) =>
            follower.answerPing(follower.forwardRequest(context, event)),
          ),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a follower stays with a leader that it cannot hear',
    why: 'it serves old data for ever, and misses each later write',
    model: 'ensemble',
    bounds: { servers: 3, epochs: 2, transactions: 1, crashes: 0, partitions: 1 },
    machines: {
      follower: patch({ states: { broadcast: { on: { GIVE_UP: null, CLOSED: null } } } }),
    },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'a leader whose disk has failed leads on',
    why: 'it counts a write that it has lost',
    model: 'ensemble',
    bounds: { servers: 2, epochs: 1, transactions: 1, crashes: 0, errors: 1 },
    machines: {
      leader: patch({
        states: { broadcast: { on: { DISK_ERROR: { actions: ['logOldest', 'ackOwn', 'commitAcked'] } } } },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a session without a connection gets one tick more',
    why: 'each still ends, only later',
    model: 'session',
    bounds: { sessions: 1 },
    machines: {
      session: provide({
        guards: {
          isOverdue: ({ context, event }: GuardInput) =>
            event.type === 'CHECK_EXPIRY' &&
            event.now >= context.expiresAt + (context.connection === null ? context.settings.tickTime : 0),
        },
      }),
    },
    replaces: ['SESSION-10'],
    verdict: 'holds',
  },
  {
    change: 'a leader refuses to change the members',
    why: 'they stay as they are, and the service goes on',
    model: 'reconfiguration',
    bounds: changing,
    machines: { leader: provide({ guards: { mayReconfigure: leads.when(() => false) } }) },
    verdict: 'holds',
  },
  {
    change: 'a backup of a later epoch is restored like any other',
    why: 'the next leader could give zxids again that the backup has',
    model: 'restoration',
    bounds: { epochs: 2, transactions: 1, crashes: 0, later: true },
    machines: { restoration: provide({ guards: { isOfLaterEpoch: () => false } }) },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'a backup of an earlier epoch is restored like any other',
    why: 'it is',
    model: 'restoration',
    bounds: { servers: 2, epochs: 1, transactions: 0, crashes: 0 },
    machines: { restoration: provide({ guards: { isOfLaterEpoch: () => false } }) },
    verdict: 'not exercised',
  },
]
