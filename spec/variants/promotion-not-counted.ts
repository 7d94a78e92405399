/** A new leader doesn't count an observer, although its pending configuration gives that observer a vote. */
import { makesQuorumConnected } from '../broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../broadcast/leader-context.js'
import { named } from '../notation/named.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { when } = named<LeaderContext, LeaderEvent>()

export const variant = defineVariant({
  id: 'promotion-not-counted',
  title: 'a new leader waits for a follower that still believes it is an observer',
  forbidden: ['RECONFIGURATION-47'],
  bounds: { model: 'reconfiguration', servers: 1, leaving: 0, promoted: 1 },
  machines: {
    leader: provide({
      guards: {
        makesQuorumConnected: when<'FOLLOWERINFO' | 'OBSERVERINFO'>(
          (leader, event) => event.type === 'FOLLOWERINFO' && makesQuorumConnected(leader, event),
        ),
      },
    }),
  },
})
