/** The leader leaves the touch to the follower's next report, which may come too late. */
import { patch } from './patch.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'revalidation-without-touch',
  title: "a revalidation doesn't touch the session",
  forbidden: ['SESSION-84'],
  bounds: { model: 'lease', stalls: false, releases: false },
  machines: {
    sessionServer: patch({
      states: { leading: { on: { REVALIDATE: { '#1': { actions: ['setOwner', 'confirm'] } } } } },
    }),
  },
})
