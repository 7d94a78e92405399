/**
 * The concurrent part of the checker's model `service`: all interleavings of a few queued requests, lost connections and
 * expiries. Time passes only for silent clients, whose sessions then expire.
 */
import type { Service } from '../../../../spec/service/service-state.js'
import { openAcl } from '../../../../spec/vocabulary/index.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import type { StepDescription } from '../../model/model.js'
import { byKey } from '../../values/canonical.js'
import {
  isOpen,
  formatAction,
  formatLetter,
  tracedEvent,
  attempts,
  eventsOf,
  type ServiceAction,
} from './service-actions.js'
import { container, node } from './client-requests.js'
import { allWatched, inOrder } from './guarantees.js'
import { decode } from './decode-service.js'
import { encode, watchedBy, type ClientState } from './encode-service.js'
import {
  encodeAdded,
  kept,
  now as start,
  sessionOf,
  viewOf,
  type PlainConnection,
  type PlainNode,
  type ServiceState,
  type ServiceView,
  nodesOf,
} from './plain-state.js'
import { formatService, messagesOf } from './format-service.js'
import { followWatches } from './client-watches.js'
import type { CheckedService } from './checked-service.js'
import type { ServiceTransition } from './taken.js'
import type { StepViolation } from '../statements.js'

interface Bounds {
  readonly sessions: number
  readonly requests: number
  readonly symmetry: boolean
}

/** The outcome of an action before clients are sorted; null if the spec doesn't allow it. */
interface Outcome {
  readonly state: ServiceState
  readonly taken: readonly ServiceTransition[]
  readonly rules: readonly string[]
}

const nodeOf = (path: string, owner: PlainNode['owner']): PlainNode => ({
  path,
  owner,
  version: 0,
  cversion: 0,
  mzxid: 0,
})

const unwritten = { data: null, acl: openAcl, aversion: 0 }

/** Two writes have created the first znodes. */
const firstHistory: Pick<ServiceView, 'zxid' | 'details'> = {
  zxid: 2,
  details: {
    '/': { ...unwritten, data: [], stamps: [0, 0, 2, 0, 0] },
    [node]: { ...unwritten, stamps: [1, 1, 1, start - 2, start - 2] },
    [container]: { ...unwritten, stamps: [2, 2, 2, start - 1, start - 1] },
  },
}

/**
 * A state has three forms: compact for the checker (`ServiceState`), parsed (`viewOf`), and the spec's `Service` (`decode`). An
 * action runs on the last one, and is encoded again. `left` is the remaining budget of requests.
 * @param keepsDetails whether states have the zxids, times, data and ACLs of znodes
 */
export function queueRuns(
  checked: CheckedService,
  { sessions, requests, symmetry }: Bounds,
  keepsDetails: boolean,
) {
  const sorted = (state: ServiceState): ServiceState => rename(state, canonicalPlaces(state))
  const settle = (state: ServiceState): ServiceState => (symmetry ? sorted(state) : state)
  const clients = Array.from({ length: sessions }, () => ({
    session: 'none' as const,
    seen: 0,
    connections: [],
    watches: [],
  }))
  const nodes = [nodeOf(node, 0), nodeOf(container, 'container')]
  const first = kept({
    nodes,
    zxid: 0,
    clients,
    left: requests,
    broken: [],
    ...encodeAdded(checked.variables),
    ...(keepsDetails && firstHistory),
  })
  /** `actions` must run each action to see whether it is enabled. This caches the outcomes for `next`. */
  let known: { readonly from: ServiceState; readonly outcomes: Map<ServiceAction, Outcome> } | null = null
  const outcomeOf = (state: ServiceState, action: ServiceAction): Outcome => {
    const found = known?.from === state ? known.outcomes.get(action) : undefined
    if (found !== undefined) return found
    const view = viewOf(state)
    const outcome = tryAction(checked, state, view, action, decode(view))
    if (outcome === null) throw new Error(`${formatAction(view, action)}: no rule allows it`)
    return outcome
  }

  return {
    first,
    sorted,
    isFirst: (state: ServiceState) => state.zxid === first.zxid && state.broken.length === 0,
    actions(
      state: ServiceState,
      isWanted: (view: ServiceView, action: ServiceAction) => boolean,
    ): readonly ServiceAction[] {
      if (state.broken.length > 0) return []
      const view = viewOf(state)
      const before = decode(view)
      const outcomes = new Map<ServiceAction, Outcome>()
      for (const action of attempts(view)) {
        const outcome = isWanted(view, action) ? tryAction(checked, state, view, action, before) : null
        if (outcome !== null) outcomes.set(action, outcome)
      }
      known = { from: state, outcomes }
      return [...outcomes.keys()]
    },
    next: (state: ServiceState, action: ServiceAction) => settle(outcomeOf(state, action).state),
    mayEnd: (state: ServiceState) =>
      state.broken.length > 0 ||
      viewOf(state).clients.every(
        ({ session, connections }) => session === 'over' && connections.length === 0,
      ),
    hasNoSession: (state: ServiceState) =>
      viewOf(state).clients.every(({ session }) => session === 'none' || session === 'over'),
    /** Whether `served` sessions have ended, `asked` requests are answered, and a write has taken effect. */
    isDone(state: ServiceState, served: number, asked: number): boolean {
      const { left, clients, nodes } = viewOf(state)
      const isAnswered = clients.every(({ connections }) =>
        connections.every(({ waiting }) => waiting.length === 0),
      )
      const isChanged = nodes.some(({ path, version }) => path === node && version > 0)
      const over = clients.filter(({ session }) => session === 'over').length
      return requests - left >= asked && isAnswered && (isChanged || requests === 0) && over >= served
    },
    tell(before: ServiceState, action: ServiceAction): StepDescription {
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
    view(state: ServiceState) {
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
    show: (state: ServiceState) => formatService(viewOf(state)),
  }
}

/** Takes an action's events one by one, validates each, and keeps what clients know. */
function tryAction(
  checked: CheckedService,
  from: ServiceState,
  state: ServiceView,
  action: ServiceAction,
  decoded: Service<Watches>,
): Outcome | null {
  let before = action.kind === 'giveUp' && action.isSilent ? decode(state, action.client) : decoded
  let states: readonly ClientState[] = state.clients.map(({ session, watches }) => ({
    started: session !== 'none',
    served: 0,
    watches,
  }))
  const taken: ServiceTransition[] = []
  const rules = new Set<string>()
  const broken: StepViolation[] = []
  for (const event of eventsOf(state, action)) {
    if (event.type === 'request' && !isOpen(before, event.connection) && taken.length > 0) break
    const now = checked.step(before, event)
    if (now === null) return null
    const { after } = now
    taken.push(now)
    after.rules.forEach((rule) => rules.add(rule))
    broken.push(...now.broken)
    states = states.map((each, client) => advance(each, now, client, broken))
    before = after as Service<Watches>
  }
  broken.push(...unwatched(before, states))
  const left = state.left - (action.kind === 'request' ? 1 : 0)
  return {
    state: { ...encode(before, states, left, from, taken[0]!.before as Service<Watches>), broken },
    taken,
    rules: [...rules],
  }
}

/** What a client knows after a step; adds what it finds broken. */
function advance(
  state: ClientState,
  transition: ServiceTransition,
  client: number,
  violations: StepViolation[],
): ClientState {
  const { before, after } = transition
  const id = sessionOf(client)
  const isOwn = (connection: number) =>
    (after.connections.get(connection) ?? before.connections.get(connection))?.session === id
  const followed = followWatches(state.watches, transition, isOwn)
  violations.push(...followed.complaints)
  const started = state.started || after.sessions.has(id)
  return { started, served: servedBy(state.served, transition, isOwn, violations), watches: followed.watches }
}

/** Updates the highest xid served for a client. Reports a request with a lower xid that still takes effect as a write. */
function servedBy(
  served: number,
  { before, event, after }: ServiceTransition,
  isOwn: (connection: number) => boolean,
  violations: StepViolation[],
): number {
  if (event.type !== 'serve' || !isOwn(event.connection)) return served
  const { xid, request } = before.connections.get(event.connection)!.waiting[0]!
  if (request.op === 'setWatches') return served
  if (xid < served && after.zxid !== before.zxid)
    violations.push({
      ...inOrder,
      found: `connection ${event.connection}'s request came before one that has taken effect already`,
    })
  return Math.max(served, xid)
}

/** Checks that the service has exactly the watches that each client expects, or none while its setWatches is still queued. */
function unwatched(service: Service<Watches>, states: readonly ClientState[]): readonly StepViolation[] {
  const violations: StepViolation[] = []
  for (const { id, life, session, waiting } of service.connections.values()) {
    if (life !== 'open') continue
    const isNew = waiting.some(({ request }) => request.op === 'setWatches')
    const { watches } = states[Number(session) - 1]!
    const expected = isNew ? [] : watches.map(({ path }) => path)
    const watched = watchedBy(service.watches.data, id)
    if (watched.join() !== expected.join())
      violations.push({
        ...allWatched,
        found: `connection ${id} watches ${expected.join(' ') || 'nothing'}, and the service watches ${watched.join(' ') || 'nothing'} for it`,
      })
  }
  return violations
}

// Clients are interchangeable, so states that differ only in their names are one: the one with sorted clients.

const hasVariables = (state: ServiceView): boolean =>
  'added' in state ||
  state.clients.some((client) => 'added' in client || client.connections.some((each) => 'added' in each))

/** The old places of the clients, in their new order. */
function canonicalPlaces(state: ServiceState): readonly number[] {
  // A variant's variables may contain the ids of sessions, in unknown places.
  if (hasVariables(viewOf(state))) return state.clients.map((_, at) => at)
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
