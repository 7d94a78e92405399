/** The publish-subscribe recipe as input for the model checker: the application's calls to `topic-machine.ts`, and its properties. */
import { statement } from '../../notation/invariant.js'
import { clientsIn, type Recipe } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { numberOf } from '../request.js'
import { isEvent, type TopicContext, topicMachine } from './topic-machine.js'

const eventsIn = ({ znodes: [now = []] }: RecipeWorld): readonly string[] =>
  now.map(({ path }) => path).filter(isEvent)

/**
 * Events are sequential znodes. A subscriber is in the state `following`, and `seen` is the number of its last event. `isOver`
 * marks an ended session. `atLastNumber` is checked when the counter of sequence numbers can run out.
 */
export const topicRecipe: Recipe<TopicContext> = {
  name: 'topic',
  machine: topicMachine,
  calls: {
    PUBLISH: 'publishes an event',
    SUBSCRIBE: 'wants to read the events',
    CLEAN: 'deletes events that every reader has seen',
  },
  invariants: [
    {
      rule: 'TOPIC-30',
      name: 'an event stays until each reader has seen it',
      broken(after: RecipeWorld<TopicContext>, before: RecipeWorld<TopicContext>) {
        const left = new Set(eventsIn(after))
        const gone = eventsIn(before).find((event) => !left.has(event))
        if (gone === undefined) return null
        const reader = clientsIn(after, 'following').find(
          ({ isOver, context }) => !isOver && context.seen < numberOf(gone),
        )
        return reader === undefined
          ? null
          : `a reader has seen the events up to ${reader.context.seen}, and ${gone} is gone`
      },
    },
  ],
  atLastNumber: [
    statement('TOPIC-32', 'a write that succeeds adds an event that readers read', (after, before, step) => {
      if (step.kind !== 'change' || before.clients[step.client]!.value !== 'publishing.writing') return true
      return after.clients[step.client]!.value !== 'idle' || eventsIn(after).length > eventsIn(before).length
    }),
  ],
  goal: {
    rule: 'TOPIC-31',
    name: 'each reader sees the last event',
    holds: (world) => {
      const last = eventsIn(world).at(-1)
      return (
        last === undefined ||
        clientsIn(world, 'following').every(({ isOver, context }) => isOver || context.seen >= numberOf(last))
      )
    },
  },
}
