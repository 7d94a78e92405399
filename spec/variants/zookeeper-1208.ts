/** ZOOKEEPER-1208: the leader still accepted a session's writes after it had ordered the session's end. */
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'zookeeper-1208',
  title: 'a write follows the end of its session',
  forbidden: ['SESSION-32'],
  bounds: { model: 'lease', timeout: 2, delay: 0, failures: 2 },
  machines: { sessionServer: provide({ guards: { hasExpired: () => false } }) },
})
