/** Apache ZooKeeper: a server that takes over a restored tree keeps its earlier log, and later leads with both. */
import {
  type FollowerContext,
  type FollowerEvent,
  type On,
  takeSnapshotOver,
} from '../broadcast/follower-actions.js'
import { named } from '../notation/named.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'old-log-beside-restored',
  title: 'a server keeps its earlier log beside a restored tree, and synchronizes others from it',
  forbidden: ['RESTORATION-22'],
  bounds: { model: 'restoration', epochs: 2, transactions: 1, crashes: 1 },
  machines: {
    follower: provide({
      actions: {
        takeSnapshotOver: does<'SNAP'>((follower: FollowerContext, event: On<'SNAP'>) => {
          const { committedLog } = follower.database
          const taken = takeSnapshotOver(follower, event)
          return { ...taken, database: { ...taken.database, committedLog } }
        }),
      },
    }),
  },
})
