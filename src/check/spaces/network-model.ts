/**
 * The reference semantics of a `Network` (processes, channels, and an environment called the world), as an unoptimized `Model`.
 * The checker replays and describes counterexamples with it. Tests compare the fast `network-space.ts` with it.
 */
import { joinWords } from '../../base/text/join-words.js'
import { findFalseGuards } from '../coverage/false-guards.js'
import { excuseFor } from '../coverage/exemptions.js'
import { canonical, worldActionName, kindOf } from '../values/canonical.js'
import type { Invariant, Model, StepDescription, ToldMessage, TracedEvent } from '../model/model.js'
import { channelName, formatPart } from '../model/changes.js'
import type { ShownPart, ShownState } from '../model/shown.js'
import type { Network, NetworkAction, NetworkState, Step, WorldStep } from '../model/network.js'
import { NetworkStepper } from './network-stepper.js'
import { isHeldBack } from './timer-limit.js'

interface Outcome<Local, Message, World> {
  readonly state: NetworkState<Local, Message, World>
  readonly description: StepDescription
}

/** The plain model of a network. Its `next` throws a RangeError for an action that the state doesn't allow. */
export function networkModel<Local, Event, Message, World, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
): Model<NetworkState<Local, Message, World>, NetworkAction<Event>> {
  type State = NetworkState<Local, Message, World>
  type Action = NetworkAction<Event>

  let latest:
    | { readonly state: State; readonly steps: ReadonlyMap<string, WorldStep<Event, World>> }
    | undefined

  /** The steps of the world by name, cached, since they are needed several times for each state. */
  function worldSteps(state: State): ReadonlyMap<string, WorldStep<Event, World>> {
    if (latest?.state !== state) {
      const steps = network.worldSteps(state.world, viewsOf(state))
      latest = { state, steps: new Map(steps.map((step) => [canonical(step.action), step])) }
    }
    return latest.steps
  }

  function viewsOf({ locals }: State): View[] {
    return locals.map((local, process) => network.view(process, local))
  }

  function arriving(state: State, from: number, to: number, lane: number): Event | null {
    const [head] = state.channels[lane]?.[from]?.[to] ?? []
    if (head === undefined) return null
    return head === null ? network.closed(from) : network.arrival(from, lane, head)
  }

  /** The state after an action, with its description; null if the action is not allowed. */
  function perform(state: State, action: Action): Outcome<Local, Message, World> | null {
    if (action.kind === 'world') return performWorld(state, action.action)
    if (action.kind === 'lose') return performLoss(state, action)
    const process = action.kind === 'local' ? action.process : action.to
    const event =
      action.kind === 'local' ? action.event : arriving(state, action.from, action.to, action.lane)
    const before = state.locals[process]
    if (event === null || before === undefined) return null
    const step = network.step(process, before, event)
    if (step === null || (network.isTimer?.(event) && mustWait(state, process, step))) return null
    const stepper = new NetworkStepper(network, state)
    if (action.kind === 'deliver') stepper.arrive(action.from, action.to, action.lane)
    stepper.step(process, step)
    return { state: stepper.state(), description: tellStep(process, before, event, step, stepper.messages) }
  }

  function mustWait({ channels }: State, process: number, { sends }: Step<Local, Message, Note>): boolean {
    const sent = sends.map(({ to, message }) => ({ to, message: canonical(message) }))
    return isHeldBack(process, sent, network.processes.length, (from, to) =>
      channels[0]![from]![to]!.map((message) => canonical(message)),
    )
  }

  function performLoss(
    state: State,
    { from, to }: Extract<Action, { readonly kind: 'lose' }>,
  ): Outcome<Local, Message, World> | null {
    if (!endsLater(state.channels[0]?.[from]?.[to] ?? [])) return null
    const stepper = new NetworkStepper(network, state)
    stepper.loseBeforeEnd(from, to)
    const [sender, receiver] = [network.processes[from], network.processes[to]]
    const text = `what ${sender} sent last is lost with its connection to ${receiver}`
    const rules = network.lossRule === undefined ? [] : [network.lossRule]
    return { state: stepper.state(), description: { text, rules, messages: stepper.messages } }
  }

  function tellStep(
    process: number,
    before: Local,
    event: Event,
    step: Step<Local, Message, Note>,
    messages: readonly ToldMessage[],
  ): StepDescription {
    const description = network.tell(process, before, event, step)
    return { process, ...description, messages: [...messages, ...(description.messages ?? [])] }
  }

  function performWorld(state: State, name: unknown): Outcome<Local, Message, World> | null {
    const found = worldSteps(state).get(canonical(name))
    if (found === undefined) return null
    const stepper = new NetworkStepper(network, state)
    stepper.world(found)
    const rules = new Set(found.rules)
    const messages: ToldMessage[] = []
    for (const { process, event } of found.events) {
      const before = stepper.local(process)
      const step = network.step(process, before, event)
      if (step === null) return null
      // Only the network can describe messages that travel in the world instead of in channels.
      messages.push(...(network.tell(process, before, event, step).messages ?? []))
      stepper.step(process, step)
      for (const rule of step.rules) rules.add(rule)
    }
    // The step is attributed to a process only if it doesn't affect several.
    const [only, more] = [...found.crashed, ...found.events.map(({ process }) => process)]
    const process = only !== undefined && (more === undefined || more === only) ? { process: only } : {}
    const description = {
      text: found.text,
      rules: [...rules],
      ...process,
      messages: [...stepper.messages, ...messages],
    }
    return { state: stepper.state(), description }
  }

  function actionsOf(state: State): Action[] {
    const own = state.locals.flatMap((local, process) =>
      network.events(process, local).map((event): Action => ({ kind: 'local', process, event })),
    )
    const world = [...worldSteps(state).values()].map(({ action }): Action => ({ kind: 'world', action }))
    return [...own, ...arrivals(state).map(deliveryOf), ...lossesIn(state), ...world].filter(
      (action) => perform(state, action) !== null,
    )
  }

  /** The channels that can deliver. A process that waits for its disk receives nothing. */
  function arrivals(state: State) {
    return channelsIn(state).filter(({ from, to, lane }) => {
      if (network.isBusy?.(to, state.locals[to]!, lane)) return false
      return lane !== network.mail?.lane || network.reaches(state.world, from, to)
    })
  }

  /** An action as an event of an exported trace. */
  function tracedEvent(state: State, action: Action): TracedEvent {
    switch (action.kind) {
      case 'local':
        return { name: kindOf(action.event, 'step'), process: action.process, ...fieldsOf(action.event) }
      case 'deliver': {
        const { from, to, lane } = action
        return { name: 'deliver', from, to, lane, message: state.channels[lane]?.[from]?.[to]?.[0] ?? null }
      }
      case 'lose':
        return { name: 'lose', from: action.from, to: action.to }
      case 'world': {
        const events = worldSteps(state).get(canonical(action.action))?.events ?? []
        return { name: worldActionName(action.action, 'step'), ...fieldsOf(action.action), events }
      }
    }
  }

  /** Whether a path to the goal must avoid a step: a fault, or a repair while the system must work without it (`endures`). */
  function isFault(state: State, name: unknown): boolean {
    const step = worldSteps(state).get(canonical(name))
    if (step?.isRepair === true) return network.goal?.endures?.(state.world, viewsOf(state)) ?? false
    return step?.isFault ?? false
  }

  const refusals: Invariant<State> = {
    rule: network.refusalRule ?? '',
    name: 'every message that arrives is handled by a rule',
    broken(state) {
      const refused = arrivals(state).find((channel) => perform(state, deliveryOf(channel)) === null)
      if (refused === undefined) return null
      const { from, to, content } = refused
      const [message = null] = content
      const what = message === null ? 'the end of the connection' : network.tellMessage(message)
      const [sender, receiver] = [network.processes[from], network.processes[to]]
      const guards = findFalseGuards(() => perform(state, deliveryOf(refused)))
      const cause =
        guards.length === 0
          ? ''
          : `, because ${joinWords(guards)} ${guards.length === 1 ? 'is' : 'are'} false`
      return `${receiver} has no rule for ${what} from ${sender} (${formatPart(network.show(to, state.locals[to]!))})${cause}`
    },
  }

  const { goal, stages, describeOpening, replaced = [] } = network
  const { lacks, isDone } = goal ?? {}
  return {
    name: network.name,
    processes: network.processes,
    ...(network.coverage && { coverage: network.coverage }),
    initial: () => [initialState(network)],
    actions: actionsOf,
    next(state, action) {
      const outcome = perform(state, action)
      if (outcome === null) throw new RangeError(`the state does not allow ${canonical(action)}`)
      return outcome.state
    },
    invariants: [...allInvariants(network), refusals].filter(({ rule }) => !replaced.includes(rule)),
    replaced,
    mayEnd: (state) => network.mayEnd?.(state.world, viewsOf(state)) ?? false,
    ...(goal === undefined
      ? {}
      : {
          goal: {
            rule: goal.rule,
            name: goal.name,
            holds: (state: State) => goal.ofAll?.holds(state) ?? goal.holds(state.world, viewsOf(state)),
            excuse: (state: State) =>
              excuseFor(
                goal.ofAll?.from(state) !== false,
                goal.excuse?.(state.world, viewsOf(state)) ?? null,
              ),
            ...(goal.isFailover && {
              isFailover: (state: State) => goal.isFailover!(state.world, viewsOf(state)),
            }),
            ...(lacks && { lacks: (state: State) => lacks(state.world, viewsOf(state)) }),
            ...(isDone && { isDone: (state: State) => isDone(state.world, viewsOf(state)) }),
            isFault: (action: Action, state: State) =>
              action.kind === 'lose' || (action.kind === 'world' && isFault(state, action.action)),
          },
        }),
    tell(before, action) {
      const description = perform(before, action)?.description ?? { text: canonical(action), rules: [] }
      return { ...description, event: tracedEvent(before, action) }
    },
    show: (state) => formatNetwork(network, state),
    ...(stages === undefined
      ? {}
      : {
          vocabulary: {
            stages: { ...stages, deliver: 'opening' as const, lose: 'story' as const },
            nameOf: nameOfAction,
            ...(describeOpening && {
              describeOpening: ({ locals, world }: State) => describeOpening(locals, world),
            }),
          },
        }),
  }
}

/** The name of an action. A user may have typed the action, so any field may be missing. */
function nameOfAction(action: NetworkAction<unknown>): string {
  if (action.kind === 'local') return kindOf(action.event, JSON.stringify(action))
  return action.kind === 'world'
    ? worldActionName(action.action, 'step')
    : kindOf(action, JSON.stringify(action))
}

/** A value's fields without its discriminator. */
function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return {}
  return Object.fromEntries(Object.entries(value).filter(([name]) => !['type', 'kind', 'do'].includes(name)))
}

function initialState<Local, Event, Message, World, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
): NetworkState<Local, Message, World> {
  const each = <T>(make: () => T, count = network.processes.length) => Array.from({ length: count }, make)
  return { ...network.initial(), channels: each(() => each(() => each((): Message[] => [])), network.lanes) }
}

/** Whether a channel has messages ahead of a connection's end, which is queued as null. */
const endsLater = (content: readonly unknown[]): boolean => content.includes(null) && content[0] !== null

/** The actions that lose such messages. Only lane 0 (the first set of channels) has connections. */
const lossesIn = (state: NetworkState<unknown, unknown, unknown>) =>
  channelsIn(state)
    .filter(({ lane, content }) => lane === 0 && endsLater(content))
    .map(({ from, to }) => ({ kind: 'lose' as const, from, to }))

/** The delivery of a channel's oldest message. */
const deliveryOf = ({ from, to, lane }: Record<'from' | 'to' | 'lane', number>) =>
  ({ kind: 'deliver', from, to, lane }) as const

/** The channels that are not empty. */
function channelsIn<Message>({ channels }: NetworkState<unknown, Message, unknown>) {
  return channels.flatMap((senders, lane) =>
    senders.flatMap((receivers, from) =>
      receivers.flatMap((content, to) => (content.length === 0 ? [] : [{ from, to, lane, content }])),
    ),
  )
}

function formatNetwork<Local, Event, Message, World, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
  { locals, world, channels }: NetworkState<Local, Message, World>,
): ShownState {
  const { processes } = network
  const shown: Record<string, ShownPart> = {}
  locals.forEach((local, process) => (shown[processes[process]!] = network.show(process, local)))
  Object.assign(shown, network.showWorld(world))
  for (const { from, to, content } of channelsIn({ locals, world, channels })) {
    const name = channelName(processes[from]!, processes[to]!)
    const texts = content.map((message) => (message === null ? 'end' : network.tellMessage(message)))
    // All lanes are shown as one list.
    shown[name] = [...((shown[name] as readonly string[] | undefined) ?? []), ...texts]
  }
  return shown
}

/**
 * A network's invariants, as invariants of whole states.
 * Checks each invariant for every process or pair. The first violation is reported.
 */
function allInvariants<Local, Event, Message, World, Note, View>({
  invariants,
  view,
}: Network<Local, Event, Message, World, Note, View>): Invariant<NetworkState<Local, Message, World>>[] {
  type State = NetworkState<Local, Message, World>
  const whole = <Subject>(
    kind: readonly Invariant<Subject>[],
    subjects: (state: State) => Subject[],
  ): Invariant<State>[] =>
    kind.map((invariant) => ({
      rule: invariant.rule,
      name: invariant.name,
      broken: (state) => firstBroken(invariant, subjects(state)),
    }))
  return [
    ...whole(invariants.world, ({ world }) => [world]),
    ...whole(invariants.each, ({ locals }) => locals.map((local, process) => ({ process, local }))),
    ...whole(invariants.pair, ({ locals }) => pairsOf(locals)),
    ...whole(invariants.known, ({ locals, world }) =>
      locals.map((local, process) => ({ process, local, world })),
    ),
    ...whole(invariants.views, ({ locals, world }) => [
      { views: locals.map((local, process) => view(process, local)), world },
    ]),
    ...whole(invariants.all, (state) => [state]),
  ]
}

function firstBroken<Subject>(invariant: Invariant<Subject>, subjects: readonly Subject[]): string | null {
  for (const subject of subjects) {
    const found = invariant.broken(subject)
    if (found !== null) return found
  }
  return null
}

function pairsOf<Local>(locals: readonly Local[]) {
  return locals.flatMap((second, b) => locals.slice(0, b).map((first, a) => ({ a, b, first, second })))
}
