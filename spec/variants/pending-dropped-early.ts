/** A learner drops its pending configuration at NEWLEADER, before the leader's snapshot has replaced the log with that reconfig. */
import { type FollowerContext, type FollowerEvent, seeMembers } from '../broadcast/follower-actions.js'
import { see } from '../broadcast/members.js'
import { named } from '../notation/named.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'pending-dropped-early',
  title: 'a learner forgets pending members while its log still has them',
  forbidden: ['RECONFIGURATION-41'],
  bounds: { model: 'reconfiguration', snap: true },
  machines: {
    follower: provide({
      actions: {
        seeMembers: does<'NEWLEADER'>((follower, event) => ({
          ...seeMembers(follower, event),
          ensemble: see(follower.ensemble, event.members),
        })),
      },
    }),
  },
})
