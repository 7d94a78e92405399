/** Wrong: the version of a leader that fails in discovery can outrank a later reconfig. That takes empty servers, and three voters. */
import { offerEpoch } from '../../../spec/broadcast/leader-actions.js'
import type { LeaderContext, LeaderEvent } from '../../../spec/broadcast/leader-context.js'
import { withFirstVersion } from '../../../spec/broadcast/leader-members.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

const storingEarly = named<LeaderContext, LeaderEvent>().does((leader) => ({
  ...offerEpoch(leader),
  ensemble: withFirstVersion(leader),
}))

export const variant = defineVariant({
  id: 'first-version-early',
  title: 'a leader stores the version (epoch, 0) when it offers its epoch',
  forbidden: ['BROADCAST-101'],
  bounds: { model: 'reconfiguration' },
  machines: { leader: provide({ actions: { offerEpoch: storingEarly } }) },
})
