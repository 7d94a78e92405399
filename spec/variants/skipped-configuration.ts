/** Apache ZooKeeper: a leader sends its pending configuration to a learner that lacks its active one. */
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'skipped-configuration',
  title: 'a learner that connects during two changes of the members skips the first',
  forbidden: ['RECONFIGURATION-46'],
  bounds: { model: 'reconfiguration', leaving: 0, late: true, undone: true, crashes: 0 },
  machines: { leader: provide({ guards: { wouldSkipMembers: () => false } }) },
})
