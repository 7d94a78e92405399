/** Random machines from all of xstate's vocabulary. Most use only what the compiler runs; the others have one more feature. */
import * as fc from 'fast-check'
import * as xstate from 'xstate'

const { and, assign, not, or, stateIn } = xstate

interface Args {
  readonly context: { readonly n: number; readonly trace: string }
  readonly event: { readonly type: string; readonly k?: number; readonly input?: number }
}
type Params = { readonly k: number } | undefined
type Fields = Record<string, unknown>

/** The calls of plain actions, with all that they saw. */
export const calls: string[] = []

const seen = (name: string, { context, event }: Args, params: Params): string =>
  `${name}(${context.n} ${event.type} ${event.k ?? event.input} ${params?.k})`
const sum = ({ context, event }: Args, params: Params): number =>
  context.n + (event.k ?? 0) + (params?.k ?? 0)
const plain = (name: string) => (args: Args, params: Params) => void calls.push(seen(name, args, params))
const assigning = (name: string) =>
  assign(((args: Args, params: Params) => ({
    n: (sum(args, params) + 1) % 5,
    trace: args.context.trace + seen(name, args, params),
  })) as never)
const isEven = (args: Args, params: Params): boolean => sum(args, params) % 2 === 0

function atFour(args: Args, params: Params): boolean {
  if (sum(args, params) === 4) throw new Error('planted')
  return true
}

const actions = {
  count: assigning('count'),
  swap: assign({
    n: ({ context }: Args) => context.trace.length % 5,
    trace: ({ context }: Args) => `${context.n}`,
  } as never),
  reset: assign({ n: 0 } as never),
  ring: plain('ring'),
  knock: plain('knock'),
}

const paths = ['a', 'b', 'c', 'a.x', 'a.y', 'b.x', 'b.y', 'a.x.p', 'a.x.q']
const rarely = <Value>(usual: fc.Arbitrary<Value>, rare: fc.Arbitrary<Value>, times: number) =>
  fc.oneof({ arbitrary: usual, weight: times }, { arbitrary: rare, weight: 1 })
const maybe = <Value>(value: fc.Arbitrary<Value>, times: number) =>
  rarely(fc.constant<Value | undefined>(undefined), value, times)

const params = fc.constantFrom<unknown>(undefined, { k: 1 }, { k: 2 }, ({ context }: Args) => ({
  k: context.n + 1,
}))
const named = (names: readonly string[]) =>
  fc.oneof(fc.constantFrom(...names), fc.record({ type: fc.constantFrom(...names), params }))

function guards(names: readonly string[]): fc.Arbitrary<unknown> {
  const simple = fc.oneof(
    named(names),
    named(names),
    fc.constantFrom<unknown>(isEven, ({ event }: Args) => event.type === 'E'),
    fc.constantFrom<xstate.StateValue>('a', 'b', 'a.x', '#m.b', { a: 'y' }, { a: { x: 'q' } }).map(stateIn),
  )
  const joined = (inner: fc.Arbitrary<unknown>) =>
    fc.oneof(
      inner,
      inner.map((guard) => not(guard as never)),
      fc.array(inner, { maxLength: 3 }).map((list) => and(list as never)),
      fc.array(inner, { maxLength: 3 }).map((list) => or(list as never)),
    )
  return fc.oneof(simple, joined(joined(rarely<unknown>(simple, fc.constant(atFour), 40))))
}

const guard = guards(['isEven', 'isSmall', 'alias', 'aliasOfAlias'])
const action = rarely<unknown>(
  fc.oneof(named(Object.keys(actions)), fc.constantFrom<unknown>(assigning('inline'), plain('inline'))),
  fc.constant(atFour),
  60,
)
const someActions = fc.oneof(action, fc.array(action, { maxLength: 3 }))

/** Targets are numbers, until the machine's states are known. */
const transition = fc.record({
  target: fc.option(fc.nat(40), { nil: undefined, freq: 3 }),
  guard: maybe(guard, 1),
  actions: fc.option(someActions, { nil: undefined, freq: 3 }),
  reenter: maybe(fc.boolean(), 2),
})
const transitions = fc.array(transition, { maxLength: 2 })
const state = fc.record({
  on: fc.dictionary(fc.constantFrom('E', 'F', 'G.H', '*'), transitions, { maxKeys: 3 }),
  always: maybe(
    fc.tuple(transition, guard).map(([each, guard]) => [{ ...each, guard }]),
    7,
  ),
  entry: maybe(someActions, 1),
  exit: maybe(someActions, 1),
  isFinal: rarely(fc.constant(false), fc.constant(true), 15),
  hasInner: fc.boolean(),
  initial: fc.nat(5),
})

const onE = (transition: unknown): Fields => ({ on: { E: transition } })
const child = xstate.fromCallback(() => {})

/** The rest of the vocabulary, as keys of the state `c`, with the name that its refusal must have. */
const others: readonly (readonly [name: string, keys: Fields])[] = [
  ['after', { after: { 10: 'a' } }],
  ['invoke', { invoke: { src: child } }],
  ['onDone', { initial: 'z', states: { z: { type: 'final' } }, onDone: 'a' }],
  ['parallel', { type: 'parallel', states: { y: {}, z: {} } }],
  ['history', { initial: 'z', states: { z: {}, past: { type: 'history' } } }],
  ['history', { initial: 'z', states: { z: {}, past: { history: 'deep' } } }],
  ['route', { route: {} }],
  ['actions', { initial: { target: 'z', actions: 'ring' }, states: { z: {} } }],
  ['atomic', { type: 'atomic', states: { z: {} } }],
  ['G.*', { on: { 'G.*': 'a' } }],
  ['xstate.error', { on: { 'xstate.error.actor.child': 'a' } }],
  ['several targets', onE({ target: ['a', 'b'] })],
  ['whole machine', onE('#m')],
  ['missing', onE({ guard: not('missing') })],
  ['missing', onE({ actions: 'missing' })],
  ['circle', onE({ guard: 'circle' })],
  ['stateIn', onE({ guard: stateIn('#nowhere') })],
  ['raise', { entry: xstate.raise({ type: 'F' }) }],
  ['enqueueActions', { exit: xstate.enqueueActions(() => {}) }],
  ['sendTo', onE({ actions: xstate.sendTo('child', { type: 'F' }) })],
  ['sendTo', onE({ actions: xstate.sendParent({ type: 'F' }) })],
  ['sendTo', onE({ actions: xstate.forwardTo('child') })],
  ['spawnChild', onE({ actions: xstate.spawnChild(child) })],
  ['stopChild', onE({ actions: xstate.stopChild('child') })],
  ['cancel', onE({ actions: xstate.cancel('timer') })],
  ['emit', onE({ actions: xstate.emit({ type: 'F' }) })],
  ['log', onE({ actions: xstate.log('text') })],
]

/** A machine's definition and functions, and the name of its unsupported feature, if it was given one. */
export const anyMachine = fc
  .record({
    states: fc.tuple(state, ...paths.map(() => state)),
    alias: guards(['isEven', 'isSmall']),
    aliasOfAlias: named(['alias', 'isEven']),
    context: fc.constantFrom<unknown>({ n: 1, trace: '' }, ({ input }: Fields) => ({ n: input, trace: '' })),
    other: maybe(fc.constantFrom(...others), 7),
  })
  .map(({ states, alias, aliasOfAlias, context, other }) => {
    const at = (path: string) => states[paths.indexOf(path) + 1]!
    const inner = (path: string): string[] =>
      path === '' || at(path).hasInner ? paths.filter((each) => each.slice(0, -2) === path) : []
    const below = (path: string): string[] => inner(path).flatMap((each) => [each, ...below(each)])
    function config(path: string): Fields {
      const { on, always, entry, exit, isFinal, initial } = at(path)
      const targets = [
        ...below('').map((each) => `#m.${each}`),
        ...inner(path).map((each) => `.${each.at(-1)}`),
        ...(path === '' ? [] : inner(path.slice(0, -2)).map((each) => each.at(-1))),
      ]
      const aimed = (list: (typeof on)['E']) =>
        list.map((each) => ({ ...each, target: targets[(each.target ?? Number.NaN) % targets.length] }))
      const names = inner(path).map((each) => each.at(-1)!)
      const own = {
        on: Object.fromEntries(Object.entries(on).map(([type, list]) => [type, aimed(list)])),
        always: always && aimed(always),
        entry,
        exit,
        tags: ['tag'],
        meta: { rule: 'M-1' },
        title: 'a key that xstate ignores',
      }
      if (path === 'c' && other !== undefined) return other[1]
      if (names.length === 0) return isFinal ? { ...own, type: 'final', output: () => 1 } : own
      const within = inner(path).map((each) => [each.at(-1), config(each)])
      return { ...own, initial: names[initial % names.length], states: Object.fromEntries(within) }
    }
    const isSmall = (args: Args, params: Params): boolean => sum(args, params) < 3
    return {
      config: { ...config(''), id: 'm', context },
      implementations: { actions, guards: { isEven, isSmall, alias, aliasOfAlias, circle: not('circle') } },
      unsupported: other?.[0],
    }
  })
