/** The shared counter recipe as input for the model checker: the application's calls to `counter-machine.ts`, and its properties. */
import type { Recipe } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { type CounterContext, counterMachine, expected } from './counter-machine.js'

const valueIn = ({ znodes: [now = []] }: RecipeWorld<CounterContext>): number =>
  now.find(({ path }) => path === '/hits')!.data as number

export const counterRecipe: Recipe<CounterContext> = {
  name: 'counter',
  machine: counterMachine,
  calls: { ADD: 'adds 1', SET: 'sets the number to 2 if it is 1' },
  znodes: { '/hits': 0 },
  counts: { calls: ['ADD', 'SET'], results: ['counted'] },
  invariants: [
    {
      rule: 'COUNTER-20',
      name: 'each change counts once, and an unsure one at most once',
      broken(world: RecipeWorld<CounterContext>) {
        // Each change adds 1, even SET. Replies can be lost, so the value lies between the confirmed and the started changes.
        const value = valueIn(world)
        const counted = world.clients.reduce((sum, { context }) => sum + context.counted, 0)
        const { ADD: added = 0, SET: set = 0 } = world.called ?? {}
        return value >= counted && value <= added + set
          ? null
          : `the value is ${value}, after ${counted} changes of ${added + set} that began`
      },
    },
    {
      rule: 'COUNTER-22',
      name: 'a client that expects a number replaces no other',
      broken(after, before, step) {
        const value = valueIn(before)
        const isSet = step.kind === 'change' && before.clients[step.client]!.context.isSetting
        return isSet && value !== expected && valueIn(after) !== value
          ? `a client expected ${expected}, and replaced ${value}`
          : null
      },
    },
  ],
  goal: {
    rule: 'COUNTER-21',
    name: 'each change comes to an end',
    holds: ({ clients }) => clients.every(({ value }) => value === 'idle'),
  },
}
