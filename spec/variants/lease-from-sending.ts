/** The client takes a request for reported a third of the timeout after its sending, although it may have only just arrived. */
import { named } from '../notation/named.js'
import type { LeaseContext, LeaseEvent } from '../session/ensemble/lease-machine.js'
import { provide } from './provide.js'
import { defineVariant } from './variant.js'

const { when } = named<LeaseContext, LeaseEvent>()
const mayRenew = when(({ isHeld, age, timeout }) => isHeld && age >= timeout / 3)

export const variant = defineVariant({
  id: 'lease-from-sending',
  title: "a lock's lease relies on a request that has arrived late",
  forbidden: ['SESSION-85'],
  bounds: { model: 'lease', delay: 0 },
  machines: { lease: provide({ guards: { mayRenew } }) },
})
