/** Apache ZooKeeper: an established leader sends UPTODATE while members are pending, and its learner makes them active. */
import { named } from '../notation/named.js'
import { advance, type LeaderContext, type LeaderEvent } from '../broadcast/leader-context.js'
import { send } from '../broadcast/effects.js'
import {
  type FollowerContext,
  type FollowerEvent,
  type On,
  seeMembers,
} from '../broadcast/follower-actions.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<LeaderContext, LeaderEvent>()
const { does: learns } = named<FollowerContext, FollowerEvent>()

const sendUptodate = (leader: LeaderContext): LeaderContext =>
  leader.learners
    .filter(({ stage }) => stage === 'acked')
    .reduce((sending, { sid }) => send(advance(sending, sid, 'UPTODATE'), sid, { type: 'UPTODATE' }), leader)

export const variant = defineVariant({
  id: 'pending-members-activated',
  title: 'a learner that connects makes new members active before they are committed',
  forbidden: ['RECONFIGURATION-40'],
  bounds: { model: 'reconfiguration', servers: 2, joining: 1, leaving: 2, crashes: 1 },
  machines: {
    leader: provide({ actions: { sendUptodate: does(sendUptodate) } }),
    follower: provide({
      actions: {
        seeMembers: learns<'NEWLEADER'>((follower: FollowerContext, event: On<'NEWLEADER'>) => ({
          ...seeMembers(follower, event),
          ...(event.members === undefined ? {} : { sentMembers: event.members }),
        })),
      },
    }),
  },
})
