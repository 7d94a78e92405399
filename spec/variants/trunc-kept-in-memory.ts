/**
 * Apache ZooKeeper: a learner that loses its leader during synchronization drops its memory only after
 * SNAP, and not after TRUNC or DIFF.
 */
import { named } from '../notation/named.js'
import type { FollowerContext, FollowerEvent } from '../broadcast/follower-actions.js'
import { reload } from '../broadcast/store.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'trunc-kept-in-memory',
  title: 'writes after a TRUNC stay in memory only, and later writes build on them',
  forbidden: ['BROADCAST-64'],
  bounds: { history: 1, epochs: 2, transactions: 2, crashes: 2 },
  machines: {
    follower: provide({
      actions: {
        forgetSynchronization: does((follower) =>
          follower.syncMode === 'SNAP' ? reload(follower) : follower,
        ),
      },
    }),
  },
})
