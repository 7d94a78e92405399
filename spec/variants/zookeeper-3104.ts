/** ZOOKEEPER-3104: NEWLEADER is sent directly after a snapshot, before the transactions committed in the meantime. */
import { send } from '../broadcast/effects.js'
import { named } from '../notation/named.js'
import { newLeader, sendSynchronization, snapshotFor } from '../broadcast/leader-actions.js'
import { at, learnerOf, type LeaderContext, type LeaderEvent, type On } from '../broadcast/leader-context.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { does } = named<LeaderContext, LeaderEvent>()

export const sendNewLeaderEarly = (leader: LeaderContext, event: On<'SYNCHRONIZED'>): LeaderContext => {
  const learner = learnerOf(leader, event.to)
  if (learner === undefined) return leader
  const packets = [...snapshotFor(leader, learner, event), newLeader(leader), ...learner.queue]
  return packets.reduce(
    (sending, packet) => send(sending, event.to, packet),
    at(leader, event.to, { stage: 'newLeader', snapshot: null, queue: [] }),
  )
}

const synchronize = (leader: LeaderContext, event: On<'SYNCHRONIZED'>): LeaderContext =>
  learnerOf(leader, event.to)?.snapshot === null
    ? sendSynchronization(leader, event)
    : sendNewLeaderEarly(leader, event)

export const variant = defineVariant({
  id: 'zookeeper-3104',
  title: 'NEWLEADER arrives before the writes that were committed during the snapshot',
  forbidden: ['BROADCAST-37'],
  bounds: { epochs: 1, transactions: 1, crashes: 0, snap: true },
  machines: {
    leader: provide({ actions: { sendSynchronization: does<'SYNCHRONIZED'>(synchronize) } }),
  },
})
