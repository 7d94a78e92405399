/** ZOOKEEPER-417: sessions had no owner, so the leader took their writes from any server. */
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'zookeeper-417',
  title: 'a delayed write takes effect after its client has moved',
  forbidden: ['SESSION-51'],
  bounds: { model: 'lease' },
  machines: { sessionServer: provide({ guards: { hasMoved: () => false } }) },
})
