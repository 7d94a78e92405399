/** A variant with a mistake: its action throws. */
import type { FollowerContext, FollowerEvent } from '../../spec/broadcast/follower-actions.js'
import { named } from '../../spec/notation/named.js'
import { defineVariant, provide } from '../../spec/variants/index.js'

const { does } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'throwing-variant',
  title: 'an action throws',
  forbidden: [],
  bounds: {},
  machines: {
    follower: provide({
      actions: {
        takeProposal: does<'PROPOSAL'>(() => {
          throw new Error('not today')
        }),
      },
    }),
  },
})
