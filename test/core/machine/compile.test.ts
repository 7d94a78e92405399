/** The compiled step is xstate's own: on every reachable pair, on random machines, on random walks. */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import * as fc from 'fast-check'
import {
  Actor,
  assign,
  createActor,
  createMachine,
  initialTransition,
  setup,
  transition,
  type AnyStateMachine,
} from 'xstate'
import { electionMachine } from '../../../src/core/election/election-machine.js'
import type { ElectionOptions } from '../../../src/core/election/election-options.js'
import { ElectionTimes } from '../../../src/core/election/election-times.js'
import { VoterState } from '../../../src/core/election/voting.js'
import { compile, CompileError, stepWatch, type WatchedStep } from '../../../src/core/machine/compile.js'
import { rulesOf, transitionWatch } from '../../../src/core/machine/structure.js'
import { letters, pathOf, randomMachines, actionText } from '../../support/random-machines.js'
import { inGate } from '../../support/skips.js'

interface Context {
  flags: Record<string, boolean>
  ran: string[]
}

const machines = randomMachines({ always: false })
const guards = Object.fromEntries(
  letters.map((name) => [name, ({ context }: { context: Context }) => context.flags[name] ?? false]),
)
const actions = Object.fromEntries(
  letters.map((name) => [
    name,
    ({ context }: { context: Context }, params: unknown) => {
      context.ran.push(actionText(name, params))
    },
  ]),
)
const machineSetup = setup({ types: {} as { context: Context; events: { type: string } }, guards, actions })

function namesOf(actions: readonly { type: string; params?: unknown }[]): string[] {
  return actions.map(({ type, params }) => actionText(type, params))
}

const inputs = fc.array(
  fc.record({
    type: fc.constantFrom('E', 'F', 'G'),
    flags: fc.record({ a: fc.boolean(), b: fc.boolean(), c: fc.boolean(), d: fc.boolean() }),
  }),
  { minLength: 1, maxLength: 25 },
)

inGate(test)(
  "a compiled step equals xstate's transition: states and actions, in order, on random machines and walks",
  async (t) => {
    await fc.assert(
      fc.property(machines, inputs, (definition, walk) => {
        const context: Context = { flags: {}, ran: [] }
        const machine = machineSetup.createMachine({ ...definition, context } as Parameters<
          typeof machineSetup.createMachine
        >[0]) as AnyStateMachine
        const compiled = compile(machine)
        let [snapshot, first] = initialTransition(machine)
        let state = compiled.start(context, { type: 'xstate.init' })
        assert.deepEqual(context.ran, namesOf(first))
        for (const { type, flags } of walk) {
          context.flags = flags
          context.ran = []
          snapshot.context.flags = flags
          if (compiled.isFinal(state)) {
            assert.equal(compiled.can(state, context, { type }), false)
            assert.equal(compiled.step(state, context, { type }), state)
            return // A stopped actor ignores events; the pure transition wouldn't.
          }
          const could = compiled.can(state, context, { type })
          assert.deepEqual(context.ran, [])
          ;[snapshot, first] = transition(machine, snapshot, { type })
          context.ran = []
          state = compiled.step(state, context, { type })
          assert.equal(compiled.stateName(state), pathOf(snapshot.value))
          assert.deepEqual(context.ran, namesOf(first))
          assert.equal(compiled.isFinal(state), snapshot.status === 'done')
          if (context.ran.length > 0) assert.ok(could)
        }
      }),
      { numRuns: 300 },
    )
    t.pass()
  },
)

/** `always` transitions use up fuel, which only other transitions refill. So the guards depend on what the actions have changed. */
const fuelled = {
  guards: {
    ...guards,
    fuelled: ({ context }: { context: Fuelled }, { by }: { by: string }) =>
      context.fuel > 0 && context.flags[by] === true,
  },
  actions: {
    ...actions,
    burn: ({ context }: { context: Fuelled }) => void context.ran.push(`burn ${context.fuel--}`),
    fill: ({ context }: { context: Fuelled }) => void (context.fuel = 3),
  },
}
type Fuelled = Context & { fuel: number }

inGate(test)(
  'with `always` and mutable contexts, the tables and xstate’s actors take the same steps',
  async (t) => {
    let eventless = 0
    const property = fc.property(randomMachines({ always: true }), inputs, (definition, walk) => {
      const machine: AnyStateMachine = createMachine(definition as never, fuelled as never)
      const [tables, actors] = (['tables', 'xstate'] as const).map((engine) => {
        const compiled = compile(machine, engine)
        const context = { flags: {}, ran: [] as string[], fuel: 2 }
        const steps: WatchedStep[] = []
        stepWatch.listener = (step) => steps.push(step)
        let state = compiled.initial
        for (const { type, flags } of walk)
          state = compiled.step(state, Object.assign(context, { flags }), { type })
        stepWatch.listener = undefined
        const taken = steps.flatMap(({ transitions }) => transitions)
        eventless += taken.filter(({ eventType }) => eventType === '').length
        return [
          context.ran,
          steps.map(({ to }) => to),
          taken.map(({ source, eventType }) => source.id + eventType),
        ]
      })
      assert.deepEqual(tables, actors)
    })
    await fc.assert(property, { numRuns: 150 })
    t.true(eventless > 0)
  },
)

test('`always` transitions follow the start, and an endless loop of them is an error', (t) => {
  const build = (states: object) =>
    compile(createMachine({ id: 'm', initial: 's', states } as never) as AnyStateMachine)
  const settled = build({ s: { always: 't' }, t: {} })
  t.is(settled.stateName(settled.start({}, { type: 'E' })), 't')
  const endless = build({ s: { on: { E: 't' } }, t: { always: 'u' }, u: { always: 't' } })
  t.throws(() => endless.step(endless.initial, {}, { type: 'E' }), { message: /m: `always` goes round/ })
})

test('only the engine `xstate` runs actions inside an actor, and it passes on their errors', (t) => {
  const seen: unknown[] = []
  const machine = setup({
    actions: {
      look: ({ self }) => void seen.push(self instanceof Actor),
      fail: () => assert.fail('planted'),
    },
  }).createMachine({
    initial: 's',
    states: { s: { on: { E: { actions: 'look' }, F: { actions: 'fail' } } } },
  })
  for (const engine of ['tables', 'xstate'] as const) {
    const compiled = compile(machine, engine)
    compiled.step(compiled.initial, {}, { type: 'E' })
    t.throws(() => compiled.step(compiled.initial, {}, { type: 'F' }), { message: 'planted' })
  }
  t.deepEqual(seen, [false, true])
})

test('the server’s election machine runs in `createActor`, with its owner as the input', (t) => {
  const sent: bigint[] = []
  const voters = new Set([1n, 2n, 3n])
  const options: ElectionOptions = {
    sid: 1n,
    voters,
    isObserver: false,
    isJoining: false,
    hasObservers: false,
    isQuorum: ({ size }) => size > 1,
    isActive: () => true,
    canLead: () => true,
    configText: '',
  }
  const input = new VoterState(options, (to) => void sent.push(to), new ElectionTimes())
  const actor = createActor(electionMachine, { input }).start()
  actor.send({ type: 'LOOK', history: { zxid: 0n, peerEpoch: 0n } })
  t.deepEqual(actor.getSnapshot().value, { looking: 'collecting' })
  t.deepEqual(sent, [2n, 3n])
  const vote = { leader: 3n, zxid: 0n, peerEpoch: 0n }
  actor.send({ type: 'NOTIFICATION', heard: { from: 3n, state: 'LOOKING', vote, round: 1n } })
  actor.send({ type: 'SETTLE' })
  t.is(actor.getSnapshot().value, 'following')
  t.is(actor.getSnapshot().context.owner.vote?.leader, 3n)
})

const door = setup({
  types: {} as {
    context: { opened: number }
    events: { type: 'open' } | { type: 'close' } | { type: 'lock'; key: number }
  },
  guards: { fits: ({ event }) => event.type === 'lock' && event.key === 7 },
  actions: {
    count: ({ context }) => {
      context.opened++
    },
  },
}).createMachine({
  id: 'door',
  context: { opened: 0 },
  initial: 'closed',
  states: {
    closed: {
      on: {
        open: { target: 'open', actions: 'count', meta: { rule: 'DOOR-1' } },
        lock: { guard: 'fits', target: 'locked' },
      },
    },
    open: { on: { close: 'closed' } },
    locked: {},
  },
})

test('actions change the context in place, and unknown events change nothing', (t) => {
  const compiled = compile(door)
  const context = { opened: 0 }
  let state = compiled.start(context, { type: 'close' })
  t.is(compiled.stateName(state), 'closed')
  state = compiled.step(state, context, { type: 'close' })
  t.is(compiled.stateName(state), 'closed')
  state = compiled.step(state, context, { type: 'open' })
  t.is(compiled.stateName(state), 'open')
  t.is(context.opened, 1)
  state = compiled.step(state, context, { type: 'close' })
  t.false(compiled.can(state, context, { type: 'lock', key: 6 }))
  t.true(compiled.can(state, context, { type: 'lock', key: 7 }))
  t.is(compiled.step(state, context, { type: 'lock', key: 7 }), compiled.stateOf('locked'))
})

test('an observer sees each transition with its rule', (t) => {
  const compiled = compile(door)
  const seen: unknown[] = []
  transitionWatch.observer = ({ source, eventType, meta }) =>
    seen.push([source.key, eventType, rulesOf(meta)])
  compiled.step(compiled.initial, { opened: 0 }, { type: 'open' })
  transitionWatch.observer = undefined
  compiled.step(compiled.initial, { opened: 0 }, { type: 'open' })
  t.deepEqual(seen, [['closed', 'open', ['DOOR-1']]])
})

test('an unsupported feature is rejected by name and place', (t) => {
  const refused = (config: object, pattern: RegExp) => {
    const machine = setup({
      types: {} as { context: { n: number } },
      actions: { set: assign({ n: 1 }) },
    }).createMachine({ id: 'm', context: { n: 0 }, initial: 's', ...config })
    const error = t.throws(() => compile(machine as AnyStateMachine), { instanceOf: CompileError })
    t.regex(error.message, pattern)
  }
  refused({ states: { s: { after: { 10: 't' } }, t: {} } }, /m\.s: `after`.*time is an input/)
  refused({ states: { s: { type: 'parallel', states: { a: {}, b: {} } } } }, /m\.s: parallel/)
  refused({ states: { s: { on: { E: { actions: 'set' } } } } }, /m\.s: action set is one of xstate's own/)
  refused({ states: { s: { on: { E: '#m' } } } }, /m\.s: a transition on E targets the whole machine/)
  refused({ states: { s: { on: { 'E.*': {} } } } }, /partial wildcards/)
})
