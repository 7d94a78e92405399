import type { sessionMachine } from 'zoospec/spec/session/machine'
import { chain, defineVariant, patch, provide } from 'zoospec/variant'

export const variant = defineVariant({
  id: 'any-password',
  title: 'any password renews a session, which then ends',
  forbidden: [],
  bounds: { sessions: 2 },
  machines: {
    session: chain(
      provide<typeof sessionMachine>({ guards: { passwordIsRight: () => true } }),
      patch({ states: { attached: { on: { CHECK_EXPIRY: null, RENEW: { '#2': { target: 'closing' } } } } } }),
    ),
  },
})
