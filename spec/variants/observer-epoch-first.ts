/** Apache ZooKeeper: an observer writes `currentEpoch` at NEWLEADER, and logs the writes of DIFF only after UPTODATE. */
import {
  type FollowerContext,
  type FollowerEvent,
  hasCommitted,
  isObserver,
} from '../broadcast/follower-actions.js'
import { named } from '../notation/named.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { when } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'observer-epoch-first',
  title: 'an observer writes currentEpoch before the writes of DIFF, and is then promoted',
  forbidden: ['BROADCAST-46'],
  bounds: { model: 'reconfiguration', servers: 1, leaving: 0, promoted: 1, transactions: 1 },
  machines: {
    follower: provide({
      guards: {
        hasCommitted: when<'NEWLEADER'>(
          (follower, event) => !isObserver(follower) && hasCommitted(follower, event),
        ),
      },
    }),
  },
})
