/** The unchanged follower on a machine that gives the checker no processor for a while. */
import { uptime } from 'node:os'
import { isMainThread } from 'node:worker_threads'
import {
  isNextCommit,
  type FollowerContext,
  type FollowerEvent,
} from '../../../../spec/broadcast/follower-actions.js'
import { named } from '../../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../../spec/variants/index.js'

const { when } = named<FollowerContext, FollowerEvent>()
/** Longer than the checker waits for a function and then repeats it. */
const standstill = 5000
/** The checker refuses a guard that reads one of the usual clocks. */
const now = () => uptime() * 1000
let end: number | undefined

export const variant = defineVariant({
  id: 'stands-still',
  title: 'a guard that has to wait',
  forbidden: [],
  bounds: {},
  machines: {
    follower: provide({
      guards: {
        isNextCommit: when<'COMMIT'>((follower, event) => {
          // The watching thread has worked before it stands still.
          if (isMainThread && end === undefined) for (const until = now() + 600; now() < until;);
          end ??= now() + standstill
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.max(0, end - now()))
          return isNextCommit(follower, event)
        }),
      },
    }),
  },
})
