/**
 * The model `service`: a few clients with a session each send a few kinds of requests to the spec's machine. Time passes only
 * for silent clients, whose sessions then expire. A step that violates a rule records it in the state, which then has no
 * successors.
 */
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Watches } from '../../../spec/watcher/watcher-model.js'
import { type BoundOptions, type BoundValues, clientSymmetry, withDefaults } from '../model/model-options.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredSteady } from '../coverage/covered-steps.js'
import type { Model } from '../model/model.js'
import { canonical, byKey } from '../values/canonical.js'
import {
  isOpen,
  formatAction,
  formatLetter,
  tracedEvent,
  attempts,
  eventsOf,
  type ServiceAction,
} from './service/service-actions.js'
import { variedService } from '../variants/service/varied-service.js'
import { container, node } from './service/client-requests.js'
import { brokenGuarantees, statements, allWatched, inOrder } from './service/guarantees.js'
import { decode } from './service/decode-service.js'
import { encode, watchedBy, type Known } from './service/encode-service.js'
import {
  kept,
  sessionOf,
  viewOf,
  type PlainConnection,
  type PlainNode,
  type ServiceState,
  type ServiceView,
  nodesOf,
} from './service/plain-state.js'
import { formatService, messagesOf } from './service/format-service.js'
import { followWatches, type Taken } from './service/client-watches.js'
import { rulesOf, type Broken, brokenOf } from './statements.js'

export const serviceBounds = {
  sessions: { default: 2, min: 1, about: 'client sessions' },
  requests: { default: 2, about: 'requests from all sessions together' },
  symmetry: clientSymmetry,
} satisfies BoundOptions

type Spec = (before: Service, event: ServiceEvent) => Service | null

/** The outcome of an action before clients are sorted; null if the spec doesn't allow it. */
interface Outcome {
  readonly state: ServiceState
  readonly taken: readonly Taken[]
  readonly rules: readonly string[]
}

const nodeOf = (path: string, owner: PlainNode['owner']): PlainNode => ({
  path,
  owner,
  version: 0,
  cversion: 0,
  mzxid: 0,
})

/** The model within bounds, with the spec's machine or a variant's. */
export function service(
  bounds: Partial<BoundValues<typeof serviceBounds>> = {},
  variant?: Variant,
): Model<ServiceState, ServiceAction> {
  const { sessions, requests, symmetry } = withDefaults(serviceBounds, bounds)
  const coverage = new Coverage()
  const spec: Spec = coveredSteady(variedService(variant, { coverage }).machine, variant, coverage)
  const settle = (state: ServiceState): ServiceState =>
    symmetry ? rename(state, canonicalPlaces(state)) : state
  const clients = Array.from({ length: sessions }, () => ({
    session: 'none' as const,
    seen: 0,
    connections: [],
    watches: [],
  }))
  const start = (nodes: readonly PlainNode[]): ServiceState =>
    settle(kept({ nodes, zxid: 0, clients, left: requests, broken: [] }))
  /** The outcomes of the last `actions`, for `next`. */
  let known: { readonly from: ServiceState; readonly outcomes: Map<ServiceAction, Outcome> } | null = null
  const outcomeOf = (state: ServiceState, action: ServiceAction): Outcome => {
    const found = known?.from === state ? known.outcomes.get(action) : undefined
    if (found !== undefined) return found
    const view = viewOf(state)
    const outcome = tryAction(spec, state, view, action, decode(view))
    if (outcome === null) throw new Error(`${formatAction(view, action)}: no rule allows it`)
    return outcome
  }

  return {
    name: 'service',
    coverage,
    processes: [...clients.map((_, at) => `client ${at + 1}`), 'service'],
    initial: () => [start([nodeOf(node, 0), nodeOf(container, 'container')])],
    actions(state) {
      if (state.broken.length > 0) return []
      const view = viewOf(state)
      const before = decode(view)
      const outcomes = new Map<ServiceAction, Outcome>()
      for (const action of attempts(view)) {
        const outcome = tryAction(spec, state, view, action, before)
        if (outcome !== null) outcomes.set(action, outcome)
      }
      known = { from: state, outcomes }
      return [...outcomes.keys()]
    },
    next: (state, action) => settle(outcomeOf(state, action).state),
    ...(symmetry
      ? {
          unreduced: () => ({
            bounds: { symmetry: false },
            model: service({ sessions, requests, symmetry: false }, variant),
            key: (state) =>
              canonical({ ...rename(state, canonicalPlaces(state)), broken: rulesOf(state.broken) }),
          }),
        }
      : {}),
    invariants: statements.map(brokenOf),
    mayEnd: (state) =>
      state.broken.length > 0 ||
      viewOf(state).clients.every(
        ({ session, connections }) => session === 'over' && connections.length === 0,
      ),
    goal: {
      rule: 'SERVICE-56',
      name: 'every session can end',
      holds: (state) =>
        viewOf(state).clients.every(({ session }) => session === 'none' || session === 'over'),
      // Each client has had its session, nothing is left to ask, and what was asked has shown.
      isDone(state) {
        const { left, clients, nodes } = viewOf(state)
        const isAnswered = clients.every(({ connections }) =>
          connections.every(({ waiting }) => waiting.length === 0),
        )
        const isChanged = nodes.some(({ path, version }) => path === node && version > 0)
        return (
          left === 0 &&
          isAnswered &&
          (isChanged || requests === 0) &&
          clients.every(({ session }) => session === 'over')
        )
      },
      isFault: () => false,
    },
    tell(before, action) {
      const { state, taken, rules } = outcomeOf(before, action)
      const places = symmetry ? canonicalPlaces(state) : []
      const moved = places.flatMap((from, to) => (from === to ? [] : [`${from + 1} is called ${to + 1}`]))
      const messages = messagesOf(taken, sessions)
      const text = [formatAction(viewOf(before), action), ...messages.texts].join('; ')
      return {
        text: moved.length === 0 ? text : `${text} (from here on client ${moved.join(', ')})`,
        rules,
        process: action.kind === 'connect' || action.kind === 'request' ? action.client : sessions,
        messages: messages.messages,
        event: tracedEvent(action),
      }
    },
    view(state) {
      const { nodes, zxid, clients } = viewOf(state)
      const asWritten = (connection: PlainConnection) => ({
        ...connection,
        waiting: connection.waiting.map(({ letter, ...waiting }) => {
          return { ...waiting, request: formatLetter(letter) }
        }),
      })
      return {
        nodes,
        zxid,
        clients: clients.map((each) => ({ ...each, connections: each.connections.map(asWritten) })),
      }
    },
    show: (state) => formatService(viewOf(state)),
  }
}

/** Takes an action's events one by one, judges each, and keeps what clients know. */
function tryAction(
  spec: Spec,
  from: ServiceState,
  state: ServiceView,
  action: ServiceAction,
  decoded: Service<Watches>,
): Outcome | null {
  let before = action.kind === 'giveUp' && action.isSilent ? decode(state, action.client) : decoded
  let known: readonly Known[] = state.clients.map(({ session, watches }) => ({
    started: session !== 'none',
    served: 0,
    watches,
  }))
  const taken: Taken[] = []
  const rules = new Set<string>()
  const broken: Broken[] = []
  for (const event of eventsOf(state, action)) {
    if (event.type === 'request' && !isOpen(before, event.connection) && taken.length > 0) break
    const after = spec(before, event)
    if (after === null) return null
    const now: Taken = { before, event, after }
    taken.push(now)
    after.rules.forEach((rule) => rules.add(rule))
    broken.push(...brokenGuarantees(now))
    known = known.map((each, client) => advance(each, now, client, broken))
    before = after as Service<Watches>
  }
  broken.push(...unwatched(before, known))
  const left = state.left - (action.kind === 'request' ? 1 : 0)
  return {
    state: { ...encode(before, known, left, from, taken[0]!.before as Service<Watches>), broken },
    taken,
    rules: [...rules],
  }
}

/** What a client knows after a step; adds what it finds broken. */
function advance(known: Known, taken: Taken, client: number, broken: Broken[]): Known {
  const { before, after } = taken
  const id = sessionOf(client)
  const isOwn = (connection: number) =>
    (after.connections.get(connection) ?? before.connections.get(connection))?.session === id
  const followed = followWatches(known.watches, taken, isOwn)
  broken.push(...followed.complaints)
  const started = known.started || after.sessions.has(id)
  return { started, served: servedBy(known.served, taken, isOwn, broken), watches: followed.watches }
}

/** The last request of a client that was served; an earlier one that takes a zxid after it is out of order. */
function servedBy(
  served: number,
  { before, event, after }: Taken,
  isOwn: (connection: number) => boolean,
  broken: Broken[],
): number {
  if (event.type !== 'serve' || !isOwn(event.connection)) return served
  const { xid, request } = before.connections.get(event.connection)!.waiting[0]!
  if (request.op === 'setWatches') return served
  if (xid < served && after.zxid !== before.zxid)
    broken.push({
      ...inOrder,
      found: `connection ${event.connection}'s request came before one that has taken effect already`,
    })
  return Math.max(served, xid)
}

/** Where the service's watches are not what its clients wait for: all that they do, once setWatches is answered. */
function unwatched(service: Service<Watches>, known: readonly Known[]): readonly Broken[] {
  const broken: Broken[] = []
  for (const { id, life, session, waiting } of service.connections.values()) {
    if (life !== 'open') continue
    const isNew = waiting.some(({ request }) => request.op === 'setWatches')
    const { watches } = known[Number(session) - 1]!
    const expected = isNew ? [] : watches.map(({ path }) => path)
    const watched = watchedBy(service.watches.data, id)
    if (watched.join() !== expected.join())
      broken.push({
        ...allWatched,
        found: `connection ${id} watches ${expected.join(' ') || 'nothing'}, and the service watches ${watched.join(' ') || 'nothing'} for it`,
      })
  }
  return broken
}

// Clients are interchangeable, so states that differ only in their names are one: the one with sorted clients.

/** The old places of the clients, in their new order. */
function canonicalPlaces(state: ServiceState): readonly number[] {
  const nodes = nodesOf(state)
  const keyed = state.clients.map((client, at) => {
    const owned = nodes.filter(({ owner }) => owner === at + 1).map(({ path }) => path)
    return { at, key: owned.length === 0 ? client : `${client} ${owned.join(' ')}` }
  })
  return keyed.sort(byKey).map(({ at }) => at)
}

/** The state with reordered clients. */
function rename(state: ServiceState, places: readonly number[]): ServiceState {
  if (places.every((from, to) => from === to)) return state
  return {
    ...state,
    clients: places.map((from) => state.clients[from]!),
    nodes: JSON.stringify(
      nodesOf(state).map((node) =>
        typeof node.owner === 'number' && node.owner > 0
          ? { ...node, owner: places.indexOf(node.owner - 1) + 1 }
          : node,
      ),
    ),
  }
}
