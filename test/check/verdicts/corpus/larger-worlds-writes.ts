/** Changes that fail only with three writes or more. */
import * as follower from '../../../../spec/broadcast/follower-actions.js'
import type { FollowerContext, FollowerEvent } from '../../../../spec/broadcast/follower-actions.js'
import * as leader from '../../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { send } from '../../../../spec/broadcast/effects.js'
import { flush } from '../../../../spec/broadcast/store.js'
import { named } from '../../../../spec/notation/named.js'
import { provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'
import { commitIf } from './commit-if.js'

const follows = named<FollowerContext, FollowerEvent>()
const leads = named<LeaderContext, LeaderEvent>()

const writes = (transactions: number) => ({ servers: 2, epochs: 1, transactions, crashes: 0 })

/** A follower that acknowledges all waiting proposals once there are three, after `write`. */
const inBatches = (write: (context: FollowerContext) => FollowerContext) => ({
  follower: provide({
    actions: {
      takeProposal: follows.does<'PROPOSAL'>((context, event) => {
        const taken = follower.takeProposal(context, event)
        if (taken.toLog.length < 3) return taken
        return taken.toLog.reduce(
          (acking, { zxid }) => send(acking, acking.leader, { type: 'ACK', zxid }),
          write(taken),
        )
      }),
    },
  }),
})

export const manyWrites: readonly Case[] = [
  {
    change: 'a follower acknowledges a batch of three when it hands it to the log',
    why: 'the batch is still in memory when the leader counts it',
    model: 'ensemble',
    bounds: writes(3),
    machines: inBatches((context) => context),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: 'a leader with more than four open proposals commits those that it has logged',
    why: 'the fifth proposal makes it commit the first, which only its own disk has',
    model: 'ensemble',
    bounds: writes(5),
    machines: commitIf(
      ({ outstanding, ensemble, sid }, acks) =>
        acks.length * 2 > ensemble.participants.length || (outstanding.length > 4 && acks.includes(sid)),
    ),
    verdict: 'violated',
    rule: 'BROADCAST-77',
  },
  {
    change: "the queue of a follower's log is a ring of three slots",
    why: 'the fourth proposal overwrites the first, so the log begins with the second',
    model: 'ensemble',
    bounds: writes(4),
    machines: {
      follower: provide({
        actions: {
          takeProposal: follows.does<'PROPOSAL'>((context, event) => {
            const taken = follower.takeProposal(context, event)
            return { ...taken, toLog: taken.toLog.slice(-3) }
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-81',
  },
  {
    change: 'a follower remembers the last four proposals that wait for their commit',
    why: 'after five proposals it has no rule for the commit of the first',
    model: 'ensemble',
    bounds: writes(5),
    machines: {
      follower: provide({
        actions: {
          takeProposal: follows.does<'PROPOSAL'>((context, event) => {
            const taken = follower.takeProposal(context, event)
            return { ...taken, pending: taken.pending.slice(-4) }
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-82',
  },
  {
    change: "a leader's log keeps its last three records",
    why: 'the fourth record deletes the first, which no snapshot has',
    model: 'ensemble',
    bounds: writes(4),
    machines: {
      leader: provide({
        actions: {
          logOldest: leads.does((context) => {
            const logged = leader.logOldest(context)
            return { ...logged, disk: { ...logged.disk, log: logged.disk.log.slice(-3) } }
          }),
        },
      }),
    },
    verdict: 'violated',
    rule: 'BROADCAST-81',
  },
  {
    change: 'a follower logs a batch of three at once, and then acknowledges it',
    why: 'each acknowledged proposal is on its disk',
    model: 'ensemble',
    bounds: writes(4),
    machines: inBatches(flush),
    verdict: 'holds',
  },
]
