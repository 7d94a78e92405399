/** Changes that fail only after more than two epochs. */
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { restore, saveSnapshot } from '../../../../spec/broadcast/store.js'
import { epochOf } from '../../../../spec/broadcast/zxid.js'
import type { ServerContext, ServerEvent } from '../../../../spec/ensemble/server-machine.js'
import { named } from '../../../../spec/notation/named.js'
import { provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()
const lives = named<ServerContext, ServerEvent>()

/** Two servers, and a crash between each two epochs. */
const over = (epochs: number, transactions: number) => ({
  servers: 2,
  epochs,
  transactions,
  crashes: epochs - 1,
})

const isOld = ({ epoch }: FollowerContext, zxid: number): boolean => epochOf(zxid) < epoch - 1

function purge(context: FollowerContext): FollowerContext {
  const log = context.disk.log.filter(({ zxid }) => !isOld(context, zxid))
  return { ...context, disk: { ...context.disk, log } }
}

export const manyEpochs: readonly Case[] = [
  {
    change: 'a follower stores its accepted epoch in two bits',
    why: 'epoch 4 is stored as 0, so the promise of epoch 3 is forgotten',
    model: 'ensemble',
    bounds: over(4, 0),
    machines: {
      follower: provide({
        actions: {
          writeAcceptedEpoch: follows.does((context) => ({
            ...context,
            disk: { ...context.disk, acceptedEpoch: context.epoch & 3 },
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-79',
  },
  {
    change: 'a leader that gives up withdraws its epochs if more than two came to nothing',
    why: 'its accepted epoch goes from 3 back to 0, though it has promised to follow no earlier leader',
    model: 'ensemble',
    bounds: { ...over(3, 0), crashes: 3 },
    machines: {
      leader: provide({
        actions: {
          flushLog: leads.does((context) => {
            const { disk, ...flushed } = leader.flushLog(context)
            const isFutile = disk.acceptedEpoch - disk.currentEpoch > 2
            return { ...flushed, disk: isFutile ? { ...disk, acceptedEpoch: disk.currentEpoch } : disk }
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-79',
  },
  {
    change: 'a follower keeps the log of its epoch and of the one before',
    why: 'in epoch 3 it deletes a committed write of epoch 1, which no snapshot has',
    model: 'ensemble',
    bounds: over(3, 1),
    machines: {
      follower: provide({
        actions: { writeCurrentEpoch: follows.does((context) => purge(follower.writeCurrentEpoch(context))) },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'a start replays the logs of the last two epochs',
    why: 'a server that has accepted epoch 3 starts without a committed write of epoch 1, and as leader makes its follower cut it',
    model: 'ensemble',
    bounds: over(4, 1),
    machines: {
      server: provide({
        actions: {
          load: lives.does((server) => {
            const { disk, ensemble } = server
            const log = disk.log.filter(({ zxid }) => epochOf(zxid) > disk.acceptedEpoch - 2)
            return { ...server, toLog: [], database: restore({ ...disk, log }, ensemble) }
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-77',
    isLong: true,
  },
  {
    change: 'a follower takes a snapshot before it deletes the logs of old epochs',
    why: 'the snapshot has every write that is deleted',
    model: 'ensemble',
    bounds: over(3, 1),
    machines: {
      follower: provide({
        actions: {
          writeCurrentEpoch: follows.does((context) => {
            const written = follower.writeCurrentEpoch(context)
            return written.disk.log.some(({ zxid }) => isOld(written, zxid))
              ? purge(saveSnapshot(written))
              : written
          }),
        },
      }),
    },
    verdict: 'holds',
    isLong: true,
  },
]
