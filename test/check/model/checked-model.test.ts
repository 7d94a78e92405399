/** An ordinary JavaScript mistake in a user's model never yields `holds`. */
// runner: large
import { readFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { InputError } from '../../../src/check/model/input-error.js'
import { temporaryFile } from '../../support/folders.js'

/** The verdict with what was found, or the message of a refusal. Any other error fails the test. */
async function run(t: ExecutionContext, source: string, file = 'own.mjs'): Promise<string> {
  const request = { model: temporaryFile(t, file, source), bounds: {} }
  try {
    const { verdict, violations } = await exploreSpace(await spaceOf(request), { request })
    return `${verdict}: ${violations[0]?.violation.found}`
  } catch (error) {
    if (error instanceof InputError) return `refused: ${error.message}`
    throw error
  }
}

/** The line `bab` violates the invariant, and the goal can't be reached once the line begins with `b`. */
const functions = {
  initial: '() => [{ line: [] }]',
  actions: "({ line }) => (line.length < 3 ? ['a', 'b'] : [])",
  next: '({ line }, who) => ({ line: [...line, who] })',
  mayEnd: '({ line }) => line.length === 3',
  tell: '(before, who) => ({ text: who, rules: [] })',
  show: '({ line }) => ({ line })',
  broken: "({ line }) => (line.join('') === 'bab' ? 'b came twice' : null)",
  holds: "({ line }) => line[0] === 'a'",
  isFault: '() => false',
  isDone: "({ line }) => line[0] === 'a'",
  excuse: '() => null',
  lacks: "() => 'b came first'",
}
type Name = keyof typeof functions
const ofGoal: readonly Name[] = ['holds', 'isFault', 'isDone', 'excuse', 'lacks']

function modelWith(changed: Partial<typeof functions>, hasGoal = false): string {
  const all = { ...functions, ...changed }
  const fields = (names: readonly Name[]) => names.map((name) => `${name}: ${all[name]}`).join(', ')
  const checks = hasGoal
    ? `invariants: [], goal: { rule: 'OWN-2', name: 'a is first', ${fields(ofGoal)} }`
    : `invariants: [{ rule: 'OWN-1', name: 'b comes once', ${fields(['broken'])} }]`
  const others = fields(['initial', 'actions', 'next', 'mayEnd', 'tell', 'show'])
  return `export const model = { name: 'line', processes: [], ${others}, ${checks} }`
}

test('without a mistake, both forms of the model are violated', async (t) => {
  t.is(await run(t, modelWith({})), 'violated: b came twice')
  t.is(await run(t, modelWith({}, true)), 'violated: b came first')
})

const mistakes = {
  'is async': (right: string) => `async ${right}`,
  'forgets to return': (right: string) => `(...args) => { (${right})(...args) }`,
  'changes its state': (right: string) =>
    `(...args) => { args.find((each) => each.line).line.push('a'); return (${right})(...args) }`,
  throws: () => "() => { throw new Error('on purpose') }",
  'returns a Date': () => '() => new Date()',
  'is no function': () => '3',
}

/** Here `undefined` counts as false or null, which can only cause a violation. */
const mayReturnNothing: readonly Name[] = ['mayEnd', 'holds', 'isDone', 'excuse']

for (const name of Object.keys(functions) as Name[])
  test(`no mistake in ${name} holds, and each is reported with that name`, async (t) => {
    for (const [mistake, spoil] of Object.entries(mistakes)) {
      const result = await run(t, modelWith({ [name]: spoil(functions[name]) }, ofGoal.includes(name)))
      const isHarmless = mistake === 'forgets to return' && mayReturnNothing.includes(name)
      // `mayEnd` is asked only at the end of a path, where the invariant has failed already.
      const expected = isHarmless || name === 'mayEnd' ? '^(?!holds)' : `^(failed|refused): .*${name}`
      t.regex(result, new RegExp(expected), mistake)
    }
  })

test('a model without an initial state is refused', async (t) => {
  t.regex(await run(t, modelWith({ initial: '() => []' })), /^refused: initial returned an empty array/)
})

for (const source of [
  'Math.random()',
  'Date.now()',
  'new Date()',
  'performance.now()',
  'process.hrtime.bigint()',
  'crypto.randomUUID()',
])
  test(`a function that calls ${source} is refused, even if the result never matters`, async (t) => {
    const next = `({ line }, who) => (line.length > 0 && ${source}, { line: [...line, who] })`
    t.true((await run(t, modelWith({ next }))).startsWith(`failed: next calls ${source},`))
    t.true(
      (await run(t, modelWith({ actions: `() => (${source}, ['a'])` }))).startsWith(
        `failed: actions calls ${source},`,
      ),
    )
  })

test('states that differ only in the order of their keys are both explored', async (t) => {
  for (const [read, write] of [
    ['state', 'added'],
    ['state.inner', '{ inner: added }'],
  ]) {
    const model = {
      initial: `() => [{}].map((added) => (${write}))`,
      actions: `(state) => ['a', 'b'].filter((key) => !(key in ${read}))`,
      next: `(state, key) => [{ ...${read}, [key]: 1 }].map((added) => (${write}))[0]`,
      broken: `(state) => Object.keys(${read}).join() === 'b,a'`,
      mayEnd: '() => true',
      show: '() => ({})',
    }
    t.regex(await run(t, modelWith(model)), /^violated/)
  }
})

test('next may neither keep a secret, nor change its state outside of strict mode', async (t) => {
  const counting = '((calls) => ({ line }, who) => ({ line: [...line, who], calls: calls++ }))(0)'
  t.regex(await run(t, modelWith({ next: counting })), /^failed: .*next returned two different states/)
  const sloppy = "new Function('state', 'who', 'state.line = [...state.line, who]; return state')"
  t.regex(await run(t, modelWith({ next: sloppy })), /^failed: .*next changes its argument/)
})

test('a state may be a Set, or contain Maps and bigints, and an invariant may return a boolean', async (t) => {
  const ofSet = {
    initial: '() => [new Set()]',
    actions: '(seen) => [1n, 2n].filter((each) => !seen.has(each))',
    next: '(seen, item) => new Set(seen).add(item)',
    mayEnd: '() => true',
    tell: '(before, item) => ({ text: String(item) })',
    show: '(seen) => ({ seen })',
  }
  t.regex(await run(t, modelWith({ ...ofSet, broken: "(seen) => [...seen].join() === '2,1'" })), /^violated/)
  t.regex(await run(t, modelWith({ ...ofSet, broken: '(seen) => seen.size > 2' })), /^holds/)
  const adding = { ...ofSet, next: '(seen, item) => seen.add(item)', broken: '() => null' }
  t.regex(await run(t, modelWith(adding)), /^failed: .*next changes its argument \(at own\.mjs:1:/)
  const ofMap = {
    ...ofSet,
    initial: "() => [{ sums: new Map([['a', 0n]]) }]",
    actions: '() => [1n]',
    next: "({ sums }, by) => ({ sums: new Map(sums).set('a', sums.get('a') + by) })",
    broken: "({ sums }) => (sums.get('a') === 3n ? 'three' : null)",
  }
  t.is(await run(t, modelWith(ofMap)), 'violated: three')
})

test("a recipe's conditions must not be async, nor change the world", async (t) => {
  const lock = readFileSync('docs/examples/own-lock.js', 'utf8')
  for (const field of ['always', 'reachable'])
    for (const wrong of ['async () => false', '(world) => world.clients.pop() !== null'])
      t.regex(
        await run(t, `${lock}\nrecipe.${field} = { mine: ${wrong} }`),
        /^(failed|refused): .*"mine" (returned a promise|changes its argument)/,
      )
})
