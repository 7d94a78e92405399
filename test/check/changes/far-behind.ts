/** Its guard differs only in a third epoch of three servers, at a follower that has missed the second. */
import type { FollowerContext, FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import { named } from '../../../spec/notation/named.js'
import { bring, chain, defineVariant, patch } from '../../../spec/variants/index.js'

const { when } = named<FollowerContext, FollowerEvent>()

export const variant = defineVariant({
  id: 'far-behind',
  title: 'a follower that has missed a whole epoch keeps its log at TRUNC',
  forbidden: [],
  bounds: { epochs: 1, crashes: 0 },
  machines: {
    follower: chain(
      bring({
        guards: {
          isFarBehind: when<'TRUNC'>(
            ({ epoch, disk, ensemble }) =>
              ensemble.participants.length > 2 && disk.currentEpoch === 1 && epoch === 3,
          ),
        },
      }),
      patch({
        states: {
          synchronization: {
            states: {
              awaitingSync: {
                on: {
                  TRUNC: [
                    { guard: 'isFarBehind', target: 'receiving', actions: 'beginDiff' },
                    {
                      guard: 'isWithinSnapshot',
                      target: '#follower.left',
                      actions: ['closeConnection', 'forgetSynchronization', 'startOver'],
                    },
                    { target: 'truncating', actions: 'beginTrunc' },
                  ],
                },
              },
            },
          },
        },
      }),
    ),
  },
})
