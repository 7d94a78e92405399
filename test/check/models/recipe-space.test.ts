/** The fast space of recipes has the states, steps and violations of their plain models. */
// runner: computes
import test from 'ava'
import { lockRecipe } from '../../../spec/recipes/lock/lock-recipe.js'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import type { OwnInvariant } from '../../../spec/variants/own-invariants.js'
import { patch } from '../../../spec/variants/patch.js'
import type { AnyModel, Space } from '../../../src/check/model/space.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { spaceOfModel } from '../../../src/check/models/recipes/recipe-space.js'
import { recipeModel } from '../../../src/check/models/recipes/recipe-model.js'
import { canonical } from '../../../src/check/values/canonical.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { variantOf } from './explore-model.js'
import { modelOf, builtInRecipeOf } from './recipe-models.js'
import { inGate, rotate } from '../../support/skips.js'

const few = { clients: 2, lag: 1, calls: 1, ends: 1, losses: 1, abandoned: 0, symmetry: true }

const max = 60

/** The first states as text, in the order in which they are found, and the steps between them by their places. */
function firstStates(space: Space): {
  readonly states: readonly string[]
  readonly steps: readonly string[]
} {
  const places = new Map<string, number>()
  const rows: Int32Array[] = []
  const steps: string[] = []
  const add = (from: number) => () => {
    const state = canonical(space.decode(space.next))
    const to = places.get(state) ?? rows.push(space.next.slice()) - 1
    places.set(state, to)
    steps.push(from < 0 ? `${to}` : `${from} ${canonical(space.action(space.code()))} ${space.fault} ${to}`)
  }
  space.initial(add(-1))
  for (let at = 0; at < Math.min(rows.length, max); at++) {
    space.load(rows[at]!, 0)
    space.expand(add(at))
  }
  return { states: [...places.keys()], steps }
}

const compared: Readonly<Record<string, () => AnyModel>> = {
  ...Object.fromEntries(recipeNames.map((name) => [name, () => modelOf(name, few) as never])),
  'three clients': () => modelOf('semaphore', { ...few, clients: 3, lag: 0, ends: 0, losses: 0 }) as never,
  'abandoned sessions': () => modelOf('membership', { ...few, abandoned: 1 }) as never,
  'clients with names': () => modelOf('lock', { ...few, symmetry: false }) as never,
  'large numbers': () =>
    recipeModel({ ...lockRecipe, znodes: { ...lockRecipe.znodes, '/old-0000000099': null } }, few) as never,
}

for (const [declare, [name, make]] of rotate(test, Object.entries(compared), 3))
  declare(`${name}: the same states and steps as the plain model`, (t) => {
    const fast = firstStates(spaceOfModel(make()))
    const plain = firstStates(modelSpace(make()))
    t.true(fast.states.length > 60, `${fast.states.length}`)
    t.deepEqual(fast.states, plain.states)
    t.deepEqual(fast.steps, plain.steps)
  })

inGate(test)('the same violations, transitions and skipped rules for a variant', async (t) => {
  const mistake = patch({ states: { leaving: { states: { deleting: { on: { LOST: '#lock.idle' } } } } } })
  const nobodyWaits: OwnInvariant = {
    model: 'lock',
    rule: 'OWN-1',
    name: 'nobody waits',
    broken: ({ clients }) => (clients.some(({ value }) => value === 'acquiring.waiting') ? 'one does' : null),
  }
  const variant = { ...variantOf('lock', mistake), replaces: ['LOCK-42'], invariants: [nobodyWaits] }
  const results = [spaceOfModel, modelSpace].map(async (spaceOf) => {
    const model = builtInRecipeOf('lock').make(few, variant)
    const { violations, covered, levels } = await exploreSpace(spaceOf(model as never), {
      request: { model: 'lock', bounds: {} },
      maxViolations: 3,
    })
    return { violations, covered, levels }
  })
  const [fast, plain] = await Promise.all(results)
  t.deepEqual(
    plain!.violations.map(({ violation }) => violation.rule),
    ['OWN-1', 'LOCK-44'],
  )
  t.deepEqual(fast, plain)
})
