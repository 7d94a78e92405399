/**
 * The starting states of `--model answers --lagging`. A client sends the last server a write, a sync or nothing. Another client
 * then writes at the leader. All servers take their steps, but the last one reads no packet. These requests count towards no bound.
 */
import type { AnsweringEvent, AnsweringServer } from '../../../spec/answers/answering-server.js'
import type { Kind } from '../../../spec/answers/answers-machine.js'
import type { AnswersWorld, AskAction } from '../../../spec/answers/answers-world.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { isTimer } from '../../../spec/ensemble/timers.js'
import type { Network, NetworkState, WorldStep } from '../model/network.js'
import { networkModel } from '../spaces/network-model.js'
import { canonical } from '../values/canonical.js'

/** The environment, with the number of requests that are still allowed. */
type CountingWorld = AnswersWorld & { readonly left: { readonly requests: number } }
type State<World> = NetworkState<AnsweringServer, Packet, World>
type Answers<World, Note, View, Event = AnsweringEvent> = Network<
  AnsweringServer,
  Event,
  Packet,
  World,
  Note,
  View
>

/** Gives a server its starting state, and sends its packets that are under way. */
export interface LagEvent {
  readonly type: 'LAG'
  readonly local: AnsweringServer
  readonly sends: readonly { readonly to: number; readonly lane: 0; readonly message: Packet }[]
}

/** Far more steps than a write takes. A variant's servers may never come to rest. */
const maxSteps = 200
const rules = ['ANSWERS-10']

export function withLaggingLearner<World extends CountingWorld, Note, View>(
  network: Answers<World, Note, View>,
): Answers<World, Note, View, AnsweringEvent | LagEvent> {
  const learner = network.processes.length
  const leader = network.initial().locals.findIndex(({ server }) => server.life === 'leading') + 1
  const describe = (kind: Kind | null): string =>
    `${kind === null ? '' : `client 1 has sent ${network.processes.at(-1)} ${kind} 1; `}server ${leader} has proposed a client's write; ${network.processes.at(-1)} has read no packet yet`
  // They are computed as steps, so that a variant's error is reported like any other.
  let starts: readonly WorldStep<LagEvent, World>[] | undefined
  const findStarts = () =>
    ([null, 'write', 'sync'] as const).flatMap((kind) => {
      const first = kind === null ? [] : [{ server: learner, kind }]
      const state = runRequests(network, [...first, { server: leader, kind: 'write' }])
      return state === undefined
        ? []
        : [{ ...stepTo(state), action: { do: 'lag', kind }, text: describe(kind) }]
    })
  return {
    ...network,
    worldSteps: (world, views) =>
      world.requests === 0 && (starts ??= findStarts()).length > 0
        ? starts
        : network.worldSteps(world, views),
    step: (process, local, event) =>
      event.type === 'LAG'
        ? { local: event.local, sends: event.sends, closes: [], notes: [], rules }
        : network.step(process, local, event),
    tell: (process, before, event, step) =>
      event.type === 'LAG'
        ? { text: `${network.processes[process]} serves`, rules, process }
        : network.tell(process, before, event, step),
    stages: { ...network.stages, lag: 'story' },
  }
}

/** Sends each request from a new client, and lets the servers come to rest. Undefined if one of them can't be sent. */
function runRequests<World extends CountingWorld, Note, View>(
  network: Answers<World, Note, View>,
  requests: readonly Pick<AskAction, 'server' | 'kind'>[],
): State<World> | undefined {
  const model = networkModel(network)
  const learner = network.processes.length - 1
  let state = [...model.initial()][0]!
  const { left } = state.world
  state = { ...state, world: { ...state.world, left: { ...left, requests: requests.length } } }
  for (const [at, request] of requests.entries()) {
    const ask = { kind: 'world', action: { do: 'ask', client: at + 1, ...request } } as const
    if (!model.actions(state).some((action) => canonical(action) === canonical(ask))) return undefined
    state = model.next(state, ask)
    for (let steps = 0; steps < maxSteps; steps++) {
      const action = model
        .actions(state)
        .find((each) =>
          each.kind === 'local' ? !isTimer(each.event) : each.kind === 'deliver' && each.to !== learner,
        )
      if (action === undefined) break
      state = model.next(state, action)
    }
  }
  // The end of a connection can't be sent as a packet.
  return state.channels.flat(3).includes(null) ? undefined : { ...state, world: { ...state.world, left } }
}

function stepTo<World>({
  locals,
  channels,
  world,
}: State<World>): Omit<WorldStep<LagEvent, World>, 'action' | 'text'> {
  const events = locals.map((local, process) => {
    const sends = channels[0]![process]!.flatMap((packets, to) =>
      packets.map((message) => ({ to, lane: 0 as const, message: message! })),
    )
    return { process, event: { type: 'LAG' as const, local, sends } }
  })
  return { world, events, crashed: [], cut: [], isFault: false, rules }
}
