/**
 * Paths through the watcher machine, as actions of clients: the shortest path to each state, followed by each event. The client
 * `a` watches `/p`, and `b` writes.
 */
import { getShortestPaths } from 'xstate/graph'
import { AddWatchMode, ErrorCode, WatcherType } from '../../../spec/vocabulary/index.js'
import type { Modes } from '../../../spec/watcher/watch-tables.js'
import { type WatcherEvents, watchTablesMachine } from '../../../spec/watcher/watch-tables-machine.js'
import { type Action, disconnect, send } from '../support/lockstep.js'

interface WatcherPath {
  /** The actions that lead to the state `modes`. */
  readonly approach: readonly Action[]
  readonly modes: Modes
  /** One more event, and then writes whose notifications show the state after it. */
  readonly rest: readonly Action[]
}

/** An event, with the actions that cause it. */
type CausedEvent = WatcherEvents & { readonly actions: readonly Action[] }

const byA = (event: WatcherEvents, ...asked: string[]): CausedEvent => ({
  ...event,
  actions: [send('a', ...asked)],
})
const byB = (event: WatcherEvents, ...writes: string[]): CausedEvent => ({
  ...event,
  actions: [send('b', ...writes)],
})

/** WATCHER-42: shows the order of a write's two changes. */
const withParentWatched = (event: CausedEvent): CausedEvent => ({
  ...event,
  actions: [send('a', 'getChildren / watch'), ...event.actions],
})

/** The two handshakes take the first zxids. The znode's data changes at 4, and its children last change at 5. */
const createZnode = send('b', 'create /p', 'setData /p', 'multi create /p/x; delete /p/x')
const zxids = { mzxid: 4n, pzxid: 5n }

/** The events that leave the tree as it is. */
function requests(isPresent: boolean): CausedEvent[] {
  const err = isPresent ? ErrorCode.Ok : ErrorCode.NoNode
  const node = isPresent ? zxids : undefined
  const entry = (type: 'SET_DATA' | 'SET_EXIST' | 'SET_CHILD', list: string, relativeZxid: bigint) =>
    byA({ type, relativeZxid, node }, `setWatches since=${relativeZxid} ${list}=/p`)
  return [
    byA({ type: 'EXISTS', err }, 'exists /p watch'),
    byA({ type: 'GET_DATA', err }, 'getData /p watch'),
    byA({ type: 'GET_CHILDREN', err }, 'getChildren /p watch'),
    ...Object.entries(AddWatchMode).map(([name, mode]) =>
      byA({ type: 'ADD_WATCH', mode }, `addWatch /p mode=${name}`),
    ),
    ...Object.values(WatcherType).map((kind) =>
      byA({ type: 'REMOVE_WATCHES', kind }, `removeWatches /p type=${kind}`),
    ),
    entry('SET_DATA', 'data', zxids.mzxid),
    entry('SET_EXIST', 'exist', 0n),
    entry('SET_CHILD', 'child', zxids.pzxid),
    ...(isPresent
      ? [entry('SET_DATA', 'data', zxids.mzxid - 1n), entry('SET_CHILD', 'child', zxids.pzxid - 1n)]
      : []),
    byA({ type: 'SET_PERSISTENT' }, 'setWatches2 persistent=/p'),
    byA({ type: 'SET_RECURSIVE' }, 'setWatches2 recursive=/p'),
  ]
}

function changes(isPresent: boolean): CausedEvent[] {
  if (!isPresent) return [withParentWatched(byB({ type: 'CREATED', at: 'here' }, 'create /p'))]
  return [
    byB({ type: 'DATA_CHANGED', at: 'here' }, 'setData /p'),
    withParentWatched(byB({ type: 'DELETED', at: 'here' }, 'delete /p')),
    byB({ type: 'CHILDREN_CHANGED', at: 'here' }, 'create /p/y'),
    byB({ type: 'DATA_CHANGED', at: 'below' }, 'multi create /p/y; create /p/y/z; setData /p/y/z'),
    byB({ type: 'DELETED', at: 'below' }, 'multi create /p/y; delete /p/y'),
    // A child's creation uses up the child watch, so it is set again before the grandchild's.
    {
      type: 'CHILDREN_CHANGED',
      at: 'below',
      actions: [send('b', 'create /p/y'), send('a', 'getChildren /p watch'), send('b', 'create /p/y/z')],
    },
    byA({ type: 'EXISTS', err: ErrorCode.BadArguments }, 'exists /p\\u0000 watch'),
    // WATCHER-67: a missed change sets no watch, and sends no notification.
    byA(
      { type: 'SET_EXIST', relativeZxid: 0n, node: zxids },
      'setACL /p acl=world:anyone:cdwa',
      'setWatches since=0 data=/p,/p/gone exist=/p child=/p',
      'setACL /p',
    ),
    // WATCHER-39: the change uses up a watch, without a notification.
    byB({ type: 'DATA_CHANGED', at: 'here' }, 'setACL /p acl=world:anyone:cdwa', 'setData /p', 'setACL /p'),
  ]
}

/** A server answers most reads on a fast path, but not those that wait for a write. */
const waitingReads = (err: number): CausedEvent[] => [
  { type: 'EXISTS', err, actions: [send('a', 'multi check /', 'exists /p watch')] },
  { type: 'GET_DATA', err, actions: [send('a', 'multi check /', 'getData /p watch')] },
  { type: 'GET_CHILDREN', err, actions: [send('a', 'multi check /', 'getChildren2 /p watch')] },
]

/** Each change happens twice, which tells a watch that fires once from one that stays. */
const probe = send('b', 'create /p', 'multi setData /p; setData /p; create /p/x; delete /p/x')
const connectionLost: CausedEvent = { type: 'CONNECTION_LOST', actions: [disconnect('a')] }

/** Some events need the znode, and others its absence, so the machine is walked once with each. */
export function watcherPaths(): readonly WatcherPath[] {
  return [true, false].flatMap((isPresent) => {
    const events = requests(isPresent)
    return getShortestPaths(watchTablesMachine, {
      events,
      serializeEvent: (event) => String(events.indexOf(event as CausedEvent)),
    }).flatMap(({ state, steps }) => {
      const walked = steps.slice(1).flatMap(({ event }) => (event as CausedEvent).actions)
      return [
        ...events,
        ...waitingReads(isPresent ? ErrorCode.Ok : ErrorCode.NoNode),
        ...changes(isPresent),
        connectionLost,
      ].map(({ actions }) => ({
        approach: isPresent ? [createZnode, ...walked] : walked,
        modes: (state.value as { watching: Modes }).watching,
        rest: [...actions, probe],
      }))
    })
  })
}
