/** `quorum-sync.ts` with a mistake: a leader without outstanding proposals still answers its own clients at once. */
import type { answersMachine } from 'zoospec/spec/answers/answers-machine'
import { chain, defineVariant, patch } from 'zoospec/variant'
import { asksQuorum, variant as quorumSync } from './quorum-sync.js'

export const variant = defineVariant({
  ...quorumSync,
  id: 'quorum-sync-with-bug',
  title: 'an idle leader asks no quorum for the syncs of its own clients',
  machines: {
    answers: chain(
      asksQuorum,
      patch<typeof answersMachine>({ states: { leading: { on: { ASK: { '#2': { guard: 'isEarlySync' } } } } } }),
    ),
  },
})
