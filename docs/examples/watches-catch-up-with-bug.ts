/** Catching up with a mistake: like a one-shot watch, it reports only the first kind of change that it finds. */
import { defineVariant } from 'zoospec/variant'
import { catchingUp, missed, variant as right } from './watches-catch-up.js'

export const variant = defineVariant({
  ...right,
  id: 'watches-catch-up-with-bug',
  title: 'a persistent watch reports one missed change after a reconnection',
  machines: { watches: catchingUp(missed.slice(1)) },
})
