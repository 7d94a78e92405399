/** A server that has failed to lead twice in a row stays out of elections for `initLimit` ticks, even if its disk works. */
import type { ResignationEvent } from '../ensemble/resignation/resignation-machine.js'
import { named } from '../notation/named.js'
import { add, patch } from './patch.js'
import { bring } from './provide.js'
import { chain, defineVariant } from './variant.js'

const { when, does } = named<{ readonly failures: number }, ResignationEvent>()

const meta = { rule: 'BROADCAST-87' }
const failure = { actions: 'countFailure' }
const SETTLED = [
  { guard: 'hasFailedTwice', target: 'penalized', meta },
  { target: 'looking', meta },
]

export const variant = defineVariant({
  id: 'timed-abstention',
  title: 'a leader that fails twice in a row abstains for initLimit ticks',
  forbidden: ['BROADCAST-87'],
  bounds: { model: 'resignation', servers: 2 },
  machines: {
    resignation: chain(
      bring({
        guards: { hasFailedTwice: when(({ failures }) => failures === 2) },
        actions: {
          countFailure: does(({ failures }) => ({ failures: Math.min(failures + 1, 2) })),
          forgetFailures: does(() => ({ failures: 0 })),
        },
      }),
      add({ states: { penalized: { on: { INIT_TIMEOUT: { target: 'looking', meta } } } } }),
      patch({
        context: { failures: 0 },
        states: {
          leading: { on: { DISK_TIMEOUT: failure, LEFT: failure, INIT_TIMEOUT: failure } },
          following: { entry: 'forgetFailures' },
          settling: { on: { SETTLED } },
          abstaining: { on: { SETTLED } },
        },
      }),
    ),
  },
})
