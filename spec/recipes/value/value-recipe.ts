/** The shared value recipe as input for the model checker: the application's calls to `value-machine.ts`, and its properties. */
import { clientsIn, type Recipe, znodesIn } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import type { SeenZnode } from '../request.js'
import { find, seen, zero } from '../znodes.js'
import { type ValueContext, valueMachine } from './value-machine.js'

/** The write that made a value; later ones are greater. In this model, `version` is the number of the last setData, or `zero`. */
const writeNumberOf = ({ created, version }: SeenZnode): string => (version === zero ? created : version)

/** `shown` is the value that a client has passed to its application. The reader -1 is an observer that is no client. */
export const valueRecipe: Recipe<ValueContext> = {
  name: 'value',
  machine: valueMachine,
  calls: { SET: 'sets the value', REPLACE: 'replaces the znode', WATCH: 'watches the value' },
  znodes: { '/config': 'first' },
  hasPersistentWatch: true,
  invariants: [
    {
      rule: 'VALUE-20',
      name: 'the shown value never goes back',
      broken(after: RecipeWorld<ValueContext>, before: RecipeWorld<ValueContext>) {
        const at = after.clients.findIndex(({ context: { shown } }, client) => {
          const last = before.clients[client]!.context.shown
          return shown !== null && last !== null && writeNumberOf(shown) < writeNumberOf(last)
        })
        return at === -1 ? null : `client ${at + 1} shows an older value than before`
      },
    },
    {
      rule: 'VALUE-21',
      name: 'a client that waits for a change shows the value that its server had last',
      broken(world: RecipeWorld<ValueContext>) {
        const now = seen(find(znodesIn(world), '/config', -1), -1)!
        // `read.answer` identifies what the client last read. If that is current, no watch will fire, so it must be shown.
        const at = `${now.created}.${now.version}`
        const stale = clientsIn(world, 'watching.waiting').find(
          ({ isOver, read, context }) =>
            !isOver && read!.answer === at && `${context.shown?.created}.${context.shown?.version}` !== at,
        )
        return stale === undefined ? null : 'a client shows an old value, and hears of no change'
      },
    },
  ],
  goal: {
    rule: 'VALUE-22',
    name: 'each client that watches the value shows the newest',
    holds(world) {
      const now = seen(find(znodesIn(world), '/config', -1), -1)!
      return clientsIn(world, 'watching').every(
        ({ isOver, context: { shown } }) =>
          isOver || (shown !== null && shown.created === now.created && shown.version === now.version),
      )
    },
  },
}
