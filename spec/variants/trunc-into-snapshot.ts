/**
 * Apache ZooKeeper: on TRUNC to a zxid before its snapshot, a learner only cuts its log, and serves the
 * uncommitted writes of the snapshot.
 */
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'trunc-into-snapshot',
  title: 'a learner keeps a snapshot that TRUNC should have cut',
  forbidden: ['BROADCAST-41'],
  bounds: { observers: 1, committed: 0, uncommitted: 1, transactions: 0 },
  machines: { follower: provide({ guards: { isWithinSnapshot: () => false } }) },
})
