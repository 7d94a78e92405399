/** A leader resigns for its slow disk, whether or not its followers do better without it. */
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'needed-leader-resigns',
  title: 'a slow leader resigns, although no quorum can replace it',
  forbidden: ['BROADCAST-87'],
  bounds: { model: 'resignation', servers: 2 },
  machines: { resignation: provide({ guards: { isReplaceable: () => true } }) },
})
