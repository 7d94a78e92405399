/** Variants of earlier releases load, although their machines have got transitions that they don't know. */
// runner: computes
import test from 'ava'
import type { AnyStateMachine } from 'xstate'
import { followerMachine } from '../../spec/broadcast/follower-machine.js'
import type { LeaderContext, LeaderEvent } from '../../spec/broadcast/leader-context.js'
import { leaderMachine } from '../../spec/broadcast/leader-machine.js'
import { electionMachine } from '../../spec/election/election-machine.js'
import { type ServerContext, type ServerEvent, serverMachine } from '../../spec/ensemble/server-machine.js'
import { named } from '../../spec/notation/named.js'
import { lockMachine } from '../../spec/recipes/lock/lock-machine.js'
import { queueMachine } from '../../spec/recipes/queue/queue-machine.js'
import { serviceMachineOver } from '../../spec/service/service-machine.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { add, patch } from '../../spec/variants/patch.js'
import { provide } from '../../spec/variants/provide.js'
import type { StatePatch, TransitionsPatch } from '../../spec/variants/state-patch.js'
import { defineVariant, varied } from '../../spec/variants/variant.js'

const targetsOf = (machine: AnyStateMachine, state: string, event: string) =>
  machine
    .getStateNodeById(`${machine.id}.${state}`)
    .transitions.get(event)
    ?.map(({ target }) => target?.[0]?.key)

const withoutDetached = (closing = {}) =>
  patch({
    states: {
      detached: null,
      opening: { on: { CREATED: { '#2': null } } },
      attached: { on: { DISCONNECT: 'closing', RENEW: { '#2': null } } },
      closing,
    },
  })(sessionMachine)

test('a removed state takes the optional transitions to it along, unless the variant redirects them', (t) => {
  const machine = withoutDetached({ on: { NEW_LEADER: { target: 'ended' } } })
  t.is(targetsOf(machine, 'attached', 'NEW_LEADER'), undefined)
  t.deepEqual(targetsOf(machine, 'closing', 'NEW_LEADER'), ['ended'])
})

test('optional transitions stay while their target exists', (t) => {
  t.deepEqual(patch({})(lockMachine).config, lockMachine.config)
})

test('any other transition to a removed state is refused', (t) => {
  const message = /'detached' does not exist/
  t.throws(() => patch({ states: { detached: null } })(sessionMachine), { message })
  t.throws(() => withoutDetached({ on: { NEW_LEADER: { actions: 'detach' } } }), { message })
})

test('a variant can add an event that has only optional transitions', (t) => {
  const machine = add({ states: { putting: { on: { REFUSED: 'idle' } } } })(queueMachine)
  t.deepEqual(targetsOf(machine, 'putting', 'REFUSED'), ['idle', 'withdrawing'])
})

test('a variant can add DISK_ERROR to an elected follower, and throttle to the service', (t) => {
  const follower = add({ states: { elected: { on: { DISK_ERROR: 'discovery' } } } })(followerMachine)
  t.deepEqual(targetsOf(follower, 'elected', 'DISK_ERROR'), ['discovery', 'left'])
  t.notThrows(() =>
    add({ states: { servers: { states: { running: { on: { throttle: {} } } } } } })(
      serviceMachineOver({} as never, {} as never),
    ),
  )
})

const patchDiscovery = (states: Record<string, StatePatch | null>) =>
  patch({ states: { discovery: { states } } })(leaderMachine)

test('a patch of OBSERVERINFO reaches its transition, whether it counts that of a promoted observer or not', (t) => {
  const actionsAfter = (OBSERVERINFO: TransitionsPatch) =>
    patchDiscovery({ awaitingLearners: { on: { OBSERVERINFO } } })
      .getStateNodeById('leader.discovery.awaitingLearners')
      .transitions.get('OBSERVERINFO')!
      .flatMap(({ actions }): readonly unknown[] => actions)
  const late = { actions: 'addLateLearner' }
  for (const change of [late, { '#1': late }, { '#2': late }])
    t.deepEqual(actionsAfter(change), ['addLearner', 'addLateLearner'])
  t.deepEqual(actionsAfter({ '#1': late, '#2': {} }), ['addLateLearner', 'addLearner'])
  t.throws(() => actionsAfter({ '#3': late }), { message: /#1, #2/ })
})

test('the transitions for changing members keep no variant from removing a state or adding an event', (t) => {
  const withoutWrite = patch({
    states: {
      elected: { on: { LEAD: { '#1': null } } },
      discovery: {
        states: {
          acceptingEpoch: null,
          awaitingLearners: { on: { FOLLOWERINFO: { '#1': { target: 'awaitingEpochAcks' } } } },
        },
      },
    },
  })(leaderMachine)
  t.deepEqual(targetsOf(withoutWrite, 'discovery.awaitingLearners', 'OBSERVERINFO'), [undefined])
  t.notThrows(() => add({ on: { FOLLOWERINFO: { actions: 'keepLearner' } } })(leaderMachine))
  const looking = {
    initial: 'collecting',
    states: { counting: null, collecting: { on: { RESEND: null } } },
    on: { NOTIFICATION: null },
  }
  t.is(targetsOf(patch({ states: { looking } })(electionMachine), 'looking', 'RECONFIGURED'), undefined)
})

test('refuse has typed replacements and uses for one event or three, and a replacement gets only ACKEPOCH', (t) => {
  const { does } = named<LeaderContext, LeaderEvent>()
  for (const change of [
    provide<typeof leaderMachine>({ actions: { refuse: does<'ACKEPOCH'>((it) => it) } }),
    provide<typeof leaderMachine>({
      actions: { refuse: does<'ACKEPOCH' | 'FOLLOWERINFO' | 'OBSERVERINFO'>((it) => it) },
    }),
    patch<typeof leaderMachine>({ states: { broadcast: { on: { OBSERVERINFO: { actions: 'refuse' } } } } }),
  ])
    t.deepEqual(change(leaderMachine).root.on['FOLLOWERINFO']![0]!.actions, ['refuseNewerMembers'])
})

test('a typed replacement of adoptMembers applies to NEWER_MEMBERS, unless that has its own', (t) => {
  const { does } = named<ServerContext, ServerEvent>()
  const [narrow, wide] = [does<'ELECTED'>((it) => it), does<'ELECTED' | 'NEWER_MEMBERS'>((it) => it)]
  for (const server of [
    provide<typeof serverMachine>({ actions: { adoptMembers: wide } }),
    provide<typeof serverMachine>({ actions: { adoptMembers: narrow, adoptNewerMembers: wide } }),
  ]) {
    const variant = defineVariant({
      id: 'earlier',
      title: 'earlier',
      bounds: {},
      forbidden: [],
      machines: { server },
    })
    t.is<unknown, unknown>(varied(serverMachine, variant).implementations.actions['adoptNewerMembers'], wide)
  }
  const on = { NEWER_MEMBERS: { actions: 'adoptMembers' } } as const
  t.notThrows(() => patch<typeof serverMachine>({ states: { looking: { on } } })(serverMachine))
})
