/** A recipe with a plain mistake: a client that finds the lock taken takes it all the same. */
import { createMachine } from 'xstate'
import type { OwnRecipe } from '../../../src/check/models/recipes/own-recipe.js'

const machine = createMachine({
  id: 'careless-lock',
  initial: 'idle',
  states: {
    idle: { on: { LOCK: 'creating' } },
    creating: {
      meta: { asks: { create: '/lock', ephemeral: true } },
      on: { DONE: 'holding', REFUSED: 'holding', LOST: 'creating', ENDED: 'creating' },
    },
    holding: { on: { ENDED: 'idle' } },
  },
})

export const recipe: OwnRecipe = {
  machine,
  calls: { LOCK: 'wants the lock' },
  always: {
    'one client at most holds the lock': ({ clients }) =>
      clients.filter(({ value, isOver }) => value === 'holding' && !isOver).length <= 1,
  },
}
