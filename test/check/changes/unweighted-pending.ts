/** Wrong: most servers of a list with weights need not be its quorum. That takes weights, and three servers in the list. */
import { proposeMembers } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

const withoutWeights = named<LeaderContext, LeaderEvent>().does<'RECONFIG'>((before, event) => {
  const leader = proposeMembers(before, event)
  const pending = { ...leader.ensemble.pending! }
  delete pending.groups
  return { ...leader, ensemble: { ...leader.ensemble, pending } }
})

export const variant = defineVariant({
  id: 'unweighted-pending',
  title: 'a leader forgets the weights of the list that it proposes',
  forbidden: [],
  bounds: { model: 'reconfiguration' },
  machines: { leader: provide({ actions: { proposeMembers: withoutWeights } }) },
})
