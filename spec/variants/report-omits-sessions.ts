/** A follower doesn't report the sessions whose requests it has forwarded, as if these touched them at the leader. */
import { patch } from './patch.js'
import { defineVariant } from './variant.js'

export const variant = defineVariant({
  id: 'report-omits-sessions',
  title: "a follower's report omits the sessions that only write",
  forbidden: ['SESSION-84'],
  bounds: { model: 'lease', stalls: false, releases: false },
  machines: {
    sessionServer: patch({ states: { following: { on: { REQUEST: { '#2': { target: null } } } } } }),
  },
})
