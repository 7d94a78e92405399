/** The model `service`: number of states, symmetry, and detected mistakes. */
// runner: computes, large
import test from 'ava'
import { assign } from 'xstate'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { serveWrite } from '../../../spec/service/serve-requests.js'
import { expire, type On } from '../../../spec/service/serve-sessions.js'
import { serviceMachine, standardSubmodels } from '../../../spec/service/standard-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import { add, patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import { type Change } from '../../../spec/variants/variant.js'
import { isComparison } from '../../../src/check/model/model.js'
import { service, type ServiceModel } from '../../../src/check/models/service-model.js'
import { attempts, eventsOf } from '../../../src/check/models/service/service-actions.js'
import { decode } from '../../../src/check/models/service/decode-service.js'
import { type ServiceState, viewOf } from '../../../src/check/models/service/plain-state.js'
import { steady, steadyByXstate } from '../../../src/core/machine/compile-steady.js'
import { explore, firstBroken, variantOf } from './explore-model.js'
import { rotate } from '../../support/skips.js'

const submodels = standardSubmodels as Submodels<unknown>

test('the names of clients make no difference to the verdict, only to the count', async (t) => {
  const bounds = { sessions: 2, requests: 1, scenes: false }
  const reduced = await explore(service({ ...bounds, symmetry: true }))
  const whole = await explore(service({ ...bounds, symmetry: false }))
  for (const { verdict, exhausted } of [reduced, whole]) {
    t.is(verdict, 'holds')
    t.true(exhausted)
  }
  t.is(reduced.distinct, 841)
  t.is(whole.distinct, 1649)
})

/** Only the runs with queues, which continue after a difference from the spec. `service-scenes.test.ts` has the rest. */
function inQueues(...given: Parameters<typeof service>): ServiceModel {
  const model = service(...given)
  delete model.unreduced
  return {
    ...model,
    actions: (state) => model.actions(state).filter(({ kind }) => kind !== 'setUp'),
    next(state, action) {
      const after = model.next(state, action)
      return { ...after, broken: after.broken.filter((each) => !isComparison(each)) }
    },
  }
}

/** An action of the machine, with what a mistake makes of its outcome. */
const mistaken = <T extends ServiceEvent['type']>(
  action: (service: Service, event: On<T>, submodels: Submodels<unknown>) => Service,
  mistake: (before: Service, after: Service, event: On<T>) => Partial<Service>,
) =>
  assign(({ context, event }: { context: Service; event: ServiceEvent }) => {
    const after = action(context, event as On<T>, submodels)
    return { ...after, ...mistake(context, after, event as On<T>) }
  })

const guard = (name: string, holds: (service: Service, event: ServiceEvent) => boolean): Change =>
  provide({
    guards: {
      [name]: ({ context, event }: { context: Service; event: ServiceEvent }) => holds(context, event),
    },
  })
const action = (name: string, does: unknown): Change =>
  provide({ actions: { [name]: does } } as Parameters<typeof provide>[0])

const mistakes: readonly {
  readonly name: string
  readonly change: Change
  readonly broken: readonly [rule: string, name: string, steps: number]
}[] = [
  {
    name: 'a session can be renewed after it was given up',
    change: guard(
      'canRenew',
      ({ sessions }, event) =>
        event.type === 'connect' &&
        sessions.get(event.request.sessionId)?.passwd.join() === event.request.passwd.join(),
    ),
    broken: ['SERVICE-51', 'a session that is about to end is not renewed', 3],
  },
  {
    name: 'a session is given up at any time',
    change: guard(
      'isOverdue',
      ({ sessions }, event) => event.type === 'giveUp' && sessions.has(event.session),
    ),
    broken: ['SERVICE-56', 'no session is given up that was heard of within its timeout', 2],
  },
  {
    name: 'a reply comes before the notifications of its write',
    change: action(
      'serveWrite',
      mistaken<'serve'>(serveWrite, (_, { outputs }) => ({ outputs: outputs.toReversed() })),
    ),
    broken: ['SERVICE-42', 'notifications of a write come before its reply', 5],
  },
  {
    name: 'a watch stays when it has fired',
    change: action(
      'serveWrite',
      mistaken<'serve'>(serveWrite, ({ watches }) => ({ watches })),
    ),
    broken: ['SERVICE-47', 'the service watches what its clients wait for', 5],
  },
  {
    name: 'a change is told to nobody',
    change: action(
      'serveWrite',
      mistaken<'serve'>(serveWrite, (_, { outputs }) => ({
        outputs: outputs.filter(({ type }) => type !== 'notification'),
      })),
    ),
    broken: ['SERVICE-47', 'the service watches what its clients wait for', 5],
  },
  {
    name: 'an expired session leaves its ephemerals behind',
    change: action(
      'expire',
      mistaken<'expire'>(expire, ({ tree }) => ({ tree })),
    ),
    broken: ['SERVICE-59', 'what belongs to a session exists only while it does', 5],
  },
  {
    name: 'a failed write takes no zxid',
    change: action(
      'serveWrite',
      mistaken<'serve'>(serveWrite, ({ tree, zxid }, after) => (after.tree === tree ? { zxid } : {})),
    ),
    broken: ['SERVICE-24', 'no client has seen what has not happened', 5],
  },
  {
    name: 'what earlier connections waited for is served after what was sent later',
    change: action(
      'serveWrite',
      mistaken<'serve'>(serveWrite, (before, after, { connection }) => ({
        connections: new Map(before.connections).set(connection, after.connections.get(connection)!),
      })),
    ),
    broken: ['SERVICE-23', 'the writes of a session take effect in the order in which they were sent', 6],
  },
]

for (const [declare, { name, change, broken }] of rotate(test, mistakes, 3)) {
  declare(`${broken[0]} is found broken when ${name}`, async (t) => {
    const model = inQueues({ sessions: 1, requests: 2 }, variantOf('service', change))
    t.deepEqual(await firstBroken(model), broken)
  })
}

test("a change of the tree's machine changes the service", async (t) => {
  const withChildren = variantOf('tree', provide({ guards: { hasNoChildren: () => true } }))
  const broken = await firstBroken(inQueues({ sessions: 1, requests: 2 }, withChildren))
  t.is(broken[0], 'SERVICE-21')
})

for (const [machine, guards, rule] of [
  ['session', { isOverdue: () => true }, 'SERVICE-56'],
  ['session', { passwordIsRight: () => true }, 'SESSION-41'],
] as const) {
  test(`a change of ${Object.keys(guards).join()} in the machine ${machine} changes the service`, async (t) => {
    const { violations } = await explore(
      inQueues({ sessions: 1, requests: 2 }, variantOf(machine, provide({ guards }))),
    )
    t.is(violations[0]?.violation.rule, rule)
  })
}

test('the unchanged machines of all subsystems give the service its own states', async (t) => {
  const bounds = { sessions: 1, requests: 1 }
  const same: Change = (machine) => machine
  const variant = {
    ...variantOf('tree', same),
    machines: { tree: same, acl: same, session: same, watcher: same },
  }
  const { violations, distinct } = await explore(inQueues(bounds, variant))
  t.deepEqual([violations, distinct], [[], (await explore(inQueues(bounds))).distinct])
})

test('a mistake is found with symmetry and without, after as many steps', async (t) => {
  const { change, broken } = mistakes.find(({ broken: [rule] }) => rule === 'SERVICE-51')!
  for (const symmetry of [true, false])
    t.deepEqual(await firstBroken(inQueues({ requests: 1, symmetry }, variantOf('service', change))), broken)
})

test('SERVICE-56: every session can end, and one that was given up and never expires is found', async (t) => {
  const bounds = { sessions: 1, requests: 1 }
  t.is((await explore(inQueues(bounds))).verdict, 'holds')
  const never = variantOf('service', provide({ guards: { isGivenUp: () => false } }))
  const { violations } = await explore(inQueues(bounds, never))
  t.is(violations[0]?.violation.kind, 'goal')
  t.is(violations[0]?.violation.rule, 'SERVICE-56')
  t.is(violations[0]?.steps.length, 2)
})

for (const [what, change] of [
  ['serves nobody', patch({ states: { requests: { states: { serving: { on: { serve: null } } } } } })],
  ['opens no session', action('createSession', assign({}))],
] as const)
  test(`SERVICE-56: a service that ${what} never reaches its goal`, async (t) => {
    t.is((await firstBroken(inQueues({ requests: 1 }, variantOf('service', change))))[0], 'SERVICE-56')
  })

test('the step that is compiled is that of xstate', (t) => {
  const [compiled, slow] = [steady(serviceMachine), steadyByXstate(serviceMachine)]
  const model = inQueues({ sessions: 2, requests: 2 })
  let level = model.initial()
  for (let depth = 0; depth < 5; depth++) {
    const next = new Map<string, (typeof level)[number]>()
    for (const state of level.slice(0, 40)) {
      const view = viewOf(state as ServiceState)
      for (const each of attempts(view)) {
        const before = decode(view)
        const event = eventsOf(view, each)[0]!
        t.deepEqual(compiled(before, event), slow(before, event))
      }
      for (const each of model.actions(state)) {
        const after = model.next(state, each)
        next.set(JSON.stringify(after), after)
      }
    }
    level = [...next.values()]
  }
})

test('a variant that brings a state is stepped by xstate', async (t) => {
  const change = add({ states: { time: { states: { stopped: {} } } } })
  const result = await explore(inQueues({ sessions: 1, requests: 1 }, variantOf('service', change)))
  t.is(result.verdict, 'holds')
  t.is(result.distinct, (await explore(inQueues({ sessions: 1, requests: 1 }))).distinct)
})
