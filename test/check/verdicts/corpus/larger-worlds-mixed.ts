/** Changes that fail only in worlds that are larger in two directions. */
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { saveSnapshot } from '../../../../spec/broadcast/store.js'
import { epochOf } from '../../../../spec/broadcast/zxid.js'
import { named } from '../../../../spec/notation/named.js'
import { provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'
import { commitIf } from './commit-if.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()

/** Each epoch with writes has a log file. A follower that begins a third one calls `retire` with the oldest epoch. */
const withTwoFiles = (retire: (context: FollowerContext, epoch: number) => FollowerContext) => ({
  follower: provide({
    actions: {
      logOldest: follows.does((context) => {
        const logged = follower.logOldest(context)
        const epochs = [...new Set(logged.disk.log.map(({ zxid }) => epochOf(zxid)))]
        return epochs.length > 2 ? retire(logged, epochs[0]!) : logged
      }),
    },
  }),
})

export const mixed: readonly Case[] = [
  {
    change: 'a leader with a backlog commits what two servers have',
    why: 'with two open proposals and four servers, a write is committed on half of the disks',
    model: 'ensemble',
    bounds: { servers: 4, epochs: 1, transactions: 2, crashes: 0 },
    machines: commitIf(
      ({ outstanding, ensemble }, acks) =>
        acks.length * 2 > ensemble.participants.length || (outstanding.length > 1 && acks.length > 1),
    ),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'a synchronization has five packets at most before NEWLEADER',
    why: 'a follower that lacks three writes gets DIFF and two of them, and the new leader commits all three',
    model: 'ensemble',
    bounds: { servers: 2, epochs: 2, transactions: 4, crashes: 1 },
    machines: {
      leader: provide({
        actions: {
          sendSynchronization: leads.does<'SYNCHRONIZED'>((context, event) => {
            const learners = context.learners.map((each) =>
              each.sid === event.to ? { ...each, queue: each.queue.slice(0, 5) } : each,
            )
            return leader.sendSynchronization({ ...context, learners }, event)
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a follower keeps two log files, one for each epoch with writes',
    why: 'a write in each of three epochs deletes the first, which is committed and in no snapshot',
    model: 'ensemble',
    bounds: { servers: 2, epochs: 3, transactions: 3, crashes: 2 },
    machines: withTwoFiles((context, epoch) => ({
      ...context,
      disk: { ...context.disk, log: context.disk.log.filter(({ zxid }) => epochOf(zxid) !== epoch) },
    })),
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a follower takes a snapshot when it begins a third log file',
    why: 'only records that the snapshot has are deleted',
    model: 'ensemble',
    bounds: { servers: 2, epochs: 3, transactions: 3, crashes: 2 },
    machines: withTwoFiles((context) => saveSnapshot(context)),
    verdict: 'holds',
    isLong: true,
  },
]
