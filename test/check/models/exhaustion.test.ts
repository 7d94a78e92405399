/** The end of a folder's counter in the models of recipes (TREE-44). */
// runner: computes, large
import test from 'ava'
import { type Answer, isOwn, numberOf } from '../../../spec/recipes/request.js'
import { patch } from '../../../spec/variants/patch.js'
import type { Change } from '../../../spec/variants/variant.js'
import { explore } from './explore-model.js'
import { brokenBy, modelOf } from './recipe-models.js'

const bounds = { exhaustion: true, calls: 1, ends: 1, losses: 1, lag: 0 }

/** The client never notices that the numbers are used up, and counts only lower numbers as ahead of it. */
const unaware: Change = (machine) =>
  machine.provide({
    guards: {
      isUnordered: () => false,
      isAmongFirst: ({ event }: { event: Answer }) =>
        event.type === 'CHILDREN' && countLower(event.children) < 2,
    },
  })

const countLower = (children: readonly string[]): number =>
  children.filter((path) => numberOf(path) < numberOf(children.find(isOwn)!)).length

const trustingDone = (state: string): Change =>
  patch({ states: { [state]: { states: { writing: { on: { DONE: { '#1': null } } } } } } })

const recipes = [
  ['lock', 'LOCK-48', unaware],
  ['semaphore', 'SEMAPHORE-30', unaware],
  ['barrier', 'BARRIER-32', unaware],
  ['queue', 'QUEUE-31', trustingDone('putting')],
  ['topic', 'TOPIC-32', trustingDone('publishing')],
] as const

for (const [name, rule, ignoring] of recipes)
  test(`${rule}: ${name} holds when the numbers run out, unless clients ignore that`, async (t) => {
    t.is((await explore(modelOf(name, bounds))).verdict, 'holds')
    t.is(await brokenBy(name, rule, ignoring, bounds), rule)
  })
