/** Pictures of recipes: each recipe has them, new ones too. */
// runner: computes
import test from 'ava'
import type { RecipeStep } from '../../../spec/recipes/recipe-world.js'
import type { RecipePicture } from '../../../src/check/model/recipe-picture.js'
import { builtInRecipes } from '../../../src/check/models/recipes/built-in-recipes.js'
import { Random } from '../../../src/base/random/random.js'

const modelOf = (name: string) => {
  const { bounds, make } = builtInRecipes.find((each) => each.name === name)!
  const usual = Object.entries(bounds).map(([bound, { default: value }]) => [bound, value])
  return make({ ...Object.fromEntries(usual), calls: 0, abandoned: 2 }).forReaders!()
}

/** The picture after some steps. */
function pictured(name: string, ...steps: readonly RecipeStep[]): RecipePicture {
  const model = modelOf(name)
  const [first] = model.initial()
  let state = first!
  let picture = model.picture!(state)
  for (const action of steps) {
    const after = model.next(state, action)
    picture = model.picture!(after, { before: state, action })
    state = after
  }
  return picture
}

for (const { name } of builtInRecipes)
  test(`${name}: every step has a picture, and znodes keep their names`, (t) => {
    const model = modelOf(name)
    const random = new Random(7)
    let [state] = model.initial()
    const names = new Map<string, string>()
    for (let step = 0; step < 400; step++) {
      const actions = model.actions(state!)
      if (actions.length === 0) break
      const action = actions[random.below(actions.length)]!
      const before = state!
      state = model.next(before, action)
      const picture = model.picture!(state, { before, action })
      const { text } = model.tell(before, action, state)
      t.notRegex(JSON.stringify(picture) + text, /\{(me|other|before)\}|\d{10}/)
      const { request = null, answer = null } = picture.exchange ?? {}
      t.is(
        /lost|doesn't know/.test(text),
        [request, answer].some((each) => each?.isLost === true),
      )
      const now = picture.znodes.filter(({ isGone }) => !isGone)
      t.is(now.length, state.znodes[0]!.length)
      state.znodes[0]!.forEach(({ created, path, isFormer, client }, at) => {
        const key = `${created} ${path} ${isFormer} ${client}`
        t.is(names.get(key) ?? now[at]!.path, now[at]!.path)
        names.set(key, now[at]!.path)
      })
    }
    t.true(names.size > 0)
  })

const client1 = { client: 0 }
const gotten: readonly RecipeStep[] = [
  { kind: 'call', ...client1, call: 'ACQUIRE' },
  { kind: 'change', ...client1, fate: 'done' },
  { kind: 'read', ...client1, lag: 0 },
]

test('a client is shown with its place, its request and its variables', (t) => {
  const [waiting] = pictured('lock', ...gotten.slice(0, 1)).clients
  t.is(waiting!.state, 'acquiring.creating')
  t.is(waiting!.asks, 'create /lock/client 1-lock-')
  const [holder] = pictured('lock', ...gotten).clients
  t.deepEqual(holder!.variables, {
    own: '/lock/client 1-lock-1',
    ahead: '',
    isReader: 'false',
    isTrying: 'false',
  })
})

test('znodes that a server that is behind still shows are marked, and those that it lacks', (t) => {
  const [, created] = pictured('lock', ...gotten).znodes
  t.deepEqual(created!.older, [{ clients: ['client 2'], data: null }])
  const { clients, znodes, exchange } = pictured('lock', ...gotten, { kind: 'expire', ...client1 })
  t.true(clients[0]!.isOver)
  t.true(znodes[1]!.isGone)
  t.deepEqual(znodes[1]!.older, [{ clients: ['client 2'], data: '' }])
  t.deepEqual(exchange!.answer, { text: 'the session has ended', isLost: true })
})

test('a write through a lost lock is refused', (t) => {
  const { exchange } = pictured(
    'lock',
    ...gotten,
    { kind: 'expire', ...client1 },
    { kind: 'write', ...client1 },
  )
  t.is(exchange!.request!.text, 'check /lock/client 1-lock-1, set /report = 1')
  t.is(exchange!.answer!.text, 'refused')
})
