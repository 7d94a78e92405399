/** A follower answers a sync like a read. One client can't tell, and `ensemble` never exercises the leader's change. */
import { defineVariant, patch } from '../../../spec/variants/index.js'

export const variant = defineVariant({
  id: 'sync-at-once',
  title: 'a follower answers a sync without its leader',
  forbidden: [],
  bounds: { servers: 2, epochs: 1, crashes: 0, clients: 1 },
  machines: {
    leader: patch({ states: { broadcast: { on: { SYNC: null } } } }),
    answers: patch({ states: { following: { on: { ASK: { '#2': { actions: 'keepReady' } } } } } }),
  },
})
