/** Wrong: two leaders can end discovery for one epoch, one of them with an observer. That takes three voters, and two elections. */
import { makesQuorumAccepted } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

const orByObserver = named<LeaderContext, LeaderEvent>().when<'ACKEPOCH'>(
  (leader, event) => makesQuorumAccepted(leader, event) || leader.ensemble.observers.includes(event.from),
)

export const variant = defineVariant({
  id: 'observers-accept',
  title: "an observer's ACKEPOCH ends discovery",
  forbidden: [],
  bounds: {},
  machines: { leader: provide({ guards: { makesQuorumAccepted: orByObserver } }) },
})
