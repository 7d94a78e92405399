/** The end of a folder's counter in the models of recipes (TREE-44). */
// runner: computes, large
import test from 'ava'
import { type Answer, isOwn, numberOf } from '../../../spec/recipes/request.js'
import { patch } from '../../../spec/variants/patch.js'
import type { Change } from '../../../spec/variants/variant.js'
import { explore } from './explore-system.js'
import { brokenBy, modelOf } from './recipe-models.js'

const bounds = { exhaustion: true, calls: 1, ends: 1, losses: 1, lag: 0 }

/** A guard that decides on the children alone. */
const deciding =
  (guard: string, decide: (children: readonly string[]) => boolean): Change =>
  (machine) =>
    machine.provide({
      guards: {
        [guard]: ({ event }: { event: Answer }) => event.type === 'CHILDREN' && decide(event.children),
      },
    })

const countLower = (children: readonly string[]): number =>
  children.filter((path) => numberOf(path) < numberOf(children.find(isOwn)!)).length

const trustingDone = (state: string): Change =>
  patch({ states: { [state]: { states: { writing: { on: { DONE: { guard: null } } } } } } })

const recipes = [
  ['lock', 'LOCK-48', deciding('isFirst', (children) => countLower(children) === 0)],
  ['semaphore', 'SEMAPHORE-30', deciding('isAmongFirst', (children) => countLower(children) < 2)],
  ['barrier', 'BARRIER-32', deciding('isOrdered', () => true)],
  ['queue', 'QUEUE-31', trustingDone('putting')],
  ['topic', 'TOPIC-32', trustingDone('publishing')],
] as const

for (const [name, rule, ignoring] of recipes)
  test(`${rule}: ${name} holds when the numbers run out, unless clients ignore that`, async (t) => {
    t.is((await explore(modelOf(name, bounds))).verdict, 'holds')
    t.is(await brokenBy(name, rule, ignoring, bounds), rule)
  })
