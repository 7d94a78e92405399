/** ZOOKEEPER-2172: new members are committed between a learner's NEWLEADER and UPTODATE, and it never makes them active. */
import { named } from '../notation/named.js'
import { type FollowerContext, type FollowerEvent, startServing } from '../broadcast/follower-actions.js'
import { activate, proposedBy, see } from '../broadcast/members.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'zookeeper-2172',
  title: 'a learner does not make members active that are committed while it synchronizes',
  forbidden: ['RECONFIGURATION-24'],
  bounds: { model: 'reconfiguration', servers: 2, joining: 1, leaving: 0, crashes: 1 },
  machines: {
    follower: provide({
      actions: {
        startServing: does((follower: FollowerContext) => ({
          ...startServing(follower),
          ensemble: follower.notLogged.reduce(
            (known, txn) => see(known, proposedBy(txn)),
            activate(follower.ensemble, follower.sentMembers ?? undefined),
          ),
        })),
      },
    }),
  },
})
