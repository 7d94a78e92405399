/**
 * Wrong: a write behind a reconfig needs an old quorum and only one joiner. If all old and new quorums meet, an old one has half of
 * the new voters, and the joiner makes a majority. So the mistake takes disjoint quorums, and a client's write.
 */
import { commitAcked } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { areEnoughFor } from '../../../spec/broadcast/members.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

function commitEarly(before: LeaderContext): LeaderContext {
  const leader = commitAcked(before)
  const [oldest, ...rest] = leader.outstanding
  if (oldest?.earlier === undefined || oldest.txn.members !== undefined) return leader
  const { earlier, acks } = oldest
  if (!areEnoughFor(earlier, acks) || acks.every((sid) => earlier.participants.includes(sid))) return leader
  const acked = { txn: oldest.txn, acks: leader.ensemble.participants }
  return commitAcked({ ...leader, outstanding: [acked, ...rest] })
}

export const variant = defineVariant({
  id: 'one-joiner-suffices',
  title: 'a write behind a reconfig needs a quorum of the old voters, and one joiner',
  forbidden: [],
  bounds: { model: 'reconfiguration' },
  machines: {
    leader: provide({ actions: { commitAcked: named<LeaderContext, LeaderEvent>().does(commitEarly) } }),
  },
})
