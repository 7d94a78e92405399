/** The unchanged follower on a machine that gives the checker no processor for a while. */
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
          if (isMainThread && end === undefined)
            for (const until = performance.now() + 600; performance.now() < until;);
          end ??= performance.now() + standstill
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.max(0, end - performance.now()))
          return isNextCommit(follower, event)
        }),
      },
    }),
  },
})
